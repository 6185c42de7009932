"""The rules and facts of months or quarters in the workbook, and in the commands."""

import json

import openpyxl
import pytest
from tests.support.quarters import LATE, QUARTERS, REPRIMANDED, awards, classes, covenant, decided, ladder, rows

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

UNITS = [m.Registration(unit, f"Bà {unit.title()}") for unit in ("lan", "minh")]
QUOTA = m.Quota("points", percent=50, of="class top, good", counted="before", rounding="down", within="group")
RULES = awards(
    m.PeriodRules(ladder(), of=["q1"], vetoes=[LATE], vetoed="none"),
    m.PeriodRules(ladder(QUOTA), of=QUARTERS[1:], vetoes=[LATE, REPRIMANDED], vetoed="failed"),
    classes=ladder(top=[m.InPeriods("failed", running="< 2"), m.InPeriods("top", count=">= 1", among=["q1", "q2"])]),
    facts=m.Facts(
        violations=[m.Violation("lan", "reprimand", period="q2"), m.Violation("lan", "reprimand", period="q4")],
        decided=[decided("minh", "done", "q1"), decided("minh", "good")],
        groups={"staff": ["lan", "minh"], "staff@q3..q4": ["minh", "lan"], "heads@q4": []},
    ),
)
REPORTS = rows(lan=[96] * 4, minh=[93] * 4)


def written(tmp_path, policy, language="vi"):
    """Write the year as YAML, and return the path of the workbook that `sheet` makes of it."""
    folder = tmp_path / "yaml"
    folder.mkdir()
    parts = {"covenant": covenant(), "registrations": m.Registrations("covenant", UNITS), "awards": policy}
    for name, part in parts.items():
        (folder / f"{name}.yaml").write_text(m.to_yaml(part), encoding="utf-8")
    lines = ["unit,period,work,late", *(",".join(map(str, row.values())) for row in REPORTS)]
    (folder / "reports.csv").write_text("\n".join(lines), encoding="utf-8")
    out = tmp_path / "covenant.xlsx"
    assert run(["sheet", str(folder), "--out", str(out), "--lang", language]) == 0
    return out


def texts(path):
    return [str(cell) for sheet in openpyxl.load_workbook(path) for row in sheet.values for cell in row if cell]


def retype(path, **changes):
    """Replace the cells that hold just the first text of each change by the second."""
    book = openpyxl.load_workbook(path)
    for old, new in changes.values():
        cells = [cell for sheet in book for row in sheet.iter_rows() for cell in row if cell.value == old]
        assert cells
        for cell in cells:
            cell.value = new
    book.save(path)


@pytest.mark.parametrize("language", ["vi", "en"])
def test_rules_and_facts_come_back_as_they_were(tmp_path, language):
    assert m.read(m.Awards, cr.load(written(tmp_path, RULES, language), reports=REPORTS)) == RULES


def test_the_rows_are_in_words(tmp_path):
    cells = "\n".join(texts(written(tmp_path, RULES, "en")))

    assert "q2, q3, q4" in cells
    assert "lan@q2: reprimand\nlan@q4: reprimand" in cells
    assert "periods in a row" in cells
    assert "years running" not in cells


@pytest.mark.parametrize("third", ["Quý III", "Quý 3", "Q3/2026"])
def test_periods_may_be_typed_as_in_a_report(tmp_path, third):
    rules = m.PeriodRules(ladder(), vetoes=[REPRIMANDED], vetoed="failed")
    path = written(tmp_path, awards(rules, facts=m.Facts(violations=[m.Violation("lan", "reprimand", period="q2")])))

    retype(path, rules=("mỗi kỳ", f"Quý II; {third}"), fact=("lan@q2: reprimand", f"Bà Lan @ {third}: reprimand"))

    bloc = cr.load(path, reports=REPORTS)
    assert [classes(bloc, quarter).get("lan") for quarter in QUARTERS] == [None, "top", "failed", None]


