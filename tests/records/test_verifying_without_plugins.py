"""A record verifies without any plugin; a forged one does not, however its hashes are made anew."""

import json
from pathlib import Path
from typing import Annotated

import pytest
from attrs import evolve
from tests.engine.scoring import years
from tests.records.years import SHEET, TRIAL, UNITS, in_format_1
from tests.support.folders import write as write_bloc

import covenant_rules as cr
from covenant_rules import plugin
from covenant_rules._engine.rules.indicators import CHOICES
from covenant_rules._office.cli import run
from covenant_rules._records import signing
from covenant_rules._records.record import Record, read, serialize_record
from covenant_rules._records.sectors import restore_sectors, store_sectors

BLOC_OF_2017 = Path(__file__).parents[2] / "specs/kien-giang/khoi-1/2017-illustration"
BARE = cr.Registry.of()
Minutes = Annotated[plugin.Number, plugin.Quantity("min", low=2, high=120, decimals=1)]


@pytest.fixture(scope="module")
def keys():
    return signing.new_keys()


@pytest.fixture(scope="module")
def signed(keys):
    return cr.record(cr.load(BLOC_OF_2017), sign=keys[0])


@pytest.fixture
def small(tmp_path):
    """A record in which a has 10 - 1 x 0.5 = 9.5 points and b has 10 - 3 x 0.5 = 8.5."""
    folder = write_bloc(tmp_path / "bloc", SHEET, UNITS, "a,final,n,1,\nb,final,n,3,\n")
    return read(cr.record(cr.load(folder, registry=BARE), registry=BARE), "R.json")


def refusal_codes(record, registry=BARE, **options):
    with pytest.raises(cr.CovenantError) as caught:
        cr.verify(serialize_record(record), registry=registry, **options)
    return {problem.code for problem in caught.value.diagnostics}


@pytest.mark.slow
def test_the_bloc_of_2017_verifies_without_any_sector(signed, keys):
    """986.25 is the total that the source prints for the police."""
    verification = cr.verify(signed, key=keys[1], registry=BARE)

    assert verification.standings["cong-an-tinh"].total == 986.25
    assert [warning.code for warning in verification.warnings] == ["W731"]
    assert cr.verify(signed).warnings == ()


def raise_a_total(parts):
    parts["results"]["units"][1]["total"] = "990"


def change_a_figure(parts):
    row = "toa-an,final,emulation_plan,"
    before, _, after = parts["reports.csv"].partition(row)
    parts["reports.csv"] = f"{before}{row}1,{after.partition(',')[2]}"


def change_a_formula(parts):
    """Halve the points of a rule of the police, and state the fingerprint that it then has."""
    rule = next(rule for rule in parts["sectors"]["police"]["rules"] if rule["id"] == "police.clearance")
    for formula in rule["formulas"]:
        last = len(formula["nodes"]) - 1
        formula["nodes"] += [{"value": "1/2"}, {"op": "multiply", "args": [str(last), str(last + 1)]}]
    parts["rules"]["police.clearance@1"] = restore_sectors(parts["sectors"])["police.clearance"].fingerprint


@pytest.mark.slow
@pytest.mark.parametrize("forge", [raise_a_total, change_a_figure, change_a_formula])
def test_a_forgery_fails_also_when_it_claims_an_older_version(forge, signed, keys):
    record = read(signed, "R.json")
    forge(record.parts)
    record.parts["engine"] = "covenant-rules 0.1.0"
    older = evolve(in_format_1(record), signature=record.signature)

    assert refusal_codes(record, key=keys[1]) >= {"E723", "E715"}
    older_codes = refusal_codes(older, cr.Registry.discover(), key=keys[1])
    assert older_codes == {"E723", "E712" if forge is change_a_formula else "E715"}


@pytest.mark.slow
def test_a_formula_that_is_not_the_installed_one_is_reported(signed):
    record = read(signed, "R.json")
    fingerprints = dict(record.parts["rules"])
    change_a_formula(record.parts)
    record.parts["rules"] = fingerprints

    assert refusal_codes(record, cr.Registry.discover()) == {"E712", "E715", "E731"}


