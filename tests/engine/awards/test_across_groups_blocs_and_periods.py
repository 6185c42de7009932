"""Awards where features meet: groups, blocs, people, periods, spellings and spoilt papers."""

import pickle
from itertools import permutations

import pytest
from attrs import evolve
from tests.engine.awards.blocs import SHEET, bloc, codes, concluded, given, states, with_policy

import covenant_rules as cr

UNITS = {"a": 95, "b": 90, "c": 80, "d": 30}
CLASSES = 'vetoed: weak\nclasses: [{id: good, title: G, points: ">= 50"}, {id: weak, title: W, points: "< 50"}]\n'
PEOPLE = "people: [{person: p, title: P, unit: a, leader: true}, {person: q, title: Q, unit: d, leader: false}], proposed: {flag: [p, q]}"
ONE_PLACE = "at_most: 1, order: points, ties: none, unused: lost"
HALVES = """periods:
  - {id: h1, title: H1, weight: 1, valid: {from: 2026-01-01, to: 2026-06-30}}
  - {id: h2, title: H2, weight: 1, valid: {from: 2026-07-01, to: 2026-12-31}}
"""


def flag(when="", quota="at_most: none", facts="", to="units", other=""):
    return f"awards: [{{id: flag, title: Flag, to: {to}, when: [{when}], quota: {{{quota}}}}}, {other}]\nfacts: {{{facts}}}\n"


@pytest.mark.parametrize("groups", list(permutations(["hills: [b]", "one: [a, b]", "two: [c, d]"])))
def test_the_order_of_overlapping_groups_decides_nothing(groups):
    facts = f"groups: {{{', '.join(groups)}}}"
    unclear = flag(quota=f"{ONE_PLACE}, within: group", facts=facts)
    assert codes(bloc(UNITS), unclear) == ["W670"]
    conclusions = concluded(UNITS, unclear)
    assert states(conclusions, "flag") == {"a": "open", "b": "open", "c": "given", "d": "refused"}
    assert "except_groups" in conclusions.verdict("flag", "a").reasons[-1].change.en

    settled = flag(quota=f"{ONE_PLACE}, within: group, except_groups: [hills]", facts=facts)
    assert codes(bloc(UNITS), settled) == []
    assert given(concluded(UNITS, settled), "flag") == ["a", "c"]


def in_two_blocs(policy):
    whole = bloc(UNITS)
    units = tuple(evolve(unit, bloc="north" if unit.unit in "ab" else "south") for unit in whole.registrations)
    return cr.conclude(cr.score(with_policy(evolve(whole, registrations=units), policy)))


@pytest.mark.parametrize(
    ("policy", "winners"),
    [
        (flag(quota=ONE_PLACE), "ac"),
        (flag(quota="percent: 50, of: units, rounding: down, order: rank, ties: none, unused: lost"), "ac"),
        (flag("{rank: 1}", f"{ONE_PLACE}, within: all"), "a"),
        ("withdrawal: move_up\n" + flag("{rank: 1}", facts="withdrawn: [{unit: a, because: x}]"), "bc"),
        (
            flag(
                quota=ONE_PLACE,
                other='{id: cup, title: C, when: [{points: "> 90"}], quota: {at_most: 1, order: rank, ties: none, unused: flag}}',
            ),
            "acd",
        ),
    ],
)
def test_each_bloc_has_its_own_ranks_and_places(policy, winners):
    assert given(in_two_blocs(policy), "flag") == list(winners)


def test_registrations_conflict_only_within_a_bloc():
    conflicts = in_two_blocs(flag(quota=ONE_PLACE, facts="registered: {flag: [a, b, c]}")).conflicts
    assert [conflict.registered for conflict in conflicts] == [("a", "b")]


@pytest.mark.parametrize(
    ("when", "warnings", "winners"),
    [
        ("{not: {class: weak}}", [], "p"),
        ("{class: weak}", [], "q"),
        ("{holds: first}", [], "p"),
        ("{unit: {class: good}}", [], "p"),
        ("{any: [{group: hills}]}", ["E672"], ""),
        ("{veto: ky-luat}", ["E672"], ""),
        ("{unit: {group: young}}", ["E673"], ""),
        ("{group: young}", [], "q"),
    ],
)
def test_a_condition_about_the_wrong_subject_is_named(when, warnings, winners):
    policy = CLASSES + flag(when, to="people", facts=f"{PEOPLE}, groups: {{hills: [a], young: [q]}}")
    if "holds" in when:
        policy += "conditions: [{id: first, title: F, when: [{rank: 1}]}]"
    assert codes(bloc(UNITS), policy) == warnings
    assert given(concluded(UNITS, policy), "flag") == list(winners)


@pytest.mark.parametrize(
    ("when", "warnings"), [("award: head", ["E672"]), ("passed: vote", ["E672"]), ("registered: head", [])]
)
def test_the_office_and_ballot_of_units_are_not_asked_of_a_person_in_silence(when, warnings):
    policy = election("votes: {a: 6}").replace("facts: {", f"facts: {{{PEOPLE}, registered: {{}}, ")
    policy += f"awards: [{{id: flag, title: F, to: people, when: [{{{when}}}], quota: {{at_most: none}}}}]"
    assert codes(bloc(UNITS), policy) == warnings


