"""Years that one of the latest corrections changes, and their neighbours, which it must leave alone.

Drawn years seldom meet a narrow correction, so these are written for it.
"""

import csv
from fractions import Fraction

import openpyxl
from tests.upgrade import routes
from tests.upgrade.combined_keys import STORED_BY_0_17
from tests.upgrade.entered_and_exempt import STORED_BY_0_18, STORED_BY_0_19, STORED_BY_0_21

EXEMPT = "exempt-points-are-rounded"
HEADER = "name-is-no-header"
DENSE = "separate-ranges-take-places"
TABLE = "table-keeps-doubted-number"
STAGE = "stage-is-no-unit"
ONLY_COLUMN = "only-column-is-no-unit"
RENUMBERING = "renumbering-is-followed"
HEADINGS = "answers-keep-their-heading"
SHORT_FORM = "short-form-keeps-target"
PERCENT = {"unit": "percent", "low": 0, "high": 100, "decimals": 1}
FLAG = {"id": "flag", "title": "Cờ", "when": [{"rank": "<= 2"}], "quota": {"at_most": "none"}}


def covenant(criteria, *, at="total", method="competition"):
    """Return a covenant of one content; each criterion earns a share of its points by the figure of its id."""
    points = sum(Fraction(criterion["points"]) for criterion in criteria)
    rounding = {"decimals": 2, "mode": "half_up", "at": at}
    if at != "total":
        rounding["and_total"] = True
    return {
        "covenant": "cum",
        "edition": "2026",
        "title": "Giao ước",
        "source": "Mẫu",
        "when_missing": "pending",
        "rounding": rounding,
        "ranking": {"method": method, "precision": "rounded", "ties": "shared"},
        "measures": {one["id"]: {"title": f"Tỷ lệ {one['id']}", **PERCENT} for one in criteria},
        "contents": [{"id": "I", "title": "Nhiệm vụ", "points": str(points), "criteria": criteria}],
    }


def share(name, points, **more):
    rule = {"rule": "core.percentage", "from": {"value": name}}
    return {"id": name, "title": f"Tiêu chí {name}", "points": points, **rule, **more}


def exempt_year(points, at, exempt):
    """One unit earns everything, and another is *exempt* from some parts and earns the rest."""
    criteria = [share(name, points, not_applicable="full") for name in "xyz"]
    rows = [["unit", "measure", "value", "note"]]
    rows += [[unit, name, 100, ""] for unit in ("an", "binh") for name in "xyz"]
    rows += [["binh", f"not_applicable:{name}", "yes", "Không có việc"] for name in exempt]
    terms = covenant(criteria, at=at)
    terms["contents"][0]["not_applicable"] = "full"
    # A unit that is exempt from everything would have no total.
    fixed = {"id": "2", "title": "Dự họp", "points": 10, "rule": "core.full"}
    terms["contents"].append({"id": "II", "title": "Họp", "points": 10, "criteria": [fixed]})
    return {"covenant": terms}, rows


def late_year(method, figures):
    """All units but the last still lack a figure that is worth 5 points."""
    rows = [["unit", "a", "b"]]
    rows += [[f"xa-{number}", figure, ""] for number, figure in enumerate(figures)]
    rows.append(["xa-cuoi", 40, 100])
    parts = {
        "covenant": covenant([share("a", 95), share("b", 5)], method=method),
        "awards": {"covenant": "cum", "compare": "rounded", "awards": [FLAG]},
    }
    return parts, rows


def year_in_columns(header):
    """A table of figures with a column for each of the names or stages in *header*."""
    rows = [header]
    for name, first in (("a", 90), ("b", 70)):
        rows.append([f"Tỷ lệ {name}", *range(first, first + len(header) - 1)])
    if "Tự Chấm" in header:
        rows.insert(0, ["Đơn vị: Xã An Bình"])
    return {"covenant": covenant([share("a", 60), share("b", 40)])}, rows


