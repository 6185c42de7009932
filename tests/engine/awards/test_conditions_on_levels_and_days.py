"""A condition reads the limits of a level, an answer or a day as a table does."""

import pytest
from tests.support.deciding import award, covenant, gets, policy, share

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._engine.awards.words import condition_text

WORDS = ["kém", "khá", "tốt"]


def year(names, awards):
    definition = covenant([share("rate", 100)], level={"unit": "level", "names": names})
    return cr.load(
        definition, reports=[{"unit": f"u-{name}", "rate": 90, "level": name} for name in names], awards=awards
    )


def asking(limits, **keys):
    return policy(award("flag", {"measure": {"of": "level", "is": limits, **keys}}))


@pytest.mark.parametrize(
    ("names", "limits", "passing"),
    [
        (WORDS, ">= khá", ["khá", "tốt"]),
        (WORDS, "≥ Khá", ["khá", "tốt"]),
        (WORDS, "kém ..< tốt", ["kém", "khá"]),
        (WORDS, "tốt", ["tốt"]),
        (WORDS, ">= 1", ["khá", "tốt"]),
        (["1", "2", "3"], ">= 2", ["2", "3"]),
        (["1", "2", "3"], 3, ["3"]),
        (["0", "1", "2"], ">= 1", ["1", "2"]),
        (["3", "2", "1"], "2 .. 1", ["2", "1"]),
        (["có", "không"], "không", ["không"]),
    ],
)
def test_a_name_comes_before_a_position(names, limits, passing):
    bloc = year(names, asking(limits))

    assert [name for name in names if gets(bloc, f"u-{name}")] == passing


def test_the_limit_is_printed_by_its_name():
    awards = year(["1", "2", "3"], asking(">= 2")).awards

    assert condition_text(awards, awards.awards[0].when[0]).en == "Figure level: 2 or 3"


def test_objects_and_records_keep_the_name():
    bloc = year(WORDS, asking(">= khá"))
    written = model.read(model.Awards, bloc)

    assert written.awards[0].when == (model.Measured("measure", ">= khá", "level"),)
    assert year(WORDS, written).awards.awards == bloc.awards.awards
    assert cr.verify(cr.record(bloc)).standings.bloc.awards.awards == bloc.awards.awards


@pytest.mark.parametrize(
    ("condition", "code"),
    [
        ({"measure": {"of": "level", "is": ">= kha1"}}, "E155"),
        ({"measure": {"of": "level", "is": "tốt .. kém"}}, "E332"),
        ({"measure": {"of": "level", "over": "sum", "is": ">= khá"}}, "E331"),
        ({"measure": {"of": "rate", "is": ">= khá"}}, "E331"),
        ({"measure": {"of": "levle", "is": ">= khá"}}, "E870"),
        ({"percent": {"of": "1", "is": ">= khá"}}, "E331"),
    ],
)
def test_words_that_the_measure_lacks_are_refused(condition, code):
    with pytest.raises(cr.CovenantError) as caught:
        year(WORDS, policy(award("flag", {"not": condition})))

    assert [problem.code for problem in caught.value.diagnostics if problem.code.startswith("E")] == [code]


def test_a_day_is_written_as_a_date():
    definition = covenant([share("rate", 100)], sent={"unit": "date", "low": "2026-01-01", "high": "2026-12-31"})
    rows = [{"unit": "an", "rate": 90, "sent": "2026-06-30"}, {"unit": "binh", "rate": 90, "sent": "2026-07-01"}]
    bloc = cr.load(
        definition, reports=rows, awards=policy(award("flag", {"measure": {"of": "sent", "is": "<= 2026-06-30"}}))
    )

    assert (gets(bloc, "an"), gets(bloc, "binh")) == (("flag",), ())