def test_what_a_veto_says_about_units_strikes_no_person():
    policy = flag(to="people", facts=f"{PEOPLE}, violations: [{{unit: p, kind: fraud}}]")
    policy += 'conditions: [{id: enough, title: E, when: [{points: ">= 50"}]}]\n'
    policy += "vetoes: [{id: out, title: O, when: [{any: [{not: {holds: enough}}, {violation: fraud}]}]}]"
    assert given(concluded(UNITS, policy), "flag") == ["q"]


@pytest.mark.parametrize(
    ("kind", "outcome", "warnings"),
    [
        *((kind, ("weak",), []) for kind in ("ky-luat", "ki-luat", "Kỉ  luật", "KY_LUAT")),
        *((kind, ("good", "flag"), []) for kind in ("không", "Không có.", "không vi phạm", "false", "0", "-")),
        *((kind, ("good",), ["W674"]) for kind in ("ky-luatt", "Nợ", "nổ", "khống")),
    ],
)
def test_a_violation_counts_by_its_meaning(kind, outcome, warnings):
    policy = CLASSES + flag("{not: {violation: any}}", facts=f'violations: [{{unit: a, kind: "{kind}"}}]')
    policy += "vetoes: [{id: out, title: O, when: [{violation: ky-luat}]}]"
    assert codes(bloc(UNITS), policy) == warnings
    assert concluded(UNITS, policy).of("a", with_class=True) == outcome


def election(count, denominator="present", seats=1, passes="> 50 %"):
    return f"""
elections: [{{id: head, title: H, ballot: vote, seats: {seats}, ties: undecided}}]
ballots: [{{id: vote, title: V, members: 9, denominator: {denominator}, passes: "{passes}", manner: secret, written: false, quorum: {{share: none}}}}]
facts: {{ballots: {{vote: {{present: 7, {count}}}}}}}
"""


@pytest.mark.parametrize(
    ("policy", "winners"),
    [
        (election("spoilt: 2, votes: {a: 3, c: 2}"), []),
        (election("spoilt: 2, votes: {a: 3, c: 2}", "valid"), ["a"]),
        (election("spoilt: 7, votes: {a: 0}", "valid", passes=">= 1/2"), []),
        (election("votes: {a: 3, c: 4}", passes=">= 1/3"), ["c"]),
    ],
)
def test_spoilt_papers_count_for_nobody_and_seats_span_the_blocs(policy, winners):
    assert given(in_two_blocs(policy), "head") == winners


@pytest.mark.parametrize(
    ("policy", "expected"),
    [
        (election("votes: {a: 6, b: 1}"), []),
        (election("votes: {a: 6, b: 2}"), ["E675"]),
        (election("votes: {a: 6, b: 5}", seats=2), []),
        (election("spoilt: 1, votes: {a: 6, b: 1}"), ["E675"]),
        (election("spoilt: 2, votes: {a: 6}"), ["E883"]),
        (election("spoilt: 8, votes: {a: 0}"), ["E883"]),
        (flag(quota=f"{ONE_PLACE}, except_groups: [g]", facts="groups: {g: []}"), ["E256"]),
        (flag() + "unclassified: [{id: new, title: N, when: []}]", ["E256"]),
        (CLASSES + "unclassified: [{id: new, title: N, when: [{class: good}]}]", ["E872"]),
        (CLASSES.replace(">= 50", "50"), ["W874"]),
        (flag("{measure: {of: c1, over: total, is: 1}}"), ["E216"]),
        (flag("{measure: {of: c9, over: sum, is: 1}}"), ["E870"]),
    ],
)
def test_what_cannot_count_gets_a_diagnostic(policy, expected):
    assert codes(bloc(UNITS), policy) == expected


def test_periods_and_months_must_be_clear():
    assert codes(bloc({}, SHEET + HALVES), flag("{measure: {of: c1, is: 1}}")) == ["E677"]
    assert codes(bloc({}, SHEET.replace(", to: 2026-12-31", "")), flag("{months: 6}")) == ["E678"]


def over_two_halves(policy, sheet=SHEET, marks=()):
    """a has 60 and 40 in criterion 1; b came on 17 July and has 50; c was on leave all year."""
    units = [{"unit": unit, "title": unit} for unit in "abc"]
    units[1]["active"] = {"from": "2026-07-17"}
    cells = [("c", "not_applicable:@h1", "yes"), ("c", "not_applicable:@h2", "yes"), *marks]
    for unit, period, points in (("a", "h1", 60), ("a", "h2", 40), ("b", "h2", 50)):
        cells += [(unit, f"c1@{period}", points), (unit, f"c2@{period}", 20), (unit, f"ky_luat@{period}", 0)]
    loaded = cr.load(
        (sheet + HALVES).encode(),
        registry=cr.Registry.of(),
        registrations={"covenant": "vi-du", "units": units},
        reports=[{"unit": unit, "measure": key, "value": value, "note": "x"} for unit, key, value in cells],
    )
    return cr.conclude(cr.score(with_policy(loaded, policy)))