def own_table(owner, headers, *, registered=True):
    """A table of figures that names its *owner*, in a cluster with the commune Thống Nhất."""
    parts, rows = year_in_columns(["Chỉ tiêu", *headers])
    if registered:
        units = [{"unit": "an", "title": "Xã An Bình"}, {"unit": "tn", "title": "Xã Thống Nhất"}]
        parts["registrations"] = {"covenant": "cum", "units": units}
    return parts, [[f"Đơn vị: {owner}"], *rows]


def own_scores(owner, header):
    """The same cluster, with a filled scoring table."""
    parts, _ = own_table(owner, [header])
    criteria = [share("a", 60, title="Quốc phòng"), share("b", 40, title="An ninh")]
    rows = [[f"Đơn vị: {owner}"], ["TT", "Nội dung", "Điểm chuẩn", header]]
    rows += [[1, "Quốc phòng", 60, 54], [2, "An ninh", 40, 36], ["", "Tổng cộng", 100, 90]]
    return parts | {"covenant": covenant(criteria)}, rows


def parts_around(heading, *below):
    """A filled table in which a *heading* follows the first part of a criterion of 10 points."""
    criteria = [share("a", 10, title="Báo cáo"), share("b", 90, title="An ninh")]
    rows = [["Đơn vị: Xã An Bình"], ["TT", "Nội dung", "Điểm chuẩn", "Tự chấm"], [1, "Báo cáo", 10, ""]]
    rows += [["-", "Kế hoạch", 6, 6], ["", heading, "", ""], *(["-", *row] for row in below), [2, "An ninh", 90, 80]]
    return {"covenant": covenant(criteria)}, rows


def form_with(caption, *names):
    """A filled table without registrations, in which the columns of *names* follow that of self-scores."""
    criteria = [share("a", 60, title="Quốc phòng"), share("b", 40, title="An ninh")]
    rows = [[caption], ["TT", "Nội dung", "Điểm chuẩn", "Tự chấm", *names]]
    rows += [[1, "Quốc phòng", 60, 54, 50, 48], [2, "An ninh", 40, 36, 35, 30], ["", "Tổng cộng", 100, 90, 85, 78]]
    return {"covenant": covenant(criteria)}, rows


def without_target(result):
    """A unit reports a result that must stay under a ceiling, which it has not registered."""
    criterion = share("a", 10, rule="core.reduction") | {"with": {"target": "registered"}, "from": {"actual": "a"}}
    terms = covenant([criterion])
    terms["measures"]["a"]["decimals"] = 0
    return {"covenant": terms}, [["unit", "a"], ["an", result]]


def year_with_posts(stated=70, combine="sum", treatment="drop", *, is_member=False):
    """A content *stated* its points over 70 for each of two posts; the total makes up for a clerk's exemption."""
    terms = covenant([share("a", 20), share("member", 10, not_applicable="rescale_sheet")])
    own = [share(post, 70, not_applicable=treatment) for post in ("clerk", "leader")]
    terms["measures"] |= covenant(own)["measures"]
    terms["contents"].append({"id": "II", "title": "Kết quả", "points": stated, "combine": combine, "criteria": own})
    terms["posts"] = {"clerk": ["clerk"], "leader": ["leader"]}
    units = [{"unit": "an", "title": "An", "post": "clerk"}, {"unit": "binh", "title": "Bình", "post": "leader"}]
    rows = [["unit", "measure", "value", "note"], ["an", "a", 90, ""], ["an", "clerk", 90, ""]]
    rows.append(["an", "member", 90, ""] if is_member else ["an", "not_applicable:member", "yes", "Chưa kết nạp"])
    rows += [["binh", name, 95, ""] for name in ("a", "member", "leader")]
    return {"covenant": terms, "registrations": {"covenant": "cum", "units": units}}, rows


def banded_year(points):
    """The second table is sound; without it, the release could not record the year."""
    criteria = [
        share(name, "1.5", rule="core.banded") | {"with": {"table": {**band, "otherwise": 0}}}
        for name, band in (("a", {">= 70": points}), ("b", {">= 70": "1.5"}))
    ]
    return {"covenant": covenant(criteria)}, [["unit", "a", "b"], ["an", 75, 75], ["binh", 5, 75]]


