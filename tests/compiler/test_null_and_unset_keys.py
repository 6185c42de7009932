"""`null` for an optional key means that it is left out, and `[]` is an empty mapping."""

import json
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import examples, seeded
from tests.support.unset_keys import with_empty_lists, with_nulls

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._engine.model.values import scalar_text
from covenant_rules.testing import bloc_years

WRITERS = {
    "values": lambda values: values,
    "json": lambda values: json.dumps(values, default=scalar_text).encode(),
    "indented json": lambda values: json.dumps(values, default=scalar_text, indent=2).encode(),
    "yaml": lambda values: to_yaml_text(values).encode(),
}
RATE = {"title": "Rate", "unit": "percent", "low": 0, "high": 200}


def covenant(measures=None, **keys):
    """Return a covenant whose one criterion of 10 points has these keys; by default it scores `rate` in proportion."""
    criterion = {"id": "a", "title": "A", "points": 10, "rule": "core.achievement", "from": {"actual": "rate"}}
    criterion |= {"with": {"target": 80}} | {key.rstrip("_"): value for key, value in keys.items()}
    return {
        "covenant": "xa",
        "edition": "2026",
        "title": "T",
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "measures": measures or {"rate": RATE},
        "contents": [{"id": "1", "title": "N", "points": 10, "criteria": [criterion]}],
    }


def total(written, rate=60, **parts):
    return cr.score(cr.load(written, reports=[{"unit": "u", "rate": rate}], **parts))["u"].total


def errors(written, **parts):
    return [(problem.code, problem.span.path) for problem in cr.check(written, **parts) if problem.code[0] == "E"]


@pytest.mark.slow
@seeded(examples(200))
@given(st.booleans().flatmap(lambda linked: bloc_years(units=2, complete=False, linked=linked)), st.data())
def test_a_year_with_unset_keys_has_the_digests_and_the_record_of_one_without(year, data):
    write = WRITERS[data.draw(st.sampled_from(list(WRITERS)))]
    chance = data.draw(st.randoms(use_true_random=True))
    share = data.draw(st.sampled_from([1, 0.5, 0.05]))
    sources = {name: source.load() for name, source in year.sources.items()}
    parts = {name: getattr(year, name) for name in ("covenant", "registrations", "awards", "links")}
    parts = {name: values for name, values in parts.items() if values is not None}
    padded = {name: with_nulls(name, values, lambda: chance.random() < share) for name, values in parts.items()}

    def decided(parts):
        written = {name: write(values) for name, values in parts.items()}
        bloc = cr.load(written.pop("covenant"), **written, reports=year.reports or None, sources=sources)
        return bloc.covenant.digest, bloc.awards and bloc.awards.digest, bloc.texts, cr.score(bloc).to_dict()

    assert decided(with_empty_lists(padded)) == decided(parts)


@pytest.mark.parametrize("write", WRITERS.values(), ids=WRITERS)
def test_every_optional_key_may_be_null_in_titles_too(write):
    plain = covenant(title={"vi": "Hồ sơ"}, limits={})
    padded = with_nulls("covenant", plain)
    (criterion,) = padded["contents"][0]["criteria"]
    assert (criterion["title"]["en"], criterion["limits"]["bonus"], criterion["with"]["most"]) == (None,) * 3
    rows = [{"unit": "u", "rate": 60}]

    bloc = cr.load(write(padded), reports=rows)

    assert cr.score(bloc)["u"].total == Fraction(10 * 60, 80)
    assert cr.record(bloc) == cr.record(cr.load(write(plain), reports=rows))
    assert cr.definition(bloc) == cr.definition(cr.load(plain))


def test_a_null_limit_is_no_limit():
    lines = [
        {"award": "core.achievement", "with": {"target": 80}, "from": {"actual": "rate"}},
        {"bonus": "core.stepped", "with": {"over": 80, "first": 0, "step": 10, "each": 1}, "from": {"value": "rate"}},
    ]

    def with_cap(cap):
        return covenant(rule=None, with_=None, from_=None, lines=lines, limits={"bonus": cap})

    assert [total(with_cap(cap), rate=150) for cap in (2, None)] == [10 + 2, 10 + 7]


def test_an_empty_list_is_an_empty_mapping():
    as_php, as_python = (cr.load(covenant(limits=empty)).covenant.digest for empty in ([], {}))
    assert as_php == as_python
    assert cr.load(covenant(), awards={"covenant": "xa", "compare": "exact", "facts": []}).awards.classes == ()


