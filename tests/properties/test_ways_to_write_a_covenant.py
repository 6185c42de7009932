"""How a covenant is written changes neither its results nor what can be said about it.

One twin is written as the README teaches: `covenant_of`, a function as a rule, and no measures.
The other declares every figure, and names the function's rule through a registry.
"""

import io
import re
import zipfile
from fractions import Fraction

import pytest
from attrs import evolve, frozen
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded
from tests.properties.office_year import filled_form, office, reply_time, settled, without_markup, workbook_texts

import covenant_rules as cr
from covenant_rules import model as m

RATE = m.Measure("Rate", "percent", low=0, high=100, decimals=2)
COUNT = m.Measure("Cases", "count", low=0, high=100)
DAYS = m.Measure("Days", "day", low=0, high=90)
UNITS = ("a", "b")
# Fifteen digits, grouped or not, or seven decimals.
LONG_NUMBER = re.compile(r"(?<!\w)(?:\d{15,}|\d+(?:[.,]\d{3}){5,}|\d+[.,]\d{7,})(?!\w)")


@frozen
class Row:
    """A criterion, the measures that its twin declares, and its points as a plain function of their figures."""

    criterion: m.Criterion
    measures: dict
    points_for: object


def function_rows(points):
    reply = m.Criterion("1", "Replies", points, rule=reply_time)
    share = m.Criterion("1", "Cases settled", points, rule=settled)
    return [
        Row(reply, {"1": DAYS}, lambda days: points * min(max(20 - days, 0), 10) / Fraction(10)),
        Row(
            share,
            {"1_done": COUNT, "1_plan": evolve(COUNT, title="Planned")},
            lambda done, plan: points * min(done / plan, 1) if plan else points,
        ),
    ]


def core_rows(name, points, target, each):
    def row(measure, points_for, **rule):
        return Row(
            m.Criterion(name, f"Task {name}", points, **rule), {name: evolve(measure, title=f"Task {name}")}, points_for
        )

    full = m.Line(award="core.full")
    bands = {f"> {target}": points, f"<= {target}": 1}
    return [
        row(
            COUNT,
            lambda count: points - each * count,
            lines=[full, m.Line(penalty="core.per_case", with_={"each": each})],
        ),
        row(
            COUNT,
            lambda count: points + each * count,
            lines=[full, m.Line(bonus="core.per_case", with_={"each": each})],
        ),
        row(COUNT, lambda count: max(points - each * count, 0), rule="core.declining", with_={"each": each}),
        row(RATE, lambda rate: points * rate / 100, rule="core.percentage"),
        row(RATE, lambda rate: points * min(rate / target, 1), rule="core.achievement", with_={"target": target}),
        row(RATE, lambda rate: points if rate > target else 1, rule="core.banded", with_={"table": bands}),
    ]


@st.composite
def years(draw):
    """Draw three rows, the first with a function, and two reports; the second may lack figures."""
    points = st.sampled_from([30, 10, 60])
    rows = [draw(st.sampled_from(function_rows(draw(points))))]
    for name in ("2", "3"):
        each = Fraction(draw(st.integers(1, 6)), 2)
        rows.append(draw(st.sampled_from(core_rows(name, draw(points), draw(st.integers(20, 90)), each))))
    names = [name for row in rows for name in row.measures]
    figures = st.integers(0, 90)
    complete = {name: draw(figures) for name in names}
    early = {name: draw(st.none() | figures) for name in names}
    return rows, [{"unit": "a", **complete}, {"unit": "b", **early}]


AWARDS = m.Awards(
    "covenant", "rounded", classes=[m.ClassRule("good", "Good", ">= 50"), m.ClassRule("weak", "Weak", "< 50")]
)
REGISTERED = [m.Registration(unit, f"Xã {unit.upper()}") for unit in UNITS]


def short_twin(rows, reports):
    covenant = cr.covenant_of("Covenant of 2026", [row.criterion for row in rows])
    return cr.load(covenant, registrations=REGISTERED, reports=reports, awards=AWARDS)


def declared_twin(rows, reports):
    measures = {name: measure for row in rows for name, measure in row.measures.items()}
    covenant = cr.covenant_of("Covenant of 2026", [row.criterion for row in rows], measures=measures, edition="2026")
    registrations = m.Registrations("covenant", REGISTERED)
    return cr.load(
        m.to_yaml(covenant).encode(),
        registry=cr.Registry.of(office),
        registrations=registrations,
        reports=reports,
        awards=AWARDS,
    )


def printed_texts(standings, language):
    yield from (f"{warning.message(language)} {warning.help(language)}" for warning in standings.bloc.warnings)
    yield from (result.ledger.text(language) for result in standings)
    yield without_markup(cr.render(standings, "html", language=language).decode())
    yield from workbook_texts(cr.render(standings, "xlsx", language=language))
    for name, paper in cr.papers(standings, language=language, warnings=[]).items():
        if name.endswith(".docx"):
            yield without_markup(zipfile.ZipFile(io.BytesIO(paper)).read("word/document.xml").decode())


@pytest.mark.slow
@seeded(examples(200) // 2)
@given(years(), st.sampled_from(["vi", "en"]))
def test_how_a_covenant_is_written_changes_nothing(year, language):
    rows, reports = year
    total = sum(row.points_for(*(Fraction(reports[0][name]) for name in row.measures)) for row in rows)
    outcomes = []
    for twin in (short_twin, declared_twin):
        bloc = twin(rows, reports)
        standings = cr.score(bloc)
        form = filled_form(bloc, language)
        proof = cr.prove(bloc)

        texts = [*printed_texts(standings, language), *workbook_texts(form), proof.text(language)]
        assert [line for text in texts for line in text.splitlines() if LONG_NUMBER.search(line)] == []
        for scored in (standings, cr.score(twin(rows, form)), cr.verify(cr.record(bloc)).standings):
            assert scored["a"].card.unrounded.exact == total
            assert scored["b"].card.total == standings["b"].card.total

        account = [(row["id"], row["points"]) for row in standings["a"].ledger.to_dict(language=language)["rows"]]
        following = cr.next_year(bloc)["covenant"]
        assert (following["edition"], following["title"]) == ("2027", "Covenant of 2027")
        outcomes.append((account, standings["b"].total, cr.conclude(standings).classes["a"], bool(proof)))
    assert outcomes[0] == outcomes[1]
