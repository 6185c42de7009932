"""How a source stands is said plainly, and what is installed can be found by a word."""

import pickle
from datetime import date

import pytest
from tests.support.one_criterion import covenant_of

import covenant_rules as cr
from covenant_rules._office.cli import run
from covenant_rules.plugin import Citation

EVERY_READY = [ready for sector in cr.Registry.discover().sectors.values() for ready in sector.ready.values()]


def listing(capsys, *words, language="en"):
    assert run(["rules", *words, "--lang", language]) == 0
    return capsys.readouterr().out


@pytest.mark.parametrize(("year", "codes"), [(2024, []), (2025, ["W380"]), (2026, ["W380"])])
def test_a_year_after_the_copy_is_told_of_the_later_text(year, codes):
    found = cr.check(covenant_of({"use": "police.safe_office"}, year=year))

    assert [one.code for one in found if one.code != "W306"] == codes


def test_a_later_text_counts_from_its_first_day():
    later = Citation("Thông tư 2", read="press", since=date(2026, 10, 1))
    source = Citation("Thông tư 1", read="text", copied=date(2025, 2, 28), successor=later)

    assert [source.is_succeeded_on(date(2026, month, 1)) for month in (9, 10)] == [False, True]
    assert pickle.loads(pickle.dumps(source)) == source


def test_a_text_holds_to_its_last_day_whatever_followed_it():
    later = Citation("Thông tư 2", read="press")

    assert not Citation("Thông tư 1", read="text", until=date(2023, 12, 31), successor=later).is_succeeded_on(
        date(2023, 12, 31)
    )


def test_every_legal_text_says_whom_it_binds():
    assert [ready.id for ready in EVERY_READY if ready.source.read != "press" and not ready.source.binds] == []


def test_every_criterion_says_whose_the_points_are():
    for ready in cr.Registry.discover().ready_criteria:
        text = " ".join(note.en for note in ready.notes)
        assert ("points are the covenant's" in text) == (ready.points is None), ready.id


def test_the_list_keeps_everything_and_puts_last_what_has_ended(capsys):
    current, _, dated = listing(capsys).partition("What has ended")

    assert [ready.id for ready in EVERY_READY if f"{ready.id}  " not in current + dated] == []
    assert "use: police.clearance  " in current
    assert "applies until" not in "".join(line for line in current.splitlines() if line.startswith("use:"))
    for name in ("police.fighters", "districts.jobs", "communes.legal_access"):
        (line,) = (line for line in dated.splitlines() if f"{name}  " in line)
        assert "applies until" in line or "later text" in line


@pytest.mark.parametrize("words", [["truy nã"], ["TRUY", "na"], ["wanted"], ["truy nã"]])
def test_words_lead_to_the_criterion_with_its_form(capsys, words):
    text = listing(capsys, *words)

    assert text.startswith("use: police.wanted ")
    assert "30 % or more: 10 points" in text
    assert "police.wanted_caught  Wanted persons caught or persuaded (cases)" in text


@pytest.mark.parametrize(("words", "name"), [("toa an", "courts.civil_settlement"), ("124/2021", "police.safe_office")])
def test_a_body_or_a_text_leads_to_its_criteria(capsys, words, name):
    assert f"use: {name}  " in listing(capsys, words, language="vi")


def test_a_word_in_no_title_is_an_error(capsys):
    assert run(["rules", "bóng rổ", "--lang", "en"]) == 1
    assert "E384" in capsys.readouterr().err