def reviewed_year():
    """A year whose workbook has a row on Review for each criterion; `EDITS` says how it is edited."""
    words = "Tính theo tỷ lệ"
    criteria = [share("a", 50, wording=words), share("b", 50, wording=words)]
    return {"covenant": covenant(criteria)}, [["unit", "points:b"], ["an", 47]]


def year_with_targets():
    """Each result just meets its own target, which a workbook holds on Units."""
    settings = {"target": "registered", "better": "higher"}
    rule = {"rule": "core.target_met", "with": settings}
    criteria = [share(name, 50) | rule | {"from": {"actual": name}} for name in "ab"]
    unit = {"unit": "an", "title": "An", "targets": {"a": {"target": 80}, "b": {"target": 60}}}
    parts = {"covenant": covenant(criteria), "registrations": {"covenant": "cum", "units": [unit]}}
    return parts, [["unit", "a", "b"], ["an", 80, 60]]


def year_with_headings(figures=(90, 40)):
    """Two headings have a row of one title, and only the first gives all or nothing."""
    bands = {"rule": "core.banded", "with": {"table": {">= 70": 50, "otherwise": 0}}}
    rows = [share("a", 50, title="Đúng hạn") | bands, share("b", 50, title="Đúng hạn")]
    terms = covenant(rows)
    terms["measures"] = {name: {"title": "Tỷ lệ", **PERCENT} for name in "ab"}
    terms["contents"][0]["criteria"] = [
        {"id": number, "title": title, "points": 50, "criteria": [row]}
        for number, title, row in zip("12", ["Án hình sự", "Án dân sự"], rows, strict=True)
    ]
    units = {"covenant": "cum", "units": [{"unit": "an", "title": "An"}]}
    return {"covenant": terms, "registrations": units}, [["unit", "a", "b"], ["an", *figures]]


def year_with_shared_rule():
    """Two targets earn 2 % of their points for each step; `EDITS` types into the first one's yellow cell."""
    criteria = []
    for name, points, each in (("a", 60, "1.2"), ("b", 40, "0.8")):
        rule = {"target": "registered", "below": "proportion", "per": "5%", "each": each}
        indicator = {"figure": name, "better": "higher"}
        criterion = {"id": name, "title": f"Tiêu chí {name}", "points": points}
        criteria.append(criterion | {"indicator": indicator, "with": rule})
    unit = {"unit": "an", "title": "An", "targets": {"b": {"target": 60}}}
    parts = {"covenant": covenant(criteria), "registrations": {"covenant": "cum", "units": [unit]}}
    return parts, [["unit", "b"], ["an", 70]]


