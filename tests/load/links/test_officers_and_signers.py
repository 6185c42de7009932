"""The papers name the officers whom the year before elected, and no former signer signs for them."""

import io

import docx
import openpyxl
import pytest
import yaml

import covenant_rules as cr
from covenant_rules._common.language import Text
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._engine.awards.officers import officers, without_term
from covenant_rules._load.next_office import without_signers
from covenant_rules._load.office import read_office
from covenant_rules._office.cli import run

from .years import parts

CULTURE = "Sở Văn hóa, Thể thao và Du lịch"
UNITS = {"a": "Sở Y tế", "b": CULTURE, "c": "Sở Văn hóa", "d": "Thanh tra"}
OFFICE = "# Ours\nplace: Tân An\nsigner:\n  title: Giám đốc\n  name: Người ký cũ  # since May\nsecretary: {name: Thư ký cũ}\n"


def held(unit, office, year=2024):
    return {"unit": unit, "award": office, "year": year}


def write_year(folder, elected=None, facts=None, **covenant_keys):
    """Write 2025, which elects a head and a deputy; *elected* has the winner of each vote that was counted."""
    ballots = {f"vote-{office}": {"present": 4, "votes": {unit: 4}} for office, unit in (elected or {}).items()}
    values = parts(dict.fromkeys(UNITS, 50), facts={"ballots": ballots, **(facts or {})}, **covenant_keys)
    values["registrations"]["units"] = [{"unit": unit, "title": title} for unit, title in UNITS.items()]
    vote = {
        "members": 4,
        "denominator": "members",
        "passes": "> 50 %",
        "manner": "open",
        "written": False,
        "quorum": {"share": "none"},
    }
    titles = {"head": "Khối trưởng năm 2026", "deputy": "Khối phó năm sau"}
    values["awards"]["ballots"] = [
        {"id": f"vote-{office}", "title": f"Bầu {title}", **vote} for office, title in titles.items()
    ]
    values["awards"]["elections"] = [
        {"id": office, "title": title, "ballot": f"vote-{office}", "seats": 1, "ties": "undecided"}
        for office, title in titles.items()
    ]
    folder.mkdir()
    for name, key in {"covenant": "path", "registrations": "registrations", "awards": "awards"}.items():
        (folder / f"{name}.yaml").write_text(to_yaml_text(values[key]), encoding="utf-8")
    (folder / "office.yaml").write_text(OFFICE, encoding="utf-8")
    return with_reports(folder)


def with_reports(folder):
    (folder / "reports.csv").write_text("unit,x\na,90\nb,80\nc,70\nd,60\n")
    return folder


def next_year(old):
    new = old.parent / "next"
    assert run(["next-year", str(old), "--out", str(new), "--lang", "en"]) == 0
    return with_reports(new)


def paragraphs(folder, name, language="vi"):
    paper = cr.papers(cr.score(cr.load(folder)), office=folder, language=language, warnings=[])[f"{name}.docx"]
    return [paragraph.text for paragraph in docx.Document(io.BytesIO(paper)).paragraphs]


def as_workbook(folder):
    file = folder.parent / "excel" / "covenant.xlsx"
    file.parent.mkdir()
    assert run(["sheet", str(folder), "--out", str(file), "--lang", "vi"]) == 0
    return file


def cell_of(book, key):
    return next(row[1] for sheet in book for row in sheet.iter_rows(max_col=3) if row[2].value == key)


def typed(file, section, text):
    """Type *text* into the row of General for a section of the facts, which is added if there is none."""
    book = openpyxl.load_workbook(file)
    key = f"awards.facts.{section}"
    general = cell_of(book, "awards.compare").parent
    if key not in [row[2].value for row in general.iter_rows()]:
        general.append(["", "", key])
    cell_of(book, key).value = text
    book.save(file)
    return file


@pytest.mark.parametrize(
    ("title", "bare"),
    [
        ("Khối trưởng năm 2027", "Khối trưởng"),
        ("Trưởng khối năm sau", "Trưởng khối"),
        ("Cụm phó năm học 2026-2027", "Cụm phó"),
        ("Khối trưởng (nhiệm kỳ 2027)", "Khối trưởng"),
        ("Head of the bloc in 2018", "Head of the bloc"),
        ("Trưởng cụm số 2", "Trưởng cụm số 2"),
    ],
)
def test_an_office_is_named_without_its_term(title, bare):
    assert without_term(Text.same(title)).vi == bare


