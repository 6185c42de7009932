"""The schemas that editors read: they take what the loader takes, and refuse what it refuses for its shape."""

from __future__ import annotations

import json
import re
from copy import deepcopy
from decimal import Decimal
from fractions import Fraction
from functools import cache, reduce
from itertools import islice
from operator import getitem
from pathlib import Path
from tempfile import TemporaryDirectory

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st
from jsonschema import Draft202012Validator
from tests.load.forms import sheet
from tests.properties import writing
from tests.properties.effort import examples
from tests.support import quarters, strategies
from tests.support.diagnostic_cases import CASES
from tests.support.unset_keys import with_empty_lists, with_nulls

from covenant_rules import model
from covenant_rules._common.diagnostics import SpecError
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._compiler.policy.builder import compile_policy
from covenant_rules._compiler.unset_keys import without_unset_keys
from covenant_rules._engine.model.awards import Awards
from covenant_rules._engine.model.values import Scalar
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.json_schema import document_schema
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.year_files import Files
from covenant_rules.testing import bloc_years

from . import policies

ROOT = Path(__file__).parents[2]
NAMES = ("covenant", "registrations", "awards")

# Codes of the loader that an editor tells too: keys, types, words, and what always has to be written.
SHAPE = {
    "E201", "E202", "E203", "E210", "E211", "E213", "E214", "E215", "E217", "E229", "E241", "E242", "E245", "E246", "E247", "E248", "E249", "E250", "E251", "E252",
    "E334", "E339",
}  # fmt: skip
# Either: a word or number in the wrong place is refused where a schema can know which words there are.
EITHER = {
    "E151", "E153", "E154", "E155", "E156", "E159", "E204", "E206", "E207", "E216", "E218", "E219", "E227", "E234", "E254", "E335", "E337",
}  # fmt: skip
# In a policy also what only some of them have to state.
IN_POLICIES = EITHER | {"E682", "E877", "E878", "E880"}


@cache
def schema(name: str, *, core: bool = False) -> Draft202012Validator:
    registry = Registry.of() if core else Registry.discover()
    return Draft202012Validator(document_schema(name, registry, "vi"))


def as_json(plain):
    """Return a file's values as an editor sees them, by the core schema of YAML 1.2."""
    if isinstance(plain, dict):
        return {key: as_json(value) for key, value in plain.items()}
    if isinstance(plain, list):
        return [as_json(value) for value in plain]
    assert isinstance(plain, Scalar)
    if plain.quoted:
        return plain.text
    if plain.is_null:
        return None
    if plain.text in ("true", "false"):
        return plain.text == "true"
    if re.fullmatch(r"[-+]?[0-9]+", plain.text):
        return int(plain.text)
    if re.fullmatch(r"[-+]?[0-9]+\.[0-9]+", plain.text):
        return Decimal(plain.text)
    return plain.text


def file(path: Path):
    return as_json(parse_yaml(path.read_text(encoding="utf-8"), path.name).value)


def said(name: str, value, *, core: bool = False) -> list[str]:
    """Return the first thing that a schema finds wrong, if any: whether there is one is what counts."""
    errors = islice(schema(name, core=core).iter_errors(value), 1)
    return [f"{error.json_path}: {error.message[:200]}" for error in errors]


REAL = [path for name in NAMES for path in sorted((ROOT / "specs").rglob(f"{name}.yaml"))]


@pytest.mark.slow
@pytest.mark.parametrize("path", REAL, ids=lambda path: str(path.relative_to(ROOT / "specs")))
def test_every_real_file_is_accepted(path: Path) -> None:
    """No sheet and no registration of a real bloc is underlined in an editor."""
    assert said(path.stem, file(path)) == []


