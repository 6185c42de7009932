"""What the procuracy and the court of Nam Định made movements of: protests, digitised files, adversarial hearings.

The article prints no figures for them, so each is a count against the covenant's target.
"""

from covenant_rules.plugin import Ready
from covenant_rules_courts import _released_lines, sources
from covenant_rules_courts.base import courts
from covenant_rules_courts.measures import CASES


def _counted(name: str, *, vi: str, en: str, reading: dict[str, str] | None = None) -> Ready:
    count = courts.measure(name, CASES, vi=f"Số {vi}", en=f"Number of {en}", merge="sum")
    return courts.criterion(
        name,
        vi=vi.capitalize(),
        en=en.capitalize(),
        source=sources.NAM_DINH_2023,
        indicator={"figure": count, "better": "higher", "below": "proportion"},
        reading=reading,
        cases=[{"figures": {count: 15}, "with": {"target": 20}, "gives": "7.5"}],
        **_released_lines.in_proportion(count),
    )


protests = _counted(
    "protests", vi="kháng nghị, kiến nghị đã ban hành", en="protests and recommendations issued"
)
digitised_files = _counted(
    "digitised_files", vi="hồ sơ nghiệp vụ đã số hóa", en="case files digitised"
)
adversarial_hearings = _counted(
    "adversarial_hearings",
    vi="phiên tòa đạt yêu cầu về tranh tụng",
    en="hearings with full adversarial argument",
    reading={
        "vi": "Chỉ số này do thư viện đặt ra; bài báo chỉ nêu việc nâng cao chất lượng tranh tụng.",
        "en": "This indicator is the library's own; the article only speaks of better adversarial argument.",
    },
)

courts.measure(
    "movements",
    CASES,
    vi="Số phong trào, chuyên đề thi đua đã tổ chức",
    en="Emulation movements held",
    merge="sum",
)
