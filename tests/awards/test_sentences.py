"""Terms and reasons in whole sentences, on paper and for programs."""

from itertools import product

import pytest
from tests.awards.blocs import bloc, concluded, scored, with_policy
from tests.output.reading import word_text

import covenant_rules as cr
from covenant_rules.office.docx.account import write_account
from covenant_rules.office.docx.minutes import write_minutes
from covenant_rules.office.docx.terms import agreed_terms
from covenant_rules.office.docx.year import Year
from covenant_rules.text.language import words

UNITS = {"a": 95, "b": 91, "c": 80}
ONE = "{at_most: 1, order: rank, ties: undecided, unused: lost}"
FACTS = """
reports: [{id: summary, title: Summary, due: 2026-12-15}]
facts:
  reports: {summary: {a: 2026-12-17, b: 2026-12-15}}
  groups: {north: [a], south: [b]}
  earlier: []
  violations: []
"""


def flag(when):
    return f"awards: [{{id: flag, title: Flag, when: [{when}], quota: {ONE}}}]{FACTS}"


@pytest.mark.parametrize(
    ("when", "clause"),
    [
        ("{rank: 2..12}", "ranks from second to number 12"),
        ("{not: {rank: '<= 2'}}", "ranks neither first nor second"),
        ("{not: {not: {group: north}}}", "belongs to the group “north”"),
        ("{points: {of: '1', is: '>= 50'}}", "earns 50 points or more in item 1"),
        (
            "{not: {earlier: {award: flag, running: 2}}}",
            "went without “Flag” in at least one of the previous 2 years",
        ),
        (
            "{not: {earlier: {award: flag, within: 2}}}",
            "did not receive “Flag” in any of the previous 2 years",
        ),
        (
            "{not: {group: [north, south]}}",
            "meets all of the following conditions: (1) does not belong to the group “north”; (2) does not belong to the group “south”",
        ),
        (
            "{not: {all: [{rank: 1}, {violation: any}]}}",
            "meets at least one of the following conditions: (1) does not rank first; (2) has no violation on record",
        ),
    ],
)
def test_a_program_gets_the_terms_that_are_signed(when, clause):
    standings = scored(UNITS, flag(when))
    sentences = cr.rule_in_words(standings.bloc, "flag", language="en").splitlines()

    assert sentences[0] == f"The award “Flag” is open to a unit that {clause}."
    assert " ".join(sentences).removesuffix(".") in agreed_terms(Year(standings, "en"))


def test_every_condition_has_a_clause_and_a_negation():
    short_forms = {key for key in words("awards") if key.startswith(("asks_", "any_"))} - {
        "any_value"
    }
    needed = {
        prefix + key.removeprefix("asks_") for prefix, key in product(("", "not_"), short_forms)
    }

    assert needed - words("conditions").keys() == set()


def test_a_criterion_keeps_its_id_against_an_award():
    year = with_policy(bloc(UNITS), flag("{rank: 1}").replace("id: flag", "id: '1'"))

    assert cr.rule_in_words(year, "1") == cr.rule_in_words(bloc(UNITS), "1")


@pytest.mark.parametrize("others", [0, 70])
@pytest.mark.parametrize("rank", ["1", "'>= 1'"])
def test_a_late_leader_is_told_in_both_signed_papers(rank, others):
    units = UNITS | {f"u{number}": 50 for number in range(others)}
    year = Year(scored(units, flag(f"{{rank: {rank}}}, {{reported: summary}}")), "vi")
    sentence = "a xếp thứ nhất nhưng không được đề nghị tặng “Flag”, vì không nộp “Summary” đúng hạn (thực tế: nộp ngày 17/12/2026, hạn 15/12/2026)."

    assert sentence in word_text(write_minutes(year))
    assert sentence in word_text(write_account(year, "a"))
    assert year.own_reasons("c") == []


def test_a_program_gets_a_units_reasons():
    conclusions = concluded(UNITS, flag("{rank: 1}"))

    assert "✗ Required: ranks first. Actual: rank 2." in conclusions.why("b", language="en")
    assert conclusions.why("b") == conclusions.why("b", "flag")
    with pytest.raises(KeyError, match="'z'"):
        conclusions.why("z")