# Each year with the correction that changes it, if any.
STORED_BY_0_9 = {
    "name-like-a-stage": (HEADER, year_in_columns(["Chỉ tiêu", "An Bình", "Thống Nhất", "Tân Hòa"])),
    "names-like-no-header": (None, year_in_columns(["Chỉ tiêu", "An Bình", "Tân Hòa"])),
    "names-like-points": (None, year_in_columns(["Chỉ tiêu", "An Bình", "Tân Trụ"])),
    "capitalised-stages": (None, year_in_columns(["Chỉ tiêu", "Tự Chấm", "Thống Nhất"])),
    "exempt-at-criterion": (EXEMPT, exempt_year("100/3", "criterion", "yz")),
    "exempt-at-line": (EXEMPT, exempt_year("100/3", "line", "yz")),
    "exempt-from-a-content": (EXEMPT, exempt_year("100/3", "criterion", "I")),
    "exempt-below-the-rounding": (None, exempt_year("100/3", "content", "yz")),
    "exempt-at-total": (None, exempt_year("100/3", "total", "yz")),
    "exempt-on-the-step": (None, exempt_year("33", "criterion", "yz")),
    "dense-ranges-apart": (DENSE, late_year("dense", [100, 80, 60])),
    "dense-ranges-that-meet": (None, late_year("dense", [100, 98, 96])),
    "competition-ranges-apart": (None, late_year("competition", [100, 80, 60])),
}
STORED_BY_0_10 = {
    "points-like-thousands": (TABLE, banded_year("1.125")),
    "points-with-four-decimals": (None, banded_year("1.1250")),
    "points-below-one": (None, banded_year("0.375")),
    "agreed-figures": (STAGE, own_table("Xã An Bình", ["Thống nhất"])),
    "agreed-beside-self": (STAGE, own_table("Xã An Bình", ["Tự chấm", "Thống nhất"])),
    "agreed-points": (STAGE, own_scores("Xã An Bình", "Thống nhất")),
    "commune-among-communes": (None, own_table("Xã An Bình", ["An Bình", "Thống Nhất"])),
    "commune-in-its-own-table": (None, own_table("Xã Thống Nhất", ["Thống Nhất"])),
    "commune-in-a-clusters-table": (None, own_scores("Cụm 1", "Thống Nhất")),
    "only-column-of-results": (ONLY_COLUMN, own_table("Xã An Bình", ["Kết quả rà soát"], registered=False)),
    "only-column-of-a-unit": (None, own_table("Cụm 1", ["Xã An Bình"], registered=False)),
    "two-columns-of-units": (None, own_table("Sở Y tế", ["Văn phòng", "Thanh tra"], registered=False)),
    "yellow-cell-exchanged": (RENUMBERING, reviewed_year()),
    "yellow-cell-in-place": (None, reviewed_year()),
    "yellow-cell-new-number": (None, reviewed_year()),
    "targets-exchanged": (RENUMBERING, year_with_targets()),
    "targets-in-place": (None, year_with_targets()),
}
STORED_BY_0_11 = {
    "shared-rule-and-exemption": (SHORT_FORM, year_with_shared_rule()),
    "shared-rule-and-deduction": (SHORT_FORM, year_with_shared_rule()),
    "short-rule-and-deduction": (SHORT_FORM, year_with_shared_rule()),
    "shared-rule-alone": (None, year_with_shared_rule()),
    "short-rule-with-bonus": (None, year_with_shared_rule()),
    "whole-sentence-and-exemption": (None, year_with_shared_rule()),
    "deduction-replaces-target": (None, year_with_shared_rule()),
    "headings-exchanged": (HEADINGS, year_with_headings()),
    "headings-shifted": (HEADINGS, year_with_headings()),
    "headings-with-equal-answers": (None, year_with_headings((80, 80))),
    "heading-reworded": (None, year_with_headings()),
    "headings-both-reworded": (None, year_with_headings()),
}
STORED_BY_0_22 = {
    "one-step-without-a-target": ("target-under-one-step", without_target(1)),
    "two-steps-without-a-target": (None, without_target(2)),
    "nothing-without-a-target": (None, without_target(0)),
    "part-after-a-heading": ("part-is-no-penalty", parts_around("Điểm trừ:", ["Sơ kết", 4, 4])),
    "part-after-a-list": (None, parts_around("Điểm trừ:", ["Nộp chậm", -1, 1], ["Sơ kết", 4, 4])),
    "part-after-added-points": (None, parts_around("Điểm cộng:", ["Sơ kết", 4, 4])),
}
STORED_BY_0_23 = {
    "points-of-one-post": ("standard-of-the-post", year_with_posts()),
    "posts-without-an-exemption": (None, year_with_posts(is_member=True)),
    "points-of-all-posts": (None, year_with_posts(140)),
    "mean-of-posts": (None, year_with_posts(combine="mean")),
    "other-post-earns-zero": (None, year_with_posts(140, treatment="zero")),
    "appraisers-of-a-person": ("appraisers-are-no-units", form_with("Họ và tên: Lê An", "Trưởng phòng", "Giám đốc")),
    "communes-of-a-cluster": (None, form_with("Đơn vị: Cụm 1", "Xã An Bình", "Xã Tân Hòa")),
}
YEARS = {
    "57331fa9": STORED_BY_0_9,
    "58098b31": STORED_BY_0_10,
    "bab19375": STORED_BY_0_11,
    "406e1a5a": STORED_BY_0_17,
    "2b927030": STORED_BY_0_18,
    "d7b763b3": STORED_BY_0_19,
    "9c4d5c5e": STORED_BY_0_21,
    "268ae67f": STORED_BY_0_22,
    "94dae621": STORED_BY_0_23,
}
# 0.25.0 refuses or corrects these years, or the way in which their release read them. So it takes one more correction.
REFUSED_LATER = {
    "yellow-cell-exchanged": "contradictions-are-refused",  # stated points stand under a moved number
    "targets-exchanged": "contradictions-are-refused",
    "uncapped-rate-in-a-mean": "contradictions-are-refused",  # a rate of 150 where 100 is the limit
    "part-after-a-heading": "contradictions-are-refused",
    "veto-under-a-months-points": "later-entries-count",  # agreed points beside an exemption, at one stage
    "blank-under-a-months-points": "later-entries-count",
    "veto-under-the-years-points": "later-entries-count",
    "bonus-beside-a-figure": "later-entries-count",  # its points passed a cap
}
# The titles that the headings get after the form was filled.
NEW_HEADINGS = {
    "headings-exchanged": ["Án dân sự", "Án hình sự"],
    "headings-shifted": ["Án hành chính", "Án hình sự"],
    "headings-with-equal-answers": ["Án dân sự", "Án hình sự"],
    "heading-reworded": ["Án hình sự", "Vụ việc dân sự"],
    "headings-both-reworded": ["Hình sự", "Dân sự"],
}
DEDUCTION = "Mỗi lỗi trừ 1 điểm, trừ tối đa 5 điểm"
EXEMPTION = "Đơn vị không áp dụng được đủ điểm."
SHORT_RULE = "Đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm."
EXCHANGE = {"a": "b", "b": "a"}
# The years that are kept as workbooks, with the arguments of `correct_and_renumber`.
EDITS = {
    "shared-rule-and-exemption": (f"Theo quy tắc chung. {EXEMPTION}", {}),
    "shared-rule-and-deduction": (f"Theo quy tắc chung. {DEDUCTION}", {}),
    "short-rule-and-deduction": (f"{SHORT_RULE} {DEDUCTION}", {}),
    "shared-rule-alone": ("theo quy tắc chung.", {}),
    "short-rule-with-bonus": (f"{SHORT_RULE} Cứ tốt hơn chỉ tiêu đủ 5% thì cộng 3% điểm chuẩn.", {}),
    "whole-sentence-and-exemption": (f"Hỏi “Tỷ lệ a (%)”, càng cao càng tốt: theo quy tắc chung. {EXEMPTION}", {}),
    "deduction-replaces-target": (DEDUCTION, {}),
    "yellow-cell-exchanged": (DEDUCTION, EXCHANGE),
    "yellow-cell-in-place": (DEDUCTION, {}),
    "yellow-cell-new-number": (DEDUCTION, {"a": "c"}),
    "targets-exchanged": (None, EXCHANGE),
    "targets-in-place": (None, {}),
}
# The release's form asks the questions of the misplaced rule, and is rightly refused (E907).
WITHOUT_FORM = {
    "shared-rule-and-exemption",
    "shared-rule-and-deduction",
    "short-rule-and-deduction",
    "yellow-cell-exchanged",
}


def correct_and_renumber(path, rule, numbers):
    """Type a *rule* into the first yellow cell of a workbook, and give its criteria new *numbers*."""
    book = openpyxl.load_workbook(path)
    columns = {cell.value: cell.column for name in ("Review", "Criteria") for cell in book[name][1]}
    book["Review"].cell(4, columns["review.correction"], rule)
    for row in book["Criteria"].iter_rows(min_row=3):
        cell = row[columns["id"] - 1]
        cell.value = numbers.get(cell.value, cell.value)
    book.save(path)


def write(year, case):
    parts, rows = year
    for part, values in parts.items():
        routes.write_json(case / routes.YEAR / f"{part}.yaml", values)
    with (case / routes.YEAR / "reports.csv").open("w", encoding="utf-8", newline="") as file:
        csv.writer(file).writerows(rows)
