"""Nobody's work is overwritten, and writing works on shares and fails at once where it is forbidden."""

import errno
import os
import stat
from io import BytesIO
from pathlib import Path

import docx
import openpyxl
import pytest
from tests.support.formatted_tables import COVENANT, MILLIONS

import covenant_rules as cr
from covenant_rules._office.cli import run
from covenant_rules._office.docx.template_builder import default_template
from covenant_rules._office.docx.template_renderer import fill_template

pytestmark = pytest.mark.bulk


@pytest.fixture(autouse=True)
def bloc(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("bloc").mkdir()
    Path("bloc/covenant.yaml").write_text(COVENANT % MILLIONS, encoding="utf-8")
    Path("bloc/reports.csv").write_text("unit,m\na,80\nb,70\n", encoding="utf-8")
    return cr.load("bloc")


def edit(path):
    if path.suffix == ".docx":
        document = docx.Document(path)
        document.add_paragraph("Ý kiến của cụm trưởng")
    else:
        document = openpyxl.load_workbook(path)
        document.active["Z1"] = "Ý kiến của cụm trưởng"
    document.save(path)
    return path.read_bytes()


def kept():
    return {path.name: path.read_bytes() for path in Path().glob("**/ban-cu/*/*")}


def refuse(*_, **__):
    raise OSError(errno.EOPNOTSUPP, "Operation not supported")


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("score bloc --out a.docx", "a.docx"),
        ("score bloc --out a.xlsx", "a.xlsx"),
        ("explain bloc --unit a --out a.docx", "a.docx"),
        ("papers bloc --only bien-ban --replace --out out", "out/bien-ban.docx"),
    ],
)
def test_only_an_edited_file_is_moved_aside(command, name, capsys):
    assert run(command.split()) == 0
    Path("bloc/reports.csv").write_text("unit,m\na,60\nb,70\n", encoding="utf-8")
    assert run(command.split()) == 0
    assert kept() == {}
    written = Path(name).read_bytes()
    edited = edit(Path(name))

    assert run(command.split()) == 0

    assert kept() == {Path(name).name: edited}
    assert Path(name).read_bytes() == written
    assert "W635" in capsys.readouterr().err


@pytest.fixture
def halves():
    """A year of two periods and two stages, in the folder `bloc`."""
    periods = "periods: [{id: h1, title: H1}, {id: h2, title: H2}]\n"
    Path("bloc/covenant.yaml").write_text(COVENANT % MILLIONS + periods, encoding="utf-8")
    Path("bloc/reports.csv").write_text("unit,stage,m@h1,m@h2\na,self,80,60\na,final,70,50\n", encoding="utf-8")


@pytest.mark.usefixtures("halves")
@pytest.mark.parametrize(
    ("first", "second"), [("--period h1", "--period h2"), ("--period h1", ""), ("--stage self", "")]
)
@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("papers bloc --only bien-ban --replace --out out", "out/bien-ban.docx"),
        ("papers bloc --only xep-hang --replace --out out", "out/xep-hang.xlsx"),
        ("explain bloc --unit a --out a.docx", "a.docx"),
    ],
)
def test_an_unedited_paper_of_another_period_or_stage_is_moved_aside(command, name, first, second):
    assert run(f"{command} {first}".split()) == 0
    earlier = Path(name).read_bytes()

    assert run(f"{command} {second}".split()) == 0

    assert kept() == {Path(name).name: earlier}
    assert Path(name).read_bytes() != earlier


@pytest.mark.usefixtures("halves")
def test_the_covenant_to_sign_is_the_same_at_every_stage():
    command = "papers bloc --only giao-uoc --out out --stage"

    assert [run(f"{command} {stage}".split()) for stage in ("self", "final")] == [0, 0]


def test_a_paper_that_does_not_name_its_period_is_moved_aside():
    """Releases up to 0.26.0 wrote such papers."""
    earlier = default_template("bien-ban", "vi")
    Path("bien-ban.docx").write_bytes(earlier)

    assert run(["papers", "bloc", "--only", "bien-ban", "--replace", "--out", "."]) == 0

    assert kept() == {"bien-ban.docx": earlier}


