"""The strategy for whole bloc-years draws every key of the files, and only years that load."""

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from tests.support.years import year_of

import covenant_rules as cr
from covenant_rules._load.json_schema import document_schema
from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.strategy import draw_year, seeded_tape
from covenant_rules.testing import bloc_years

pytestmark = pytest.mark.bulk


@pytest.fixture(scope="module")
def years():
    return [year_of(seed) for seed in range(2000)]


@pytest.fixture(scope="module")
def years_by_period():
    return [year_of(seed, by_period=True) for seed in range(300)]


def alternatives(schema, place, definitions):
    """Yield *schema* and all that it refers to or offers instead, each with the name of its place."""
    yield place, schema
    if "$ref" in schema:
        name = schema["$ref"].rpartition("/")[2]
        yield from alternatives(definitions[name], name, definitions)
    for option in schema.get("anyOf", ()):
        yield from alternatives(option, place, definitions)


def declared_keys(schema, place):
    for key, inner in schema.get("properties", {}).items():
        if key not in ("vi", "en"):
            yield f"{place}.{key}"
            yield from declared_keys(inner, f"{place}.{key}")
    for inner in (*schema.get("anyOf", ()), schema.get("items"), schema.get("additionalProperties")):
        if isinstance(inner, dict):
            yield from declared_keys(inner, place)


def drawn_keys(value, schema, place, definitions):
    if not isinstance(value, dict | list):
        return
    for name, option in alternatives(schema, place, definitions):
        if isinstance(value, list):
            for item in value:
                yield from drawn_keys(item, option.get("items", {}), name, definitions)
            continue
        for key, inner in value.items():
            if key in option.get("properties", {}):
                yield f"{name}.{key}"
                yield from drawn_keys(inner, option["properties"][key], f"{name}.{key}", definitions)
            elif option.get("additionalProperties"):
                yield from drawn_keys(inner, option["additionalProperties"], name, definitions)
            if isinstance(inner, str) and f"with.{inner}" in definitions and "properties" in option:  # it names a rule
                for part in ("with", "from"):
                    yield from drawn_keys(value[part], definitions[f"{part}.{inner}"], f"{part}.{inner}", definitions)


@pytest.mark.slow
def test_every_key_of_the_schemas_is_drawn(years, years_by_period):
    declared = set()
    drawn = set()
    for name in ("covenant", "registrations", "awards"):
        schema = document_schema(name, cr.Registry.of(), "en")
        for place, definition in schema["$defs"].items():
            declared.update(declared_keys(definition, place))
        for year in (*years, *years_by_period):
            drawn.update(drawn_keys(getattr(year, name), schema, name, schema["$defs"]))
    assert {"quota.within", "source.ratio.if_zero", "with.core.stepped.over"} <= declared
    # Known gaps of the generator. tests/plugins/test_ready_criteria_conditions_and_quotas.py and the plugins' examples cover these keys.
    figures_as_settings = {
        key for key in declared if key.startswith("with.") and key.endswith((".from", ".from.bloc", ".from.of"))
    }
    gaps = {"criterion.use", "filling.use", "quota.use"}
    # `import` writes these; see tests/office/drafting.
    gaps |= {"criterion.review", "review.open", "review.proposed", "review.read", "review.confirmed"}
    assert declared - drawn - figures_as_settings == gaps


@pytest.mark.slow
def test_units_often_sign_different_targets_for_one_indicator(years):
    def targets_differ(year):
        indicators = [node["id"] for node in nodes_of(year.covenant) if "indicator" in node]
        first, second, *_ = (unit.get("targets", {}) for unit in year.registrations["units"])
        return any(first.get(name) != second.get(name) for name in indicators)

    assert sum(map(targets_differ, years)) > len(years) / 10


def test_every_key_of_links_is_drawn():
    schema = document_schema("links", cr.Registry.of(), "en")
    declared = {key for place, definition in schema["$defs"].items() for key in declared_keys(definition, place)}
    for seed in range(150):
        declared -= set(drawn_keys(year_of(seed, linked=True).links, schema, "links", schema["$defs"]))
    assert declared == {"linked_year.hash", "linked_year.key"}  # they refuse a source, and change no result


def test_every_mark_of_a_report_is_drawn_for_the_year_and_for_a_period(years):
    keys = {row["measure"] for year in years for row in year.rows}
    marks = {(key.partition(":")[0], "@" in key) for key in keys}
    for mark in ("points", "agreed", "waiver", "not_applicable"):
        assert {(mark, False), (mark, True)} <= marks


@pytest.mark.slow
@settings(max_examples=15, phases=[Phase.generate], deadline=None, suppress_health_check=list(HealthCheck))
@given(bloc_years(units=3, complete=False, without=["awards"]))
def test_a_year_is_as_it_was_asked_for(year):
    bloc = year.load()
    assert len(bloc.registrations) == 3
    assert bloc.awards is None


def test_a_written_year_has_the_same_reports(years, tmp_path):
    year = next(year for year in years if year.tasks and year.awards)
    written = cr.load(year.write(tmp_path), registry=year.registry)
    assert cr.score(written).receipt.reports == cr.score(year.load()).receipt.reports


@pytest.mark.slow
def test_years_with_the_rules_of_the_installed_sectors_load():
    registry = cr.Registry.discover()
    blocs = [draw_year(seeded_tape(seed), registry, complete=False).load() for seed in range(25)]
    assert len({line.rule.id.partition(".")[0] for bloc in blocs for line in bloc.covenant.lines}) > 1


@pytest.mark.parametrize(("options", "cause"), [({"without": ["merger"]}, "mergers"), ({"units": 0}, "at least one")])
def test_a_wrong_option_is_refused(options, cause):
    with pytest.raises(ValueError, match=cause):
        bloc_years(**options)
