"""Small years in which the features of the server meet, each with an account for every role."""

from attrs import frozen

from covenant_rules_server.models import Round, Year
from covenant_rules_server.services import years
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.services.rounds import add_rounds
from covenant_rules_server.state.rules import load_rules

from .people import account

UNITS = ("a", "b", "c")
NAMES = {"a": "Tên-Anh", "b": "Tên-Bình", "c": "Tên-Chi"}
KINDS = ("bloc", "bloc with months", "staff")
# These years also have a criterion with a penalty and a bonus, a slot, and a figure that can be rejected.
POINT_KINDS = ("points", "points with months", "points under zero")
TITLES = {"1": "Hồ sơ", "1.1": "Hồ sơ", "1.2": "Báo cáo", "1.3": "Chỉ tiêu riêng", "2": "Phối hợp", "2.1": "Phối hợp"}
EACH = 2  # points for a late paper or a project
MAX_CASES = 3
SLOT_TARGET = 80
MONTHS = [
    {"id": "t1", "title": "Tháng 1", "weight": 1, "valid": {"from": "2020-01-01", "to": "2020-06-30"}},
    {"id": "t2", "title": "Tháng 2", "weight": 1, "valid": {"from": "2020-07-01", "to": "2020-12-31"}},
]
FAILING = {"from": "staff", "take": "points", "period": "each", "is": "< 50", "over": "sum"}


def covenant(kind):
    """1.1 gives 60 x `rate` %. 2.1 gives 40: the mean of the jurors' marks, or all of it unless a subordinate fails."""
    measures = {"rate": {"title": "Tỷ lệ", "unit": "percent", "low": 0, "high": 100}}
    if kind == "staff":
        measures["failing"] = {"title": "Cấp dưới kém", "unit": "count", "low": 0, "high": 9}
        second = {"rule": "core.banded", "with": {"table": {"0": 40, ">= 1": 20}}, "from": {"value": "failing"}}
    else:
        for unit in UNITS:
            measures[f"mark-{unit}"] = {"title": f"Điểm {unit}", "unit": "points", "low": 0, "high": 40, "juror": unit}
        marks = {"mean": [f"mark-{unit}" for unit in UNITS]}
        second = {"rule": "core.proportional", "with": {"target": 40, "exceed": "stop"}, "from": {"actual": marks}}
    first = {"rule": "core.proportional", "with": {"target": 100, "exceed": "stop"}, "from": {"actual": "rate"}}
    contents = [
        {
            "id": number,
            "title": title,
            "points": points,
            "criteria": [{"id": f"{number}.1", "title": title, "points": points, "not_applicable": "full", **rule}],
        }
        for number, title, points, rule in (("1", "Hồ sơ", 60, first), ("2", "Phối hợp", 40, second))
    ]
    return {
        "covenant": "thu",
        "edition": "2020",
        "title": "Khối thử",
        "scale": 100,
        "year": {"from": "2020-01-01", "to": "2020-12-31"},
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": measures,
        "contents": contents,
        **({"periods": MONTHS} if kind == "staff" or "months" in kind else {}),
    }


def add_rows_for_points(parts, kind):
    """1.2 gives 10, less `EACH` for each `late`, and `EACH` more for each `extra`. The slot 1.3 gives 10 by `result`."""
    terms = parts["covenant"]
    terms["scale"] = 120
    for name, title in (("late", "Số báo cáo trễ"), ("extra", "Số đề án")):
        terms["measures"][name] = {"title": title, "unit": "count", "low": 0, "high": MAX_CASES}
    terms["measures"]["result"] = {"title": "Kết quả riêng", "unit": "count", "low": 0, "high": 100}
    lines = [
        {"award": "core.full"},
        {"id": "fine", "penalty": "core.per_case", "with": {"each": EACH}, "from": {"count": "late"}},
        {"bonus": "core.per_case", "with": {"each": EACH}, "from": {"count": "extra"}},
    ]
    content = terms["contents"][0]
    content |= {"points": 80, "not_applicable": "full", "when_missing": "pending"}
    if "zero" in kind:
        content["when_missing"] = "zero"
    content["criteria"][0]["when_invalid"] = "zero"
    content["criteria"] += [
        {"id": "1.2", "title": TITLES["1.2"], "points": 10, "not_applicable": "full", "lines": lines},
        {"id": "1.3", "title": TITLES["1.3"], "points": 10, "registered": {"unfilled": "pending"}},
    ]
    filling = {"rule": "core.proportional", "with": {"target": SLOT_TARGET, "exceed": "stop"}}
    for registration in parts["registrations"]["units"]:
        registration["slots"] = {"1.3": {**filling, "from": {"actual": "result"}}}


@frozen
class SampleYear:
    """*rounds* are by period, and *people* by role or unit. In the staff, `a` leads `b`, whom `assessor` is given."""

    year: Year
    rounds: dict
    people: dict


def awards(kind):
    """Classes for the staff; for a bloc, a flag that needs a ballot, and an election."""
    policy = {"covenant": "thu", "compare": "rounded"}
    if kind == "staff":
        return policy | {
            "classes": [
                {"id": "tot", "title": "Tốt", "points": ">= 70"},
                {"id": "dat", "title": "Đạt", "points": "< 70"},
            ]
        }
    ballot = {
        "members": 3,
        "denominator": "members",
        "passes": "> 50 %",
        "manner": "secret",
        "written": False,
        "quorum": {"share": "none"},
    }
    quota = {"at_most": 1, "order": "rank", "ties": "all", "unused": "lost"}
    return policy | {
        "ballots": [{"id": "xet", "title": "Bình xét", **ballot}, {"id": "bau", "title": "Bầu", **ballot}],
        "awards": [{"id": "co", "title": "Cờ", "when": [{"passed": "xet"}], "quota": quota}],
        "elections": [{"id": "truong", "title": "Khối trưởng", "ballot": "bau", "seats": 1, "ties": "undecided"}],
    }


def open_sample(kind, *, with_awards=False, adapt=None, **settings):
    """Open a year; *adapt* may change its parts first."""
    parts = {
        "covenant": covenant(kind),
        "registrations": {"covenant": "thu", "units": [{"unit": unit, "title": NAMES[unit]} for unit in UNITS]},
    }
    if kind == "staff":
        parts["links"] = {"sources": {"staff": {"path": ".", "match": {"a": ["b"]}}}, "figures": {"failing": FAILING}}
    if kind in POINT_KINDS:
        add_rows_for_points(parts, kind)
    if with_awards:
        parts["awards"] = awards(kind)
    if adapt:
        adapt(parts)
    rules = load_rules(parts, {})
    year = years.open_year(
        Actor(), Draft(rules, []), rates_persons=kind == "staff", **{"own_form_first": False, **settings}
    )
    add_rounds(year, rules, [Round.Kind.PERIOD])
    roles = {unit: [(year, "unit", unit)] for unit in UNITS}
    roles |= {"appraiser": [(year, "appraiser", "")], "head": [(year, "head", "")], "board": [(None, "board", "")]}
    if kind == "staff":
        roles["assessor"] = [(year, "assessor", ""), (year, "assessor", "b")]
    rounds = {round_.period: round_ for round_ in year.rounds.select_related("year")}
    people = {name: account(f"{name}{year.pk}", *held).at(rounds[""]) for name, held in roles.items()}
    return SampleYear(year, rounds, people)