@pytest.mark.parametrize(
    ("when", "winners", "fact"),
    [
        ("measure: {of: c1, over: sum, is: 100}", "a", "Points 1, sum of the periods: 100"),
        ("measure: {of: c1, over: mean, is: 50}", "ab", "Points 1, mean of the periods: 50"),
        ('measure: {of: c1, over: minimum, is: "> 40"}', "b", "Points 1, lowest period: 40"),
        ('measure: {of: c1, over: maximum, is: "> 50"}', "a", "Points 1, highest period: 60"),
        ('measure: {of: c1@h1, is: "> 10"}', "a", "Points 1: 60"),
        ('months: "5.48 .. 5.49"', "b", "12 months of work"),  # five months and 15 of 31 days
    ],
)
def test_conditions_over_a_year_with_periods(when, winners, fact):
    conclusions = over_two_halves(flag(f"{{{when}}}"))
    assert states(conclusions, "flag") == {unit: "given" if unit in winners else "refused" for unit in "abc"}
    assert conclusions.verdict("flag", "a").facts[0].says.en == fact


def test_a_percentage_is_of_the_periods_in_which_the_criterion_applies():
    sheet = SHEET.replace("when_missing: not_classified", "not_applicable: drop")
    policy = flag('{percent: {of: "2", is: 50}}')
    assert given(over_two_halves(policy, sheet, [("a", "not_applicable:2@h1", "yes")]), "flag") == ["a", "b"]


def test_floors_pass_over_the_criteria_of_an_exempt_content():
    sheet = (
        SHEET
        + '  - {id: B, title: B, points: 5, not_applicable: drop, criteria: [{id: "3", title: C, points: 5, graded: 1}]}\n'
    )
    conclusions = over_two_halves(
        flag('{weakest: {of: criteria, is: ">= 50"}}'), sheet, [("a", "not_applicable:B", "yes")]
    )
    assert states(conclusions, "flag") == {"a": "given", "b": "open", "c": "refused"}


def test_who_is_not_rated_gets_no_class_even_by_a_veto():
    policy = (
        CLASSES
        + 'vetoes: [{id: all, title: A, when: []}]\nunclassified: [{id: new, title: N, when: [{months: "0 <..< 6"}]}]'
    )
    assert states(over_two_halves(policy), "weak") == {"a": "given", "b": "refused", "c": "refused"}


def test_a_unit_with_nothing_to_assess_is_in_no_base():
    quota = "percent: 34, of: units, rounding: down, order: rank, ties: all, unused: lost"
    assert given(over_two_halves(flag(quota=quota)), "flag") == []


def test_a_pending_class_is_open_with_its_reason():
    conclusions = concluded(
        UNITS, CLASSES + "unclassified: [{id: wait, title: Waits, pending: true, when: [{rank: 1}]}]"
    )
    verdict = conclusions.verdict("good", "a")
    assert (verdict.state, verdict.reasons[0].state, verdict.reasons[0].says.en) == ("open", "open", "Waits")


LISTED = flag(quota="at_most: 1, order: listed, ties: none, unused: lost")


def test_without_a_list_the_listed_order_waits_for_the_ranks():
    assert states(concluded({"a": 40, "b": None}, LISTED), "flag") == {"a": "open", "b": "open"}
    assert given(concluded({"a": 40, "b": 50}, LISTED), "flag") == ["b"]


SHARE_CUT = (
    flag('{unit: {points: ">= 50"}}', to="people", facts=PEOPLE)
    + 'shares: [{id: s, title: S, of: [flag], non_leaders: ">= 50 %", missed: cut}]'
)


@pytest.mark.parametrize(("points", "state"), [(None, "open"), (60, "given"), (30, "refused")])
def test_a_leader_is_open_while_the_share_may_cut_them(points, state):
    assert concluded(UNITS | {"d": points}, SHARE_CUT).verdict("flag", "p").state == state


CLASS_BY_AWARD = CLASSES.replace('">= 50"', '">= 50", when: [{award: cup}], otherwise: next') + flag(
    quota="percent: 50, of: class good, counted: before, rounding: down, order: rank, ties: none, unused: lost",
    other='{id: cup, title: C, when: [{rank: "<= 2"}], quota: {at_most: none}}',
)


def test_a_class_that_asks_for_an_award_is_counted_with_its_members():
    assert given(concluded(UNITS, CLASS_BY_AWARD), "flag") == ["a"]


def test_reasons_are_worded_on_demand_and_survive_pickling(monkeypatch):
    described = []
    monkeypatch.setattr("covenant_rules._engine.awards.numbers.phrase", lambda *parts: described.append(parts))
    conclusions = concluded(UNITS, CLASSES + flag("{rank: 1}", ONE_PLACE))
    assert conclusions.of("a") == ("flag",)
    assert not described
    monkeypatch.undo()
    copy = pickle.loads(pickle.dumps(conclusions.verdict("flag", "b")))
    assert copy == conclusions.verdict("flag", "b")
    assert copy.facts[0].says.en == "rank 2"