def test_a_part_of_the_model_is_read_without_its_unset_keys():
    written = {"id": "a", "title": {"vi": "A", "en": None}, "points": 4, "graded": 1, "rule": None, "with": None}
    assert model.read(model.Criterion, written) == model.Criterion("a", "A", 4, graded=1)


def test_a_quota_without_a_limit_needs_no_further_key():
    award = {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": {"at_most": "none"}}
    awards = with_nulls("awards", {"covenant": "xa", "compare": "exact", "awards": [award]})
    assert (awards["awards"][0]["quota"]["order"], awards["awards"][0]["when"][0]["points"]) == (None, None)

    assert cr.load(covenant(), awards=awards).awards.awards[0].quota is None


@pytest.mark.parametrize(
    ("keys", "error"),
    [
        ({"points": None}, ("E151", "points")),
        ({"limts": None}, ("E203", "limts")),
        ({"with": {"target": None}}, ("E246", "with")),
        ({"rule": "core.banded", "from": {"value": "rate"}, "with": {"table": {">= 90": None, "otherwise": 0}}},
         ("E151", 'with.table[">= 90"]')),
        ({"from": {"actual": {"sum": {"rate": 1, "other": None}}}}, ("E151", "from.actual.sum.other")),
    ],
    ids=["required key", "unknown key", "required setting", "row of a table", "weight"],
)  # fmt: skip
def test_any_other_null_is_refused_at_its_place(keys, error):
    code, path = error
    written = covenant(**keys, measures={"rate": RATE, "other": RATE})
    assert errors(written) == [(code, f"contents[0].criteria[0].{path}")]


def test_a_key_with_nothing_after_it_is_refused_at_its_line():
    text = "source: null\nlimits:\n" + to_yaml_text(covenant())
    (problem,) = cr.check(text.encode())
    assert (problem.code, problem.span.line) == ("E201", 2)


def test_the_text_null_stays_text():
    assert cr.load(covenant(owner="null", source=None)).covenant.nodes["a"].owner == "null"


def test_a_comment_beside_a_null_changes_no_value():
    """Cutting the last key out with its comma would leave the closing bracket inside the comment."""
    text = json.dumps(covenant())[:-1] + ', "scale": 10, # as signed,\n "limits": null}'
    bloc = cr.load(text.encode())
    assert cr.load(bloc.texts["covenant.yaml"].encode()).covenant.digest == bloc.covenant.digest
    assert cr.definition(bloc)["covenant"]["scale"] == "10"


SLOT = {"rule": None, "with_": None, "from_": None, "registered": {"unfilled": "pending", "with": {"below": "nothing"}}}
INDICATOR = {"figure": "rate", "better": "lower"}


@pytest.mark.parametrize(
    ("keys", "registered"),
    [
        ({"with_": {"target": "registered"}}, {"targets": {"a": {"target": None}}}),
        (SLOT, {"slots": {"a": {"indicator": INDICATOR, "with": {"target": None}}}}),
        (SLOT, {"slots": {"a": {"use": "courts.quashed_or_amended", "with": {"ceiling": None}}}}),
    ],
    ids=["target", "slot", "a sector's name for it"],
)
def test_a_null_target_is_still_awaited_and_stays_in_the_text(keys, registered):
    registrations = to_yaml_text({"covenant": "xa", "units": [{"unit": "u", "title": "U", **registered}]})

    bloc = cr.load(covenant(**keys), registrations=registrations.encode())

    assert any(name.startswith("target:") for name in cr.score(bloc)["u"].card.missing)
    assert bloc.texts["registrations.yaml"] == registrations


def test_null_as_a_name_stays_in_the_text():
    text = to_yaml_text(covenant({"null": RATE}, from_={"actual": None}) | {"year": {"from": "2026-01-01"}})
    award = {"id": "flag", "title": "Flag", "quota": {"at_most": "none"}}
    award["when"] = [{"earlier": {"award": None, "within": 1}}]
    awards = to_yaml_text({"covenant": "xa", "compare": "exact", "awards": [award], "facts": {"earlier": []}})

    bloc = cr.load(text.encode(), awards=awards.encode())

    assert (bloc.texts["covenant.yaml"], bloc.texts["awards.yaml"]) == (text, awards)