@pytest.mark.slow
@pytest.mark.parametrize("language", ["vi", "en"])
def test_next_years_papers_name_the_elected(tmp_path, language):
    old = write_year(tmp_path / "old", {"head": "b", "deputy": "d"}, {"earlier": [held("a", "head")]})
    new = next_year(old)
    for name in ("giao-uoc", "bao-cao-tong-ket", "bien-ban"):
        assert f"Khối trưởng: {CULTURE}. Khối phó: Thanh tra." in paragraphs(new, name, language)
    assert "Khối trưởng: Sở Y tế." in paragraphs(old, "bien-ban", language)


def test_a_stated_officer_replaces_the_linked_one_and_an_open_election_names_nobody(tmp_path):
    new = next_year(write_year(tmp_path / "old", {"head": "b"}, {"earlier": [held("a", "deputy")]}))
    assert officers(cr.load(new)) == {"head": {"b"}, "deputy": set()}
    awards = yaml.safe_load((new / "awards.yaml").read_text("utf-8"))
    awards["facts"]["earlier"] = [held("c", "head", 2025)]
    (new / "awards.yaml").write_text(to_yaml_text(awards), encoding="utf-8")
    assert officers(cr.load(new)) == {"head": {"c"}, "deputy": set()}


@pytest.mark.parametrize(
    ("elected", "present", "is_copied"),
    [
        ({}, {"head": "a"}, True),
        ({"head": "a", "deputy": "b"}, {"head": "a", "deputy": "b"}, True),
        ({"head": "a"}, {"head": "a", "deputy": "b"}, True),
        ({"head": "b", "deputy": "a"}, {"head": "a", "deputy": "b"}, False),
        ({"head": "a", "deputy": "c"}, {"head": "a", "deputy": "b"}, False),
        ({"head": "a"}, {}, False),
    ],
)
def test_the_signers_stay_only_with_the_same_officers(tmp_path, capsys, elected, present, is_copied):
    earlier = [held(unit, office) for office, unit in present.items()]
    new = next_year(write_year(tmp_path / "old", elected, {"earlier": earlier}))
    emptied = OFFICE.replace("Người ký cũ", '""').replace("Thư ký cũ", '""')
    assert (new / "office.yaml").read_text("utf-8") == (OFFICE if is_copied else emptied)
    assert ("emptied" in capsys.readouterr().out) != is_copied
    assert (read_office(new).signer.name is not None) == is_copied


@pytest.mark.parametrize(
    "name", [" An", " 'An'", " {vi: An, en: An}", "\n    vi: An\n    en: An", " >\n    An\n    Bình", ""]
)
@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_a_name_is_emptied_however_it_is_written(tmp_path, name, line_end):
    text = f"\ufeffname: Khối 1\nsigner:\n  name:{name}\n  title: Trưởng\nplace: Huế\n".replace("\n", line_end)
    (tmp_path / "office.yaml").write_bytes(without_signers(text.encode()))
    assert read_office(tmp_path) == read_office({"name": "Khối 1", "signer": {"title": "Trưởng"}, "place": "Huế"})


@pytest.mark.parametrize(
    ("text", "emptied"),
    [
        ("signer:\n  name: An\t# since May\n", 'signer:\n  name: ""\t# since May\n'),
        ("place: Huế\t\nsigner:\n  name:\tAn\n", 'place: Huế\t\nsigner:\n  name:\t""\n'),
        (
            "signer:\n  name:\n    vi: An\n    en: An\n# seat\nplace: Huế\n",
            'signer:\n  name:\n    ""\n# seat\nplace: Huế\n',
        ),
    ],
)
def test_tabs_and_comments_stay_beside_an_emptied_name(text, emptied):
    assert without_signers(text.encode()).decode() == emptied


@pytest.mark.parametrize(
    ("text", "emptied"),
    [
        ("name: &x An\nsigner:\n  name:\n    vi: *x\n", 'name: &x An\nsigner:\n  name:\n    ""\n'),
        ("signer:\n  name: &x\n    vi: *x\n", 'signer:\n  name: ""\n'),
    ],
)
def test_a_name_that_ends_in_an_alias_is_emptied(text, emptied):
    assert without_signers(text.encode()).decode() == emptied


def test_a_broken_office_file_is_copied():
    assert without_signers(b"signer: {name: [") == b"signer: {name: ["


@pytest.fixture(scope="module")
def blank_workbook(tmp_path_factory):
    return as_workbook(write_year(tmp_path_factory.mktemp("officers") / "year")).read_bytes()


@pytest.fixture
def workbook(blank_workbook, tmp_path):
    file = tmp_path / "covenant.xlsx"
    file.write_bytes(blank_workbook)
    return file