def faults(folder: Path, name: str) -> set[str]:
    """Return the codes of the errors that the loader finds in one file of a folder."""
    lines = CASES[folder.name].expected.splitlines()
    return {code for code, place, *_ in map(str.split, lines) if place.startswith(f"{name}.yaml") and code[0] == "E"}


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_what_is_wrong_in_shape_is_refused_and_nothing_else(name: str, tmp_path: Path) -> None:
    """Of the corpus of broken files, an editor underlines those whose shape is wrong."""
    held = 0
    for case in CASES.values():
        folder = case.write(tmp_path)
        path, codes = folder / f"{name}.yaml", faults(folder, name)
        try:
            value = file(path)
        except OSError, UnicodeError, SpecError:
            continue  # no YAML that could be held against a schema
        found, held = said(name, value, core=True), held + 1
        if codes & SHAPE:
            assert found, folder.name
        elif not codes & (IN_POLICIES if name == "awards" else EITHER):
            assert found == [], folder.name
    assert held > 20


def loads(folder: Path, sheet: str) -> set[str]:
    folder.joinpath("covenant.yaml").write_text(sheet, encoding="utf-8")
    found = inspect_files(Files.of(folder), Registry.of())
    return {one.code for one in found.errors}


MANY = settings(
    max_examples=examples(200),
    deadline=None,
    suppress_health_check=[HealthCheck.too_slow, HealthCheck.data_too_large, HealthCheck.function_scoped_fixture],
)


@pytest.mark.slow
@MANY
@given(strategies.covenants())
def test_a_generated_sheet_is_accepted(covenant) -> None:
    """Whatever the loader can load, an editor accepts."""
    text = writing.text(writing.sheet(covenant)).lstrip("\n")
    assert said("covenant", as_json(parse_yaml(text, "covenant.yaml").value), core=True) == []


@pytest.mark.slow
@MANY
@given(st.booleans().flatmap(lambda linked: bloc_years(units=2, complete=False, linked=linked)))
def test_unset_keys_are_accepted(year) -> None:
    """Every optional key may be `null`, and every empty mapping `[]`, as for the loader."""
    for name in (*NAMES, "links"):
        if (values := getattr(year, name)) is not None:
            text = to_yaml_text(with_empty_lists(with_nulls(name, values)))
            assert said(name, as_json(parse_yaml(text, name).value), core=True) == []


def places(value, path=()):
    """Return the path of everything inside a file."""
    inside = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    return [path, *(place for key, inner in inside for place in places(inner, (*path, key)))]


OTHERS = ([], {}, [1], {"x": 1}, True, "không phải", -1, Fraction(1, 2), 10**30, "", None)


def changed(data, value):
    """Give *value* a key more, a key less, or a value of another kind."""
    path = data.draw(st.sampled_from(places(value)[1:]))
    around = value
    for step in path[:-1]:
        around = around[step]
    how = data.draw(st.sampled_from(("more", "less", "other")))
    if how == "more" and isinstance(around[path[-1]], dict):
        around[path[-1]]["thua"] = 1
    elif how == "less":
        del around[path[-1]]
    else:
        around[path[-1]] = deepcopy(data.draw(st.sampled_from(OTHERS)))  # later draws change what is inside


def has_empty_setting(value):
    return any("with" in path[:-1] and reduce(getitem, path, value) == "" for path in places(value))


@pytest.mark.slow
@MANY
@given(strategies.covenants(), st.data())
def test_schema_and_loader_judge_a_changed_sheet_alike(tmp_path, covenant, data) -> None:
    """A key more, a key less, or a value of another kind: both refuse it, or both accept it."""
    value = writing.sheet(covenant)
    changed(data, value)
    text = writing.text(value).lstrip("\n")
    codes = loads(tmp_path, text)
    found = said("covenant", as_json(parse_yaml(text, "covenant.yaml").value), core=True)
    if has_empty_setting(value):  # a schema takes any text for a setting, since only its rule can read that
        assert codes
    elif codes & SHAPE:
        assert found, codes
    elif not codes & EITHER:
        assert found == [], codes


@cache
def bloc():
    with TemporaryDirectory() as folder:
        return inspect_files(Files.of(sheet.write(Path(folder))), Registry.of()).bloc


