"""`covenant-rules score` on a folder of folders."""

import errno
import json
import os
from codecs import BOM_UTF8
from pathlib import Path
from shutil import copytree

import pytest
from openpyxl import load_workbook
from tests.support.diagnostic_cases import CASES
from tests.support.percent_years import write_year

import covenant_rules as cr
from covenant_rules._compiler.covenant import lints
from covenant_rules._office.cli import run, workers

TABLE = """\
folder,bloc,unit,title,stage,status,total,low,high,rank,class,awards,undecided_classes,undecided_awards,themed,edition,covenant_title
a/1,,'=1+1,'=1+1,appraised,final,75.00,75.00,75.00,1,,flag,,,false,2026,Year
a/2,,an,an,final,final,90.00,90.00,90.00,1,,,,flag,true,2026,Year
a/2,,binh,binh,final,final,90.00,90.00,90.00,1,,,,flag,true,2026,Year
b,,an,an,half_year,final,45.00,45.00,45.00,,,,,flag,false,2026,Year
b,,binh,binh,half_year,pending,,0.00,100.00,,,,,flag,false,2026,Year
"""


@pytest.fixture(autouse=True)
def nation(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("covenant_rules._office.cli.score_folders.usable_cores", lambda: 1)
    root = Path("2026")
    write_year(root / "a/1", "unit,stage,done\n=1+1,self,95\n=1+1,appraised,75\n")
    write_year(root / "a/2", "unit,done\nan,90\nbinh,90\n", themed=True)
    write_year(root / "b", "unit,stage,done\nan,half_year,45\nbinh,half_year,\n")
    return root


def score(*options):
    return run(["score", "2026", "--lang", "en", *options])


def test_the_table_as_csv(capsys):
    assert score("--out", "out.csv", "--bom") == 0
    assert score("--format", "csv") == 0

    assert capsys.readouterr().out == TABLE
    assert Path("out.csv").read_bytes() == BOM_UTF8 + TABLE.encode()


@pytest.mark.slow
def test_the_advice_that_the_command_skips_never_affects_results(tmp_path, monkeypatch):
    """Each warning has a case among the faulty inputs, so these show what `check_covenant` can say."""
    advice = [cr.Diagnostic("W273")]  # the only one whose case stands elsewhere
    check_covenant = lints.check_covenant

    def noting(covenant, registry, problems):
        before = len(problems.diagnostics)
        check_covenant(covenant, registry, problems)
        advice.extend(problems.diagnostics[before:])

    monkeypatch.setattr(lints, "check_covenant", noting)
    for name, case in CASES.items():
        if name.startswith("W"):
            cr.check(case.write(tmp_path))

    assert {"W304", "W315"} <= {warning.code for warning in advice}
    assert [warning for warning in advice if warning.affects_results] == []


def test_only_programs_get_advice(nation, monkeypatch):
    monkeypatch.setattr(lints, "check_covenant", lambda _covenant, _registry, problems: problems.add("W315", ()))
    write_year(nation / "c", title="Not yet compiled")
    seen = []
    monkeypatch.setattr(
        "covenant_rules._office.cli.score_folders.warn_of_copies", lambda folders: seen.extend(folders) or seen
    )

    assert score("--format", "csv") == 0

    assert seen[-1].diagnostics == ()
    assert [warning.code for warning in next(cr.score_folders([nation / "c"])).diagnostics] == ["W315"]


def test_json_names_the_faulty_folders(nation):
    write_year(nation / "a/0", "unit,done\nan,900\n")

    assert score("--out", "out.json") == 1

    document = json.loads(Path("out.json").read_bytes())
    assert [row["total"] for row in document["rows"]] == ["75.00", "90.00", "90.00", "45.00", None]
    assert [(faulty["folder"], faulty["errors"][0]["code"]) for faulty in document["faulty"]] == [("a/0", "E156")]


def test_the_workbook_has_numbers_titles_and_notes(nation):
    write_year(nation / "c", "unit,done\nan,900\n")

    assert score("--out", "out.xlsx") == 1

    results, notes = load_workbook("out.xlsx")
    first = {header.value: cell for header, cell in zip(results[1], results[2], strict=True)}
    assert [first[name].value for name in ("Unit", "Total", "Rank", "Awards")] == ["=1+1", 75, 1, "Cờ"]
    assert first["Unit"].data_type == "s"
    assert any(folder == "b" and "provisional" in note for folder, note in notes.values)
    assert notes.row_dimensions[notes.max_row].height > 50  # an error has several lines
    assert any(folder == "c" and "E156" in note for folder, note in notes.values)


def test_the_screen_has_the_leaders_and_the_counts(capsys):
    assert score() == 0

    screen = capsys.readouterr()
    assert screen.out.splitlines() == [
        "a/1 (appraised): =1+1, 75.00",
        "a/2 (final, themed movement): an, 90.00; binh, 90.00",
        "b (half-year): no unit has the first place yet",
    ]
    assert "Folders scored: 3. Units: 5.\nStill waiting for figures: 1 (b).\n" in screen.err


def test_a_named_stage_is_never_replaced_by_another(capsys):
    assert score("--stage", "self", "--format", "json") == 1

    assert [row["total"] for row in json.loads(capsys.readouterr().out)["rows"]] == ["95.00"]


def test_a_bloc_with_folders_inside_is_still_scored_alone(nation, capsys):
    command = ["score", "2026/a/2", "--format", "csv"]
    run(command)
    before = capsys.readouterr().out
    write_year(nation / "a/2/inner")

    assert run(command) == 0
    assert capsys.readouterr().out == before


@pytest.mark.parametrize(
    "options", ["--period q1", "--reports r.csv", "--registrations r.yaml", "--format json --out out.csv"]
)
def test_an_option_of_one_bloc_is_refused(options, capsys):
    assert score(*options.split()) == 2
    assert f"[E595]: `{options.split()[0]}" in capsys.readouterr().err


def test_no_jobs_are_refused():
    assert score("--jobs", "0") == 2


@pytest.mark.parametrize(
    ("name", "options", "code"),
    [("out.docx", [], "E561"), ("out.xlsx", [], "E592"), ("out.csv", ["--stage", "finale"], "E594")],
)
def test_a_refusal_keeps_the_earlier_table(name, options, code, monkeypatch, capsys):
    monkeypatch.setattr("covenant_rules._office.xlsx.folders.MAX_ROWS", 4)
    Path(name).write_bytes(b"earlier")

    assert score("--out", name, *options) == 1
    assert code in capsys.readouterr().err
    assert Path(name).read_bytes() == b"earlier"


@pytest.mark.skipif(os.name != "posix", reason="symbolic links")
def test_no_folder_is_lost_in_silence(nation, monkeypatch, capsys):
    def scandir(path, original=os.scandir):
        if str(path).endswith("locked"):
            raise PermissionError(errno.EACCES, "", path)
        return original(path)

    for name in ("locked", "unsigned", "a/1/ban-cu"):
        write_year(nation / name)
    (nation / "unsigned/covenant.yaml").unlink()
    (nation / "link").symlink_to(nation.absolute())
    (nation / "letters").mkdir()
    monkeypatch.setattr(os, "scandir", scandir)

    assert score("--format", "csv") == 1

    screen = capsys.readouterr()
    assert screen.out == TABLE
    assert "Faulty, not scored: 2 (locked; unsigned)." in screen.err
    assert "waiting for figures: 1 (b)." in screen.err
    assert all(code in screen.err for code in ("E590", "W591", "E101"))


def test_a_copy_and_what_gave_nothing_are_named_on_the_screen_and_in_the_notes(nation, capsys):
    copytree(nation / "a/1", nation / "a/1 - Copy")
    (nation / "a/3.zip").touch()
    (nation / "c").mkdir()

    assert score("--out", "out.xlsx") == 0

    assert "With warnings: 3 (a/1 - Copy; a/3.zip; c)." in capsys.readouterr().err
    results, notes = load_workbook("out.xlsx")
    assert [row[0] for row in results.values][1:3] == ["a/1", "a/1 - Copy"]
    for place, code in {"a/1 - Copy": "W596", "a/3.zip": "W598", "c": "W597"}.items():
        assert any(folder == place and code in note for folder, note in notes.values)


@pytest.mark.skipif(os.name != "posix", reason="symbolic links")
def test_a_folder_of_links_alone_fails(nation, capsys):
    Path("links").mkdir()
    Path("links/a").symlink_to(nation.absolute())

    assert run(["score", "links"]) == run(["check", "links"]) == 1
    assert capsys.readouterr().err.count("W591") == 2


@pytest.mark.parametrize("name", ["covenant (1).yaml", "Covenant.xlsx.xlsx", "covenant.yml"])
@pytest.mark.parametrize("command", ["check", "score"])
def test_check_and_score_find_the_same_faults(nation, command, name, capsys):
    (nation / "b/covenant.yaml").rename(nation / "b" / name)
    (nation / "a/3.rar").touch()
    (nation / "c").mkdir()

    assert run([command, "2026", "--lang", "en"]) == 1

    screen = capsys.readouterr()
    told = screen.out + screen.err
    assert all(text in told for text in ("E101", f"`{name}` is not read", "W597", "W598"))


@pytest.mark.parametrize(("quota", "cores"), [("max 100000", 8), ("250000 100000", 3)])
def test_a_container_limits_the_cores(quota, cores, monkeypatch):
    Path("cpu.max").write_text(quota, encoding="ascii")
    monkeypatch.setattr(workers, "CPU_QUOTA", Path("cpu.max"))
    monkeypatch.setattr(os, "sched_getaffinity", lambda _: range(8), raising=False)

    assert workers.usable_cores() == cores