@pytest.mark.parametrize(
    "text",
    [
        f"{CULTURE}: Khối trưởng\nThanh tra: khối phó",
        "b: Khối trưởng năm 2025; 2024\nd: deputy; 2024\nSở Y tế: Khối trưởng năm 2026; 2023",
        "[{unit: b, award: head, year: 2024}, {unit: d, award: deputy, year: 2024}]",
    ],
)
def test_a_first_year_states_its_officers_in_the_workbook(workbook, text):
    assert officers(cr.load(typed(workbook, "earlier", text))) == {"head": {"b"}, "deputy": {"d"}}


def test_the_row_is_offered_and_holds_plain_lines(tmp_path, workbook):
    assert not cell_of(openpyxl.load_workbook(workbook), "awards.facts.earlier").value
    folder = write_year(tmp_path / "year", facts={"earlier": [held("a", "head"), held("a", "flag", 2023)]})
    file = as_workbook(folder)
    assert cell_of(openpyxl.load_workbook(file), "awards.facts.earlier").value == "a: head; 2024\na: flag; 2023"
    assert cr.load(file).awards.year.earlier == cr.load(folder).awards.year.earlier


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("Sở Y tế", "E698"),
        ("Sở Y tế: [x]", "E698"),
        ("Sở Y tế: Chủ tịch", "E698"),
        ("Khối trưởng: Sở Y tế", "E698"),
        ("Sở Y tế: Khối trưởng; Thanh tra: Khối phó", "E698"),
        ("Sở Y tế: Khối trưởng; 2025", "E888"),
        ("Sở Y học: Khối trưởng", "E870"),
    ],
)
def test_a_wrong_line_is_named(workbook, text, code):
    assert code in [problem.code for problem in cr.check(typed(workbook, "earlier", text))]


@pytest.mark.parametrize(
    ("text", "units"),
    [
        (f"{CULTURE}, Sở Y tế", ("b", "a")),
        (f"Sở Văn hóa, {CULTURE}; d", ("c", "b", "d")),
        (f"[Thanh tra, {CULTURE}]", ("d", "b")),
        ("Sở Văn hóa, Thanh tra", ("c", "d")),
    ],
)
def test_a_name_with_a_comma_stays_whole_in_a_list(workbook, text, units):
    assert tuple(cr.load(typed(workbook, "groups", f"north: {text}")).awards.year.groups["north"]) == units


@pytest.mark.parametrize(("text", "formers"), [('["Sở A, B", Sở C]', ["so-a-b", "so-c"]), ("[x, [y]]", None)])
def test_brackets_among_the_units_that_were_merged(workbook, text, formers):
    book = openpyxl.load_workbook(workbook)
    units = book["Đơn vị"]
    units.cell(3, [cell.value for cell in units[1]].index("merged_from") + 1).value = text
    book.save(workbook)
    if formers is None:
        assert "E201" in [problem.code for problem in cr.check(workbook)]
    else:
        assert list(cr.load(workbook).registrations[0].merged_from) == formers


def test_a_name_with_a_comma_registers(tmp_path):
    folder = write_year(tmp_path / "year", facts={"registered": {"flag": ["Sở Y tế", *CULTURE.split(", ")]}})
    assert cr.definition(cr.load(folder))["awards"]["facts"]["registered"] == {"flag": ["a", "b"]}


@pytest.mark.slow
@pytest.mark.parametrize("section", ["violations", "decided", "withdrawn", "earlier", "groups", "proposed", "staff"])
@pytest.mark.parametrize("text", ["Sở Y tế: [x, y]", "Sở Y tế: {x: y}", "Sở Y tế: [[x]]", "{a: null}", "[x, [y]]"])
def test_brackets_in_a_cell_of_facts_get_an_ordinary_error(workbook, section, text):
    codes = [problem.code for problem in cr.check(typed(workbook, section, text))]
    assert "E599" not in codes
    assert section != "violations" or any(code.startswith("E") for code in codes)


def test_a_covenant_without_dates_takes_its_officers_from_the_last_known_election(tmp_path):
    folder = write_year(tmp_path / "year", facts={"earlier": [held("a", "head", 2023), held("b", "head", 2024)]})
    covenant = yaml.safe_load((folder / "covenant.yaml").read_text("utf-8"))
    del covenant["year"]

    bloc = cr.load(covenant, registrations=folder / "registrations.yaml", awards=folder / "awards.yaml")

    assert officers(bloc) == {"head": {"b"}, "deputy": set()}