def judged(value):
    """Return the codes that the loader finds in a policy, and what the schema says of it."""
    document = parse_yaml(writing.text(value).lstrip("\n"), "awards.yaml")
    found = said("awards", as_json(document.value), core=True)
    problems = Problems(document.places)
    compile_policy(without_unset_keys(document, Awards), bloc(), problems)
    codes = {one.code for one in problems.diagnostics if one.code.startswith("E")}
    return codes, found


@MANY
@given(policies.policies)
def test_a_generated_policy_is_accepted(value) -> None:
    """A policy in any of its shapes is accepted, whatever it names; the loader finds nothing wrong in its shape."""
    codes, found = judged(value)
    assert found == []
    assert not codes & SHAPE


@pytest.mark.slow
@MANY
@given(policies.policies, st.data())
def test_schema_and_loader_judge_a_changed_policy_alike(value, data) -> None:
    """A key more, a key less, or a value of another kind in a policy: both refuse it, or both accept it."""
    value = deepcopy(value)  # parts of it may be those of other examples
    changed(data, value)
    codes, found = judged(value)
    if codes & SHAPE:
        assert found, codes
    elif not codes & IN_POLICIES:
        assert found == [], codes


EVERY_KEY = Path(__file__).parent / "every_key.yaml"
SECTIONS = ("", "classes", "vetoes", "conditions", "awards", "elections", "ballots", "reports", "shares", "facts")
TAKEN_AWAY = object()


def every_key():
    """Return the policy of every key, its numbers such as the dumper writes them."""

    def plain(value):
        if isinstance(value, dict):
            return {key: plain(one) for key, one in value.items()}
        return (
            [plain(one) for one in value]
            if isinstance(value, list)
            else Fraction(value)
            if isinstance(value, Decimal)
            else value
        )

    return plain(file(EVERY_KEY))


def test_the_policy_of_every_key_uses_every_key() -> None:
    """No key of a policy is without a value there, and both accept it but for names and limits."""
    codes, found = judged(every_key())
    assert (found, codes & SHAPE) == ([], set())
    definitions = document_schema("awards", Registry.of(), "vi")
    keys = {key for one in (definitions, *definitions["$defs"].values()) for key in one.get("properties", {})}
    written = {step for path in places(every_key()) for step in path}
    # `use` names a quota of a plugin, which this registry lacks: see tests/plugins/test_ready_criteria_conditions_and_quotas.py.
    # That bloc has no periods, so their keys are in the next test.
    assert keys - written == {"at_most", "use", "period", "periods"} - written


def test_the_schema_takes_the_rules_and_facts_of_periods() -> None:
    """The condition that counts periods is among those on a unit."""
    written = model.to_dict(
        quarters.awards(
            model.PeriodRules(quarters.ladder(), of=["q1"], vetoes=[quarters.REPRIMANDED], vetoed="failed"),
            classes=quarters.ladder(top=[model.InPeriods("failed", count=0)]),
            facts=model.Facts(
                violations=[model.Violation("lan", "reprimand", period="q1")],
                decided=[quarters.decided("lan", "top", "q1")],
            ),
        )
    )
    assert judged(written)[1] == []


@pytest.mark.slow
@pytest.mark.parametrize("section", SECTIONS)
def test_schema_and_loader_judge_every_change_of_a_policy_alike(section) -> None:
    """Each value of the policy of every key taken away, and changed into each of some others: both judge alike."""
    given, unlike, count = every_key(), [], 0
    if section:  # the other sections would only be read again and again
        given = {key: value for key, value in given.items() if key == section or isinstance(value, str)}
    for path in places(given)[1:]:
        if (path[0] if len(path) > 1 else "") != section:
            continue
        for other in (TAKEN_AWAY, None, [], {}, -1, "không phải"):
            value = deepcopy(given)
            around = value
            for step in path[:-1]:
                around = around[step]
            if other is TAKEN_AWAY:
                del around[path[-1]]
            else:
                around[path[-1]] = other
            codes, found = judged(value)
            count += 1
            if (codes & SHAPE and not found) or (found and not codes & (SHAPE | IN_POLICIES)):
                unlike.append((path, other, codes, found))
    assert unlike == []
    assert count > 20