@pytest.mark.parametrize("has_links", [True, False])
def test_write_form_keeps_what_it_replaces(bloc, caplog, monkeypatch, has_links):
    if not has_links:
        monkeypatch.setattr(os, "link", refuse)
    cr.write_form(bloc, "form.xlsx", unit="a", prefill="final")
    filled = Path("form.xlsx").read_bytes()

    cr.write_form(bloc, "form.xlsx", unit="a")
    cr.write_form(bloc, "form.xlsx", unit="b")

    assert kept() == {"form.xlsx": filled}
    assert "ban-cu" in caplog.text


@pytest.mark.parametrize("has_links", [True, False])
def test_a_failed_write_leaves_the_edited_file_in_its_place(bloc, monkeypatch, has_links):
    Path("form.xlsx").write_bytes(b"notes")
    monkeypatch.setattr(os, "fsync", refuse)
    if not has_links:
        monkeypatch.setattr(os, "link", refuse)

    with pytest.raises(cr.WriteError):
        cr.write_form(bloc, "form.xlsx")

    assert Path("form.xlsx").read_bytes() == b"notes"
    assert sorted(path.name for path in Path().iterdir()) == ["bloc", "form.xlsx"]


def test_batch_keeps_a_file_that_was_not_named(bloc):
    Path("sc.bad.csv").write_bytes(b"notes")

    done = cr.batch(bloc.covenant, "bloc/reports.csv", "sc.csv")

    assert kept() == {"sc.bad.csv": b"notes"}
    assert [warning.code for warning in done.warnings] == ["W635"]


COMMANDS = ["score bloc --out out.csv", "batch bloc --in bloc/reports.csv --out out.csv"]


@pytest.mark.skipif(os.name != "posix", reason="Windows has no modes")
@pytest.mark.parametrize("mode", [0o600, 0o666])
@pytest.mark.parametrize("command", COMMANDS)
def test_a_replaced_file_keeps_its_mode(command, mode):
    Path("out.csv").touch()
    Path("out.csv").chmod(mode)

    assert run(command.split()) == 0

    assert stat.S_IMODE(Path("out.csv").stat().st_mode) == mode


@pytest.mark.parametrize("command", COMMANDS)
def test_a_share_that_refuses_modes_takes_the_file(command, monkeypatch):
    Path("out.csv").touch()
    monkeypatch.setattr(os, "chmod", refuse)

    assert run(command.split()) == 0

    assert "88.89" in Path("out.csv").read_text("utf-8")


@pytest.mark.parametrize("command", COMMANDS)
def test_a_forbidden_folder_is_tried_once(command, monkeypatch, capsys):
    """On Windows `tempfile` tries again and again, so it must not be what makes the file."""
    attempts = []

    def deny(path, *_, **__):
        attempts.append(path)
        raise PermissionError(errno.EACCES, "Access is denied")

    with monkeypatch.context() as patch:
        patch.setattr("tempfile._get_candidate_names", pytest.fail)
        patch.setattr("sys.dont_write_bytecode", True)  # a first import would try to make `__pycache__`
        patch.setattr(os, "open", deny)
        patch.setattr(os, "mkdir", deny)
        assert run(command.split()) == 1

    assert len(attempts) == 1
    assert "E560" in capsys.readouterr().err


def test_a_cell_that_a_field_empties_still_ends_in_a_paragraph():
    document = docx.Document()
    document.sections[0].header.add_table(1, 1, 1_000_000)
    for table in (document.add_table(1, 1), document.sections[0].header.tables[0]):
        cell = table.cell(0, 0)
        cell.text = "{%p if interim %}"
        cell.add_paragraph("Tạm tính")
        cell.add_paragraph("{%p endif %}")
    stream = BytesIO()
    document.save(stream)

    filled = docx.Document(BytesIO(fill_template(stream.getvalue(), "a.docx", {"interim": False})))

    for table in (filled.tables[0], filled.sections[0].header.tables[0]):
        assert [paragraph.text for paragraph in table.cell(0, 0).paragraphs] == [""]


def test_paragraphs_of_the_text_stand_six_points_apart():
    """Decree 30/2020, Appendix I, II.6.e."""
    styles = docx.Document(BytesIO(default_template("bao-cao", "vi"))).styles

    assert min(styles[name].paragraph_format.space_before.pt for name in ("Text", "Item", "Last", "Kept")) >= 6
