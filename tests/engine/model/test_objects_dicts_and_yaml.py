"""Objects, dicts and YAML say the same."""

import json
import pickle
import runpy
from decimal import Decimal
from fractions import Fraction
from pathlib import Path

import pytest
from attrs import evolve
from tests.support.years import load_without_lints, year_of

import covenant_rules as cr
from covenant_rules import model as m

ROOT = Path(__file__).parents[3]
EXAMPLE = ROOT / "tests/typing/readme_model.py"
KINDS = {"covenant": m.Covenant, "registrations": m.Registrations, "awards": m.Awards, "links": m.Links}


@pytest.fixture(scope="module")
def covenant():
    rate = m.Measure("Tỷ lệ đúng hạn", "percent", low=0, high=100, decimals=1)
    on_time = m.Criterion("1.1", "Hồ sơ đúng hạn", 60, rule="core.percentage", from_={"value": "rate"})
    tasks = m.Content("1", "Nhiệm vụ", 100, [on_time, m.Criterion("1.2", "Dự họp", 40, graded=1)])
    return m.Covenant(
        "khoi-xa",
        "2026",
        "Giao ước khối xã",
        contents=[tasks],
        measures={"rate": rate},
        when_missing="pending",
        **m.USUAL,
    )


def with_criteria(covenant, *criteria):
    return evolve(covenant, contents=[evolve(covenant.contents[0], criteria=criteria)])


def assert_round_trips(value):
    assert m.read(type(value), m.to_yaml(value).encode()) == value
    assert m.read(type(value), json.loads(json.dumps(m.to_dict(value)))) == value
    assert m.read(type(value), json.dumps(m.to_dict(value)).encode()) == value
    assert pickle.loads(pickle.dumps(value)) == value


def test_the_example_of_the_readme(capsys):
    example = runpy.run_path(str(EXAMPLE))
    assert "\n80.00\n" in capsys.readouterr().out  # 4 days late cost 20 points
    assert m.to_dict(m.read(m.Covenant, cr.load(example["covenant"]))) == m.to_dict(example["covenant"])
    script = EXAMPLE.read_text(encoding="utf-8")
    rule = script[script.index("@office.rule") : script.index("reply = ")].strip()
    assert rule in (ROOT / "README.md").read_text(encoding="utf-8")


def test_json_text_may_hold_any_character(covenant):
    assert_round_trips(evolve(covenant, title="Cờ thi đua 🏆 \\ud83c\\udfc6"))


def test_json_text_gets_the_diagnostics_of_its_dict():
    values = m.to_dict(m.read(m.Covenant, ROOT / "specs/rule-forms/R01/covenant.yaml"))

    of_text = cr.check(json.dumps(values).encode(), reports=[])
    of_dict = cr.check(values, reports=[])

    assert [problem.code for problem in of_text] == [problem.code for problem in of_dict]


@pytest.mark.slow
@pytest.mark.parametrize("name", KINDS)
def test_every_file_of_specs(name):
    files = list((ROOT / "specs").rglob(f"{name}.yaml"))
    assert files
    for file in files:
        assert_round_trips(m.read(KINDS[name], file))


@pytest.mark.bulk
@pytest.mark.parametrize("seed", range(12))
def test_drawn_years_load_alike_as_objects(seed):
    year = year_of(seed, linked=seed % 4 == 0)
    expected = load_without_lints(year)
    parts = {name: m.read(kind, expected) for name, kind in KINDS.items() if getattr(year, name)}
    for part in parts.values():
        assert_round_trips(part)
    actual = cr.load(
        parts.pop("covenant"), **parts, reports=year.reports or None, sources=expected.sources, registry=year.registry
    )

    def meaning(bloc):
        awards = bloc.awards and evolve(bloc.awards, digest="")
        return evolve(bloc, covenant=evolve(bloc.covenant, digest=""), awards=awards)

    assert meaning(actual) == meaning(expected)


@pytest.mark.parametrize(
    ("change", "code"),
    [
        ({"id": "một"}, "E211"),
        ({"points": "many"}, "E151"),
        ({"rule": "core.percent"}, "E204"),
        ({"lines": "a"}, "E201"),
    ],
)
def test_objects_get_the_diagnostics_of_files(covenant, change, code):
    first, second = covenant.contents[0].criteria
    wrong = with_criteria(covenant, evolve(first, **change), second)
    problems = cr.check(wrong)
    assert (code, f"contents[0].criteria[0].{next(iter(change))}") in [
        (problem.code, problem.span.path) for problem in problems
    ]
    assert [problem.message("vi") for problem in problems] == [
        problem.message("vi") for problem in cr.check(m.to_yaml(wrong).encode())
    ]


def test_a_rule_is_given_as_itself(covenant):
    police = runpy.run_path(str(ROOT / "tests/typing/police_plugin.py"))
    registry = cr.Registry.of(police["police"])
    covenant = evolve(covenant, measures={"time": m.Measure("Phút", m.Unit.MINUTE, 0, 240)})
    for rule in (police["response_time"], registry["police.response_time"]):
        values = {
            "id": "1.1",
            "title": "Nhanh",
            "points": 100,
            "rule": rule,
            "with": {"target": Decimal("12.5")},
            "from": {"actual": "time"},
        }
        typed = m.Criterion("1.1", "Nhanh", 100, rule=rule, with_=values["with"], from_=values["from"])
        assert m.read(m.Criterion, values) == typed
        bloc = cr.load(with_criteria(covenant, typed), reports=[{"unit": "a", "time": 15}], registry=registry)
        assert cr.score(bloc)["a"].total == 80  # (25 - 15) / 12.5
    with pytest.raises(TypeError, match="is no rule"):
        m.Line(award=len)


def test_what_cannot_be_converted_is_named(covenant):
    bloc = cr.load(covenant)
    with pytest.raises(TypeError, match=r"model\.read"):
        cr.load(bloc.covenant)
    with pytest.raises(TypeError, match="gives the Covenant"):
        m.read(m.Criterion, bloc)
    for kind, source, code in (
        (m.Awards, bloc, "E101"),
        (m.Awards, "nowhere.yaml", "E101"),
        (m.Line, {"awards": 1}, "E203"),
    ):
        with pytest.raises(cr.SpecError, match=code):
            m.read(kind, source)


def test_a_total_stays_a_fraction(covenant):
    total = cr.score(cr.load(covenant, reports=[{"unit": "a", "rate": 1, "1.2": 0}]))["a"].total
    assert (f"{total:>6.2f}", f"{total}", repr(total)) == ("  0.60", "3/5", "Fraction(3, 5)")
    assert type(pickle.loads(pickle.dumps(total))) is Fraction


def test_ordinary_python_values_are_converted():
    assert_round_trips(m.Ranking(m.Method.DENSE, precision=1, ties="shared"))
    assert_round_trips(m.Slot(m.Unknown.ZERO, floors={"target": Decimal("70.5")}))
    assert_round_trips(m.Registration("x", "X", merged_from=["y"], shares={"y": 40}, former_names={"y": "Cũ"}))
    with pytest.raises(TypeError, match="is a float"):
        m.to_dict(m.Criterion(2.10, "Dự họp", 4, graded=1))