def test_an_unknown_period_is_reported_at_its_cell(tmp_path):
    path = written(tmp_path, awards())
    retype(path, rules=("mỗi kỳ", "Quý V"))

    (error,) = (problem for problem in cr.check(path) if problem.code.startswith("E"))

    assert (error.code, error.span.line, error.span.column) == ("E640", 3, 2)
    assert "“mỗi kỳ”" in error.help("vi")


def test_the_commands_decide_explain_and_sign_a_quarter(tmp_path, capsys):
    written(tmp_path, RULES)
    folder, chain = tmp_path / "yaml", tmp_path / "records"
    chain.mkdir()

    def command(*words):
        capsys.readouterr()
        return run([*map(str, words), "--lang", "en"]), "".join(capsys.readouterr())

    _, decision = command("awards", folder, "--period", "q2", "--format", "json")
    assert json.JSONDecoder().raw_decode(decision)[0]["classes"]["lan"] == "failed"
    assert "Quarter 1: 96" in command("explain", folder, "lan", "--period", "q1")[1]
    assert "E865" in command("awards", folder, "--period", "h1")[1]
    assert command("record", folder, "--period", "q1", "--chain", chain)[0] == 0
    reports = folder / "reports.csv"
    reports.write_text(reports.read_text("utf-8").replace("lan,q1,96", "lan,q1,80"), "utf-8")
    assert "E740" in command("record", folder, "--chain", chain)[1]
    assert command("record", folder, "--period", "q1", "--chain", chain)[0] == 0
    assert command("record", folder, "--chain", chain)[0] == 0
    assert command("verify", chain)[0] == 0
    assert len(list(chain.iterdir())) == 3


def with_cell(path, key, text):
    """Return the year of the workbook, after *text* was typed beside *key* on General."""
    book = openpyxl.load_workbook(path)
    (row,) = [row for row in book["Quy định chung"] if row[2].value == key]
    row[1].value = text
    book.save(path)
    return cr.load(path)


@pytest.mark.parametrize(
    "text",
    [
        "[{id: t1, title: Tháng 1}, {id: t2, title: Tháng 2}]",
        "- {id: t1, title: Tháng 1}\n- {id: t2, title: Tháng 2}",
        "- id: t1\n  title: Tháng 1\n- id: t2\n  title: Tháng 2",
    ],
)
def test_the_periods_may_be_typed_as_any_list_of_yaml(tmp_path, text):
    bloc = with_cell(written(tmp_path, awards(classes=ladder())), "periods", text)

    assert [(period.id, period.title.vi) for period in bloc.covenant.periods] == [("t1", "Tháng 1"), ("t2", "Tháng 2")]


@pytest.mark.parametrize("text", ["Tháng 1\nTháng 2", "Tháng 1: 1", "- Tháng 1\n- Tháng 2"])
def test_the_help_for_periods_that_are_no_list_has_an_example_that_works(tmp_path, text):
    path = written(tmp_path, awards(classes=ladder()))
    with pytest.raises(cr.CovenantError, match="E201") as refusal:
        with_cell(path, "periods", text)
    example = refusal.value.diagnostics[0].help("en").split("`")[-2]

    assert with_cell(path, "periods", example).covenant.period_ids == ("t1", "t2")


REPRIMAND = "{unit: lan, kind: reprimand, period: q1}"


@pytest.mark.parametrize(
    ("key", "on_lines", "in_brackets"),
    [
        ("ranking.tie_breakers", "- bonus\n- penalty", "[bonus, penalty]"),
        ("awards.facts.violations", f"- {REPRIMAND}", f"[{REPRIMAND}]"),
        ("awards.facts.violations", "- unit: lan\n  kind: reprimand\n  period: q1", f"[{REPRIMAND}]"),
        ("awards.facts.groups", "staff:\n- lan\n- minh", "{staff: [lan, minh]}"),
    ],
)
def test_any_list_in_a_cell_may_stand_on_several_lines(tmp_path, key, on_lines, in_brackets):
    path = written(tmp_path, RULES)
    one, other = (with_cell(path, key, text) for text in (on_lines, in_brackets))

    assert (one.covenant.ranking, one.awards.year) == (other.covenant.ranking, other.awards.year)
