"""Five districts with 32 criteria and their own plans. All figures are made up."""

from random import Random

import covenant_rules as cr

NAMES = ("Huyện An Minh", "Huyện An Biên", "Huyện U Minh Thượng", "Huyện Vĩnh Thuận", "Huyện Gò Quao")
RATES = ("budget_revenue", "disbursement", "new_countryside", "jobs", "cultural_hamlets", "health_insurance")
PLANNED = (
    "Số lao động được đào tạo nghề", "Số căn nhà đại đoàn kết xây mới", "Số doanh nghiệp thành lập mới",
    "Số hộ được cấp nước sạch", "Số cây phân tán đã trồng", "Số người tham gia bảo hiểm xã hội tự nguyện",
    "Số giấy chứng nhận quyền sử dụng đất đã cấp", "Số thanh niên nhập ngũ", "Số hộ được lắp điện an toàn",
    "Số lượt khách du lịch",
)  # fmt: skip
JUDGED = (
    "Triển khai chủ trương của Đảng, pháp luật của Nhà nước", "Xây dựng tổ chức đảng trong sạch, vững mạnh",
    "Thực hiện quy chế dân chủ ở cơ sở", "Hoạt động của các tổ chức chính trị - xã hội",
    "Ban hành văn bản chỉ đạo công tác thi đua", "Tổ chức phong trào thi đua theo chuyên đề",
    "Phát hiện, nhân rộng điển hình tiên tiến", "Thực hiện chính sách khen thưởng",
    "Kiểm tra công tác thi đua, khen thưởng", "Tham gia hoạt động của cụm thi đua", "Chế độ thông tin, báo cáo",
)  # fmt: skip
RULE = {"target": "registered", "below": "proportion", "each": "0.35", "counted": "relative", "most": 2}
AWARDS = {
    "covenant": "cum",
    "compare": "rounded",
    "classes": [{"id": "tot", "title": "Tốt", "points": ">= 800"}, {"id": "kha", "title": "Khá", "points": "< 800"}],
    "awards": [{"id": "co", "title": "Cờ dẫn đầu", "when": [{"rank": 1}], "quota": {"at_most": "none"}}],
}


def covenant(year):
    tasks = [
        {"title": title, "indicator": {"figure": f"m{number}", "better": "higher"}, "with": RULE}
        for number, title in enumerate(PLANNED)
    ]
    tasks += [{"use": f"districts.{name}", "with": RULE} for name in RATES]
    tasks += [
        {
            "use": "districts.dropout",
            "with": {"primary_at_most": "registered", "lower_secondary_at_most": "registered"},
        },
        {"use": "districts.poverty_reduction", "with": {"target": 1}},
        {"use": "districts.traffic"},
        {"use": "police.fewer_offences", "with": {"target": 5}},
        {"use": "districts.defence"},
    ]
    judged = [{"title": title, "graded": "0.5"} for title in JUDGED]
    parts = {
        "Phát triển kinh tế - xã hội, bảo đảm quốc phòng - an ninh": tasks,
        "Xây dựng hệ thống chính trị": judged[:4],
        "Công tác thi đua, khen thưởng": judged[4:],
    }
    contents = []
    for number, (title, criteria) in enumerate(parts.items(), 1):
        numbered = [
            {"id": f"{number}.{place}", "points": 30, **criterion} for place, criterion in enumerate(criteria, 1)
        ]
        contents.append({"id": str(number), "title": title, "points": 30 * len(criteria), "criteria": numbered})
    return {
        "covenant": "cum",
        "edition": str(year),
        "title": f"Giao ước thi đua Cụm số 1 năm {year}",
        "year": {"from": f"{year}-01-01", "to": f"{year}-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {
            f"m{number}": {"title": title, "unit": "count", "low": 0, "high": 10**6}
            for number, title in enumerate(PLANNED)
        },
        "contents": contents,
    }


def plan(unit, number):
    return 900 + 30 * unit + number


def registrations():
    units = []
    for unit, name in enumerate(NAMES):
        targets = {f"1.{number + 1}": {"target": plan(unit, number)} for number in range(len(PLANNED))}
        targets |= {f"1.{number}": {"target": 85 + unit} for number in range(11, 17)}
        targets["1.17"] = {"primary_at_most": 2 + unit, "lower_secondary_at_most": 4 + unit}
        units.append({"unit": f"u{unit}", "title": name, "targets": targets})
    return {"covenant": "cum", "units": units}


def districts(year=2017, stage="final", late=()):
    """Return the standings, and the rows that were reported."""
    random = Random(year)
    parts = {"registrations": registrations(), "awards": AWARDS}
    measures = cr.load(covenant(year), **parts).covenant.measures
    months = 6 if stage == "half_year" else 12
    rows = []
    for unit in range(len(NAMES)):
        row = {"unit": f"u{unit}", "stage": stage}
        for name, measure in measures.items():
            if measure.quantity.unit == "points":
                row[name] = random.randint(25, 30)
            elif measure.quantity.unit == "percent":
                row[name] = random.randint(3, 7)
            elif measure.quantity.unit == "yes_no":
                row[name] = True
            elif measure.part_of:
                row[name] = random.randint(800, 900) * months // 12
            else:
                row[name] = random.randint(900, 1100) * months // 12
        if unit not in late:
            rows.append(row)
    return cr.score(cr.load(covenant(year), **parts, reports=rows)), rows