@pytest.mark.slow
@pytest.mark.parametrize("name", NAMES)
def test_a_schema_is_one(name: str) -> None:
    """The schema keeps the rules of its own dialect, and refers to nothing outside itself."""
    found = document_schema(name, Registry.of(), "en")  # other sectors only add more of the same
    Draft202012Validator.check_schema(found)
    text = json.dumps(found, default=str)
    for target in set(re.findall(r'"\$ref": "([^"]+)"', text)):
        assert target.removeprefix("#/$defs/") in found["$defs"]


@pytest.mark.parametrize("name", NAMES)
def test_every_key_is_described_in_both_languages(name: str) -> None:
    """An official who stops at a key is told in words what it means."""
    texts = []
    for language in ("vi", "en"):
        found = document_schema(name, Registry.discover(), language)
        shapes = {
            k: d
            for k, d in found["$defs"].items()
            if not k.startswith(("with.", "from.")) and k not in ("source", "rule", "measure_id", "tie_breaker")
        }
        said = {(k, key): p.get("description") for k, d in shapes.items() for key, p in d["properties"].items()}
        assert [place for place, text in said.items() if not text] == []
        texts.append(said)
    assert texts[0].keys() == texts[1].keys()
    assert [place for place in texts[0] if texts[0][place] == texts[1][place]] == []


def test_an_editor_completes_the_settings_of_a_rule() -> None:
    """Where a line names a rule, its settings and evidence are those of the rule, described in Vietnamese."""
    found = document_schema("covenant", Registry.discover(), "vi")
    (then,) = (
        one["then"]
        for one in found["$defs"]["line"]["allOf"]
        if one["then"]["properties"]["with"]["$ref"].endswith("with.core.per_case")
    )
    assert then["required"] == ["with", "from"]
    with_ = found["$defs"]["with.core.per_case"]
    assert with_["required"] == ["each"]
    assert found["$defs"]["from.core.per_case"]["required"] == ["count"]
    assert with_["description"] == Registry.of()["core.per_case"].title.vi


NUMBERS_IN_RULES = [
    "rule: core.banded, with: {table: {'0': NUMBER, '>= 1': 0}}, from: {value: done}",
    "rule: core.levels, with: {levels: {good: NUMBER, poor: 0}}, from: {level: grade}",
    "lines: [{award: core.full}, {penalty: core.per_case, with: {each: NUMBER}, from: {count: done}}]",
    "rule: core.proportional, with: {target: 9, exceed: stop}, from: {actual: {sum: {done: NUMBER, due: 1}}}",
    "rule: core.percentage, from: {value: {ratio: {of: done, to: due, if_zero: NUMBER}, low: 0, high: 100}}",
]


@pytest.mark.parametrize("rule", NUMBERS_IN_RULES)
@pytest.mark.parametrize(("number", "is_taken"), [("10/3", True), ("third", False)])
def test_a_fraction_that_loads_is_accepted_and_a_word_is_not(rule, number, is_taken, tmp_path):
    sheet = f"""
covenant: thirds
edition: "2020"
title: Thirds
scale: 10/3
year: {{from: 2020-01-01, to: 2020-12-31}}
rounding: {{decimals: 2, mode: half_up, at: total}}
ranking: {{method: competition, precision: rounded, ties: shared}}
when_missing: pending
measures:
  done: {{title: Done, unit: count, low: 0, high: 9}}
  due: {{title: Due, unit: count, low: 0, high: 9}}
  grade: {{title: Grade, unit: level, names: [poor, good]}}
contents:
  - {{id: "1", title: All, points: 10/3, criteria: [{{id: "1.1", title: Work, points: 10/3, {rule}}}]}}
""".replace("NUMBER", number)
    errors = loads(tmp_path, sheet)
    assert (not errors) == is_taken, errors
    assert (not said("covenant", file(tmp_path / "covenant.yaml"), core=True)) == is_taken
