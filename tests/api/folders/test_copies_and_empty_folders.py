"""The table of many folders says what it holds: copies, years, and what gave nothing."""

from shutil import copytree
from unicodedata import normalize

import pytest
from tests.support.percent_years import write_year

import covenant_rules as cr
from covenant_rules._load.folder_search import folders_under

FIRST = "unit,done\nan,80\nbinh,90\n"
CHANGED = "unit,done\nbinh,90\nan,95\n"
UNREPORTED = "unit,done\nan,\nbinh,\n"


def warned(root):
    return {
        scored.folder: problem.code
        for scored in cr.score_folders(root)
        for problem in scored.diagnostics
        if problem.code in ("W596", "W597", "W598", "E101")
    }


@pytest.mark.parametrize(
    ("place", "reports", "keys", "is_copy"),
    [
        ("a/1 - Copy", CHANGED, {}, True),
        ("a/1 - Copy", CHANGED, {"title": "Retitled"}, True),
        ("a/1/old", CHANGED, {}, True),
        ("a (2)/1", FIRST, {}, True),
        ("b/1", CHANGED, {}, False),  # another province signed the same model
        ("a/2", "unit,done\nchau,80\ndinh,90\n", {}, False),
        ("a/2", FIRST, {"edition": "2027"}, False),
        ("a/2", FIRST, {"themed": True}, False),
    ],
)
def test_a_second_copy_is_named_and_keeps_its_rows(tmp_path, place, reports, keys, is_copy):
    write_year(tmp_path / "a/1", FIRST)
    write_year(tmp_path / place, reports, **keys)

    assert warned(tmp_path) == ({place: "W596"} if is_copy else {})
    assert [len(scored.rows) for scored in cr.score_folders(tmp_path)] == [2, 2]


def test_signers_of_one_model_are_no_copies_before_they_report(tmp_path):
    write_year(tmp_path / "a/1", UNREPORTED)
    write_year(tmp_path / "b/1", UNREPORTED)

    assert warned(tmp_path) == {}


def test_a_copy_is_found_in_a_list_too(tmp_path):
    first = write_year(tmp_path / "a")
    second = copytree(first, tmp_path / "b")

    assert warned([second, first]) == {first.as_posix(): "W596"}


def test_a_row_tells_its_covenant(tmp_path):
    write_year(tmp_path / "a", title="Cụm Bắc", edition="2027")

    [scored] = cr.score_folders(tmp_path)

    assert {(row.edition, row.covenant_title) for row in scored.rows} == {("2027", "Cụm Bắc")}


def test_what_gave_nothing_is_named(tmp_path):
    write_year(tmp_path / "a/1")
    for folder in ("a/letters", "empty/inner", "packed", ".git", "ban-cu", "__MACOSX/1/reports"):
        (tmp_path / folder).mkdir(parents=True)
    for file in ("a/1.zip", "a/1/annex.zip", "a/2.ZIP", "a/._2.zip", "packed/1.7z", "z.rar"):
        (tmp_path / file).touch()

    assert warned(tmp_path) == {"a/2.ZIP": "W598", "empty": "W597", "packed/1.7z": "W598", "z.rar": "W598"}


def test_archives_alone_are_still_an_error(tmp_path):
    (tmp_path / "1.zip").touch()

    assert warned(tmp_path) == {".": "E101", "1.zip": "W598"}


def test_folders_come_in_the_order_of_a_vietnamese_list(tmp_path):
    names = ["An Giang", "Bắc Ninh", "Bến Tre", "Cần Thơ", "cum-2", "cum-10", "Duy Tiên", "Đà Nẵng"]
    names += ["Hà Nội", normalize("NFD", "Hà Tĩnh"), "Hải Phòng", "Hằng", "Hậu Giang", "Vĩnh Long"]
    for name in names:
        (tmp_path / name).mkdir()
        (tmp_path / name / "covenant.yaml").touch()

    assert [folder.name for folder in folders_under(tmp_path)] == names
