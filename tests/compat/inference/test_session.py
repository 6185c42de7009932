"""Sessions: facts in and out, whichever engine a program asks for."""

from __future__ import annotations

from random import Random

import pytest

from covenant_rules.compat.inference.session import open_session
from covenant_rules.text.diagnostics import InferenceError

from .brute import brute_force, told
from .programs import random_fact, random_program
from .words import AWARDS, register, rules_of, unit, violate


def codes(error):
    return [d.code for d in error.value.diagnostics]


@pytest.fixture(params=["durable", "both"])
def session(request):
    with open_session(AWARDS, request.param) as opened:
        yield opened


def test_a_unit_is_proposed_until_something_stands_against_it(session):
    """Findings follow the facts: a registration begins, a violation ends, and its repeal begins again."""
    u = unit(session, "a")
    assert session.findings() == frozenset()
    g = register(session, "a")
    assert rules_of(session.findings()) == ["eligible", "sole"]
    v = violate(session, "a")
    assert session.findings() == frozenset()
    assert dict(session.blockers("eligible")) == {(u, g): {v}}
    session.remove(v)
    assert rules_of(session.findings()) == ["eligible", "sole"]
    assert dict(session.blockers("eligible")) == {}


def test_changes_are_what_began_and_what_ceased(session):
    """Each answer speaks of the time since the last; what came and went in between is not told."""
    unit(session, "a")
    register(session, "a")
    began, ceased = session.changes()
    assert (rules_of(began), ceased) == (["eligible", "sole"], frozenset())
    assert session.changes() == (frozenset(), frozenset())
    session.remove(violate(session, "a"))
    assert session.changes() == (frozenset(), frozenset())
    unit(session, "b")
    register(session, "b")
    began, ceased = session.changes()
    # two nominations for one flag: neither is the only one
    assert (rules_of(began), rules_of(ceased)) == (["eligible"], ["sole"])


def test_a_derived_fact_says_what_it_rests_on(session):
    """A fact that follows has its support; one that was asserted has none."""
    u, g = unit(session, "a"), register(session, "a")
    (nomination,) = session.facts("nomination")
    (support,) = nomination.support
    assert (support.rule, support.facts) == ("eligible", (("u", u), ("g", g)))
    assert session.fact(nomination.no) == nomination
    assert nomination.derived
    assert not session.fact(u).derived
    assert str(session.fact(u)) == 'unit(uid "a", rank 1, points 900000)'


def test_a_fact_that_follows_again_has_its_number_again(session):
    """What comes back is the same, so a reader sees that it was only interrupted."""
    unit(session, "a")
    register(session, "a")
    before = session.facts("nomination")
    violation = violate(session, "a")
    assert session.facts("nomination") == ()
    session.remove(violation)
    assert session.facts("nomination") == before


@pytest.mark.bulk
def test_numbers_of_what_no_longer_follows_are_forgotten(session):
    """A long session does not remember every derived fact that there ever was."""
    for n in range(1500):
        u, g = unit(session, f"u{n}"), register(session, f"u{n}")
        assert len(session.facts("nomination")) == 1
        session.remove(u)
        session.remove(g)
    assert len(session._numbering._derived) < 1100


def test_two_facts_that_say_the_same_are_two(session):
    """Two violations are two violations, and each is taken back by itself."""
    unit(session, "a")
    register(session, "a")
    one, two = violate(session, "a"), violate(session, "a")
    ((_, blockers),) = session.blockers("eligible").items()
    assert blockers == {one, two}


def test_facts_cannot_be_changed_from_outside(session):
    """What a session hands out is read only, and what it was given is its own copy."""
    fields = {"uid": "a", "rank": 1, "points": 900_000}
    no = session.insert("unit", fields)
    fields["rank"] = 7
    assert session.fact(no).fields["rank"] == 1
    with pytest.raises(TypeError):
        session.fact(no).fields["rank"] = 7


def test_all_that_is_wrong_with_a_fact_is_told(session):
    """A fact is refused whole, with every field that is wrong; nothing of it is kept."""
    with pytest.raises(InferenceError) as error:
        session.insert("unit", {"uid": 3, "rnk": 1, "points": 1.5})
    assert sorted(codes(error)) == ["E852", "E853", "E862", "E866"]
    assert session.facts() == ()


@pytest.mark.parametrize(
    ("kind", "fields", "code"), [("unti", {}, "E851"), ("nomination", {"unit": "a"}, "E860"), ("violation", {}, "E866")]
)
def test_a_kind_that_is_not_asserted_is_refused(session, kind, fields, code):
    """Only declared kinds are asserted; what rules derive is not."""
    with pytest.raises(InferenceError) as error:
        session.insert(kind, fields)
    assert codes(error) == [code]


def test_only_asserted_facts_are_taken_back_and_once(session):
    """Neither a fact that was taken back, nor one that never was, nor a derived one can be removed."""
    u = unit(session, "a")
    register(session, "a")
    (nomination,) = session.facts("nomination")
    for no in (nomination.no, 999):
        with pytest.raises(InferenceError, match="E867"):
            session.remove(no)
    session.remove(u)
    with pytest.raises(InferenceError, match="E867"):
        session.remove(u)
    for no in (u, nomination.no):
        with pytest.raises(InferenceError, match="E867"):
            session.fact(no)


def test_a_closed_session_says_so(session):
    """Whatever is asked of a closed session is refused; closing it again is not."""
    session.close()
    session.close()
    for use in (
        lambda: unit(session, "a"), session.findings, session.changes, session.check, session.facts,
        lambda: session.remove(1), lambda: session.fact(1), lambda: session.blockers("eligible"),
    ):  # fmt: skip
        with pytest.raises(InferenceError, match="E868"):
            use()


def test_a_rule_that_is_unknown_is_no_rule_without_blockers(session):
    """A misspelt name is an error, not an empty answer."""
    assert dict(session.blockers("eligible")) == {}
    with pytest.raises(KeyError):
        session.blockers("eligable")


@pytest.mark.slow
def test_random_programs_agree_with_brute_force():
    """Findings, blockers and derived facts are those of trying every choice of facts."""
    finding_count = 0
    for seed in range(200):
        random = Random(seed)
        program = random_program(random)
        asserted = {}
        with open_session(program) as session:
            for _ in range(8):
                fact = random_fact(random, program)
                asserted[session.insert(*fact)] = fact
            session.check()
            removed = random.choice(sorted(asserted))
            session.remove(removed)
            del asserted[removed]

            assert told(session._engine.conclude()) == brute_force(program, asserted), seed
            finding_count += len(session.findings())
    assert finding_count > 100
