"""The documents that several modules cite."""

from datetime import date

from covenant_rules.plugin import Citation

CLUSTER_2017 = Citation("Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)", read="press")
AN_CHAU_2026 = Citation(
    "Chỉ tiêu thi đua năm 2026 của xã An Châu, An Giang (21/01/2026)", read="press"
)
DECREE_335_TASKS = Citation(
    "Nghị định 335/2025/NĐ-CP",
    "khoản 3 Điều 8",
    read="text",
    since=date(2026, 1, 1),
    binds={
        "vi": "cơ quan, tổ chức hành chính nhà nước, khi đánh giá, xếp loại chất lượng",
        "en": "state administrative bodies, when their quality is assessed",
    },
    fixes={
        "vi": "đây là điều kiện của mức thấp nhất được coi là hoàn thành nhiệm vụ",
        "en": "this as a condition of the lowest passing class",
    },
)
DECREE_335 = Citation(
    "Nghị định 335/2025/NĐ-CP",
    "khoản 1 Điều 7",
    read="text",
    since=date(2026, 1, 1),
    binds={
        "vi": "cơ quan, tổ chức hành chính nhà nước, khi đánh giá, xếp loại chất lượng",
        "en": "state administrative bodies, when their quality is assessed",
    },
    fixes={
        "vi": "nội dung đánh giá, không quy định công thức hay chỉ tiêu",
        "en": "the subject, and neither a formula nor a target",
    },
)
