"""Years of three units, with slots that the units fill on their page of targets."""

from covenant_rules_server.models import Round, Year
from covenant_rules_server.services import years
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.services.rounds import add_rounds
from covenant_rules_server.state.rules import load_rules

from .people import account
from .sample_years import NAMES, UNITS, covenant


def open_year(terms, policy, kinds=(), **registered):
    """Return a year of three units, and its people by role or unit."""
    units = [{"unit": unit, "title": NAMES[unit], **registered} for unit in UNITS]
    rules = load_rules({"covenant": terms, "registrations": {"covenant": "thu", "units": units}, "awards": policy}, {})
    year = years.open_year(Actor(), Draft(rules, []), rates_persons=False)
    add_rounds(year, rules, kinds)
    roles = {unit: ("unit", unit) for unit in UNITS} | {role: (role, "") for role in ("appraiser", "head")}
    return year, {name: account(name, (year, *role)).at(year.final_round()) for name, role in roles.items()}


WORDS = "Không đạt tính theo tỷ lệ; vượt 1% cộng 1 điểm, tối đa 8 điểm"


def year_with_slots(**signed):
    """Return the head and a clerk at the round of targets, and the year-end; five slots have 8 points each."""
    terms = covenant("bloc")
    slot = {
        "title": "Chỉ tiêu riêng",
        "points": 8,
        "wording": WORDS,
        "limits": {"bonus": 8},
        "registered": {"unfilled": "pending"},
    }
    terms["contents"][1]["criteria"] = [{"id": f"2.{number}", **slot} for number in range(1, 6)]
    terms["measures"] = {"rate": terms["measures"]["rate"]}
    year, people = open_year(terms, None, [Round.Kind.TARGETS], **signed)
    targets = year.rounds.get(kind="targets")
    return people["head"].at(targets), people["a"].at(targets), year.final_round()


def register(head, clerk, **parts):
    page = clerk.fill("a", {f"slot:2.1:{part}": value for part, value in parts.items()}, then="hand-in")
    assert "Đã nộp phiếu" in page.text
    head.approve("a")


def set_rule(head):
    head.change("setup/criteria/2.1", {"below": "proportion", "each": "1"})


def next_year(head, clerk, end):
    """Return the head and the clerk at next year's targets, and that year."""
    head.at(end).post("next-year")
    year = Year.objects.get(previous=end.year)
    targets = year.rounds.get(kind="targets")
    return head.at(targets), clerk.at(targets), year
