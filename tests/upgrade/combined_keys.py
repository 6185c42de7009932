"""Years in which 0.17.0 dropped a key that stood inside or beside another, and neighbours that it scored rightly."""

from tests.engine.scoring.years import COUNT, PERCENT, covenant, criterion, share

HEADER = ["unit", "measure", "value", "note"]


def year(terms, figures, units=None):
    """Return the parts and the rows of a year; *figures* are by unit and key."""
    units = units or {unit: {} for unit in figures}
    registered = [{"unit": unit, "title": f"Xã {unit}", **keys} for unit, keys in units.items()]
    rows = [[unit, key, value, "Hội nghị"] for unit in figures for key, value in figures[unit].items()]
    return {"covenant": terms, "registrations": {"covenant": "cum", "units": registered}}, [HEADER, *rows]


def counts(*names):
    return {name: COUNT | {"title": f"Số vụ {name}"} for name in names}


def against(target, actual):
    return {"rule": "core.achievement", "with": {"target": target}, "from": {"actual": actual}}


def mean_of_rates(*, capped):
    rate = share("done", "due") | {"capped": capped}
    scored = criterion() | against(100, {"mean": [rate, "other"]})
    terms = covenant(scored, measures=counts("done", "due") | {"other": PERCENT})
    return year(terms, {"an": {"done": 15, "due": 10, "other": 40}})


def exempt_leader(second_source):
    compared = criterion(points=50, not_applicable="zero") | against(
        {"from": {"bloc": "maximum", "of": "rate"}}, "rate"
    )
    second = criterion("1.2", points=50) | against(100, second_source)
    rate = {"title": "Tỷ lệ xong", "from": share("done", "due")}
    terms = covenant(compared, second, measures=counts("done", "due") | {"other": PERCENT, "rate": rate})
    figures = {"due": 10, "other": 40}
    return year(terms, {"an": figures | {"done": 8}, "binh": figures | {"done": 10, "not_applicable:1.1": "yes"}})


def slot_without_figure(**own):
    slot = criterion("1.2", points=50, registered={"unfilled": "pending"})
    terms = covenant(criterion(points=50), slot, when_missing="not_classified")
    terms["contents"][0]["when_missing"] = "zero"
    filling = {"title": "Đăng ký", "rule": "core.percentage", "from": {"value": "other"}, **own}
    return year(terms, {"an": {"rate": 80}}, {"an": {"slots": {"1.2": filling}}})


def copy_with_plan(bonus_by):
    award = {"award": "core.achievement", "with": {"target": {"from": "plan"}}, "from": {"actual": "done"}}
    bonus = {"bonus": "core.per_case", "at_most": 1, "with": {"each": 1}, "from": {"count": bonus_by}}
    copy = {"id": "1.2", "title": "Bản sao", "points": 50, "like": "1.1", "from": {"done": "done2", "plan": "plan2"}}
    terms = covenant(
        criterion(points=50, lines=[award, bonus]), copy, measures=counts("done", "plan", "done2", "plan2")
    )
    return year(terms, {"an": {"done": 10, "plan": 10, "done2": 5, "plan2": 20}})


def merger(rejected_for):
    terms = covenant(criterion(when_invalid="zero"), measures={"rate": PERCENT | {"merge": "sum"}}, when_missing="zero")
    figures = {"an": {}, "dong": {"rate": 50}, "tay": {"rate": 30}}
    figures[rejected_for]["invalid:rate"] = "yes"
    return year(terms, figures, {"an": {"merged_from": ["dong", "tay"]}})


def emptied_content(combine):
    terms = covenant(criterion(not_applicable="rescale_sheet"), combine=combine)
    terms["contents"].append({"id": "2", "title": "Khác", "points": 100, "criteria": [criterion("2.1", "other")]})
    return year(terms, {"an": {"not_applicable:1.1": "yes", "other": 80}})


def rejected_beside(aggregate):
    scored = criterion(when_invalid="zero") | against(50, {"bloc": aggregate, "of": "rate"})
    return year(covenant(scored), {"an": {"rate": 80}, "binh": {"rate": 90, "invalid:rate": "yes"}})


def late_joiner(**figures):
    award = {"award": "core.percentage", "from": {"value": "other"}, "valid": {"to": "2026-06-30"}}
    penalty = {"penalty": "core.per_case", "with": {"each": 1}, "from": {"count": "cases"}}
    dated = criterion("1.2", points=50, lines=[award, penalty], not_applicable="rescale")
    terms = covenant(criterion(points=50), dated, when_missing="not_classified")
    return year(terms, {"an": {"rate": 80, **figures}}, {"an": {"active": {"from": "2026-07-01"}}})


# Each year with the correction that changes it, if any.
STORED_BY_0_17 = {
    "capped-rate-in-a-mean": ("inner-caps-count", mean_of_rates(capped=True)),
    "uncapped-rate-in-a-mean": (None, mean_of_rates(capped=False)),
    "exempt-leader-with-the-rate-in-a-mean": (
        "computed-counts-as-reported",
        exempt_leader({"mean": ["rate", "other"]}),
    ),
    "exempt-leader-without-the-rate": (None, exempt_leader("other")),
    "slot-that-inherits": ("slots-follow-their-content", slot_without_figure()),
    "slot-that-says-itself": (None, slot_without_figure(when_missing="not_classified")),
    "copy-whose-bonus-reads-the-plan": ("copies-read-their-own", copy_with_plan("plan")),
    "copy-whose-bonus-reads-the-result": (None, copy_with_plan("done")),
    "rejected-for-the-merged-unit": ("merged-figures-can-be-rejected", merger("an")),
    "rejected-for-a-predecessor": (None, merger("dong")),
    "rejected-under-a-rank": ("rank-needs-own-figure", rejected_beside("rank_lowest_first")),
    "rejected-under-a-mean": (None, rejected_beside("mean")),
    "lapsed-without-figure": ("lapsed-criteria-need-nothing", late_joiner()),
    "lapsed-with-figure": (None, late_joiner(cases=2)),
    "emptied-mean": ("emptied-content-leaves", emptied_content("mean")),
    "emptied-sum": (None, emptied_content("sum")),
}