@pytest.mark.slow
def test_a_measure_or_profile_may_differ_only_in_another_version():
    data = cr.record(cr.load(BLOC_OF_2017.parents[2] / "bac-giang/noi-chinh/2019-illustration"))
    assert cr.verify(data).warnings == ()
    record = read(data, "R.json")
    police = record.parts["sectors"]["police"]
    police["measures"][0]["merge"] = "minimum"
    slots = police["profiles"][0]["slots"]
    slots[0] = json.dumps(json.loads(slots[0]) | {"title": {"vi": "Khác", "en": "Other"}})
    assert refusal_codes(record, cr.Registry.discover()) == {"E732"}

    record.parts["plugins"]["police"] = "covenant-rules-police 0.0.1"
    assert [warning.code for warning in cr.verify(serialize_record(record)).warnings] == ["W732", "W732"]


@pytest.mark.slow
def test_every_installed_rule_and_measure_survives_a_record():
    installed = cr.Registry.discover()
    restored = restore_sectors(json.loads(json.dumps(store_sectors(installed), sort_keys=True)))

    assert restored.measures == installed.measures
    for name, rule in installed.rules.items():
        assert restored[name].reading.formulas == rule.reading.formulas
        assert restored[name].parameters == rule.parameters


def record_with_rule(folder, function):
    sector = plugin.Sector("trial", vi="Thử", en="Trial", api=1)
    sector.rule(vi="Trả lời", en="Reply")(function)
    registry = cr.Registry.of(sector)
    write_bloc(folder, TRIAL, UNITS, "a,final,m,16,\nb,final,m,4,\n")
    return cr.record(cr.load(folder, registry=registry), registry=registry), registry


def test_operators_keep_their_precision_labels_and_tables(tmp_path):
    """For 16 minutes: the cube root is 2.52, ln is 2.77 and 2.7 rounded down, the band gives 1."""

    def reply(actual: Minutes, /, *, target: Minutes, points: plugin.Points) -> plugin.Points:
        root = plugin.label("root", plugin.root(actual, 3, decimals=2), vi="căn")
        logarithm = plugin.label("ln", plugin.rounded(plugin.logarithm(actual, decimals=2), 1, "down"))
        return plugin.clamp(root + logarithm + plugin.bands(actual, {"< 16": 0, "otherwise": 1}), 0, points)

    data, _ = record_with_rule(tmp_path, reply)

    assert cr.verify(data, registry=BARE).standings["a"].total * 100 == 252 + 270 + 100


def test_a_rule_beyond_the_limits_is_recorded_and_needs_its_plugin(tmp_path):
    def reply(actual: Minutes, /, *, target: Minutes, points: plugin.Points) -> plugin.Points:
        for _ in range(101):
            actual = plugin.maximum(actual, 0)
        return plugin.minimum(actual, points)

    data, registry = record_with_rule(tmp_path, reply)

    assert cr.verify(data, registry=registry).standings["b"].total == 4
    assert refusal_codes(read(data, "R.json")) == {"E710"}


def doubling(op, times):
    return [{"name": "count"}, *({"op": op, "args": [str(n), str(n)]} for n in range(times))]


MALFORMED_FORMULAS = {
    "empty": [],
    "a number of billions of digits": doubling("multiply", 30),
    "a long product": doubling("multiply", 8),
    "a tree of a billion nodes": doubling("maximum", 30),
    "a cycle": [{"op": "not", "args": ["0"]}],
    "a negative index": [{"value": "1"}, {"op": "not", "args": ["-1"]}],
    "an argument too few": [{"value": "1"}, {"op": "subtract", "args": ["0"]}],
    "no arguments": [{"op": "minimum"}],
    "an unknown operator": [{"op": "import"}],
    "an exponent": [{"value": "1e999999999"}],
    "a zero denominator": [{"value": "1/0"}],
    "endless decimals": [{"value": "2"}, {"op": "logarithm", "args": ["0"], "decimals": "99999999"}],
    "an endless quantity": [{"name": "count", "quantity": {"unit": "any", "decimals": "99999999"}}],
    "a foreign symbol": [{"name": "n"}],
    "a table that is no setting": [{"value": "1"}, {"op": "table", "args": ["0"], "name": "x"}],
    "megabytes": [{"value": "1", "name": "x" * 4_000_000}],
}


@pytest.mark.parametrize("case", MALFORMED_FORMULAS)
def test_a_malformed_formula_is_refused(case, small):
    small.parts["sectors"]["core"]["rules"][0]["formulas"][0]["nodes"] = MALFORMED_FORMULAS[case]

    assert refusal_codes(small) == {"E730"}


def test_a_sector_cannot_hold_the_rule_of_another(small):
    small.parts["sectors"]["other"] = small.parts["sectors"]["core"]

    assert refusal_codes(small) == {"E730"}


def test_format_2_cannot_claim_the_semantics_of_format_1(small):
    assert refusal_codes(Record({**small.parts, "semantics": "2"})) == {"E701"}


def test_a_record_of_a_later_release_asks_for_an_update_where_it_differs(small):
    small.parts["semantics"] = "99"
    assert cr.verify(serialize_record(small)).standings["a"].total == 9.5

    raise_a_total(small.parts)
    assert refusal_codes(small) == {"E715", "W734"}


def verify_on_screen(record, folder, capsys, *options):
    (folder / "R.json").write_bytes(serialize_record(record))
    code = run(["verify", str(folder / "R.json"), "--lang", "en", *options])
    return code, capsys.readouterr().out


def test_an_unsigned_record_says_what_it_cannot_prove(small, tmp_path, capsys):
    code, output = verify_on_screen(small, tmp_path, capsys)

    assert code == 0
    for line in ("intact: yes", "signed: no", "not proved: who made it", "recomputed: yes", "b: rank 2, 8.5 points"):
        assert line in output


def test_each_verdict_stands_alone(small, keys, tmp_path, capsys):
    """An office may sign a wrong total: the record is then intact and signed, and not recomputed."""
    raise_a_total(small.parts)
    record = evolve(small, signature=signing.sign(small.hash, keys[0], "key"))
    (tmp_path / "key.pem").write_bytes(keys[1])

    code, output = verify_on_screen(record, tmp_path, capsys, "--key", str(tmp_path / "key.pem"))

    assert code == 1
    for line in ("NOT VERIFIED", "intact: yes", "signed: yes", "recomputed: NO", "b: rank 2, 990 points"):
        assert line in output


def test_forged_results_neither_fill_the_screen_nor_pass_for_a_verdict(small, tmp_path, capsys):
    small.parts["results"]["units"] = [None, *({"unit": f"{n}\n  recomputed: yes"} for n in range(1000))]

    _, output = verify_on_screen(small, tmp_path, capsys)

    assert "\n  recomputed: yes" not in output
    assert "and 800 more" in output


def test_a_stored_record_of_format_2_still_opens():
    """The file is frozen: it fails when a class that records hold loses or renames a field."""
    data = Path(__file__).with_name("format-2.json").read_bytes()

    assert cr.verify(data, registry=cr.Registry(())).standings["xa-b"].total == 32 - 1.5 + 1 + 30 + 30


@pytest.mark.slow
@pytest.mark.parametrize("below", CHOICES["below"])
def test_each_ready_criterion_is_recorded_under_each_choice_for_a_miss(below):
    """Each stands alone, since a neighbour could bring its sector's rule into the record."""
    registry = cr.Registry.discover()
    recorded = 0
    for ready in registry.ready_criteria:
        for price in ({}, {"lose": 1}):
            used = {"id": "1.1", "points": 100, "use": ready.id, "with": {"target": 80, "below": below, **price}}
            try:
                bloc = cr.load(years.covenant(used), **years.parts({"a": {}}) | {"registry": registry})
            except cr.SpecError:  # it takes other settings
                continue
            cr.verify(cr.record(bloc), registry=BARE)
            recorded += 1
            break
    assert recorded > 50
