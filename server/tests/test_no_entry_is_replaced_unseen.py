"""A field's stored value is replaced only by somebody who typed in it, on a page that had shown that value."""

import re
from datetime import timedelta
from itertools import count
from random import Random

import pytest
from django.utils.timezone import localtime

from covenant_rules_server.models import Figure

from .people import account, upload
from .sample_years import open_sample

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]

FORMS = {"units/a": ("a", "rate", "rate"), "cross-scores": ("b", "mark-a", "b/mark-a")}  # unit, key and field
TYPO = "mười rưỡi"


def two_clerks():
    sample = open_sample("bloc")
    colleague = account("dong-nghiep", (sample.year, "unit", "a")).at(sample.rounds[""])
    return sample.people["a"], colleague, sample.people["appraiser"]


def stored(path):
    unit, key, _field = FORMS[path]
    figure = Figure.objects.filter(unit=unit, measure=key, stage="self").last()
    return {"value": figure.value, "note": figure.note} if figure else {"value": "", "note": ""}


def problem_on(page, field):
    return " ".join(page.main.xpath(f".//*[@data-problem='{field}']/text()"))


def overtaken(path):
    """Return a clerk, and the page on which she saw 7 before a colleague saved 28."""
    clerk, colleague, _appraiser = two_clerks()
    field = FORMS[path][2]
    colleague.submit(path, {f"value:{field}": "7"}, having="seen")
    page = clerk.get(path)
    colleague.submit(path, {f"value:{field}": "28"}, having="seen")
    return clerk, page, field


@pytest.mark.parametrize("path", FORMS)
def test_a_typing_error_does_not_skip_the_question(path):
    clerk, page, field = overtaken(path)
    refused = clerk.submit(page, {f"value:{field}": TYPO}, having="seen")
    assert ("ghi “28”" in problem_on(refused, field), stored(path)["value"]) == (True, "28")

    clerk.submit(refused, {f"value:{field}": "11"}, having="seen")
    assert stored(path)["value"] == "11"


@pytest.mark.parametrize("path", FORMS)
def test_a_note_alone_brings_back_no_older_figure(path):
    clerk, page, field = overtaken(path)
    clerk.submit(clerk.submit(page, {f"note:{field}": "theo sổ"}, having="seen"), having="seen")

    assert stored(path) == {"value": "28", "note": "theo sổ"}


def test_an_excel_form_names_the_colleagues_figure_with_its_day_but_not_ones_own():
    clerk, colleague, _appraiser = two_clerks()
    clerk.fill("a", {"rate": "70"})
    workbook = clerk.get("units/a/excel").content
    colleague.fill("a", {"rate": "88"})
    figure = Figure.objects.last()
    figure.at -= timedelta(days=20)
    figure.save()

    page = clerk.post("units/a/upload", {"report": upload("a.xlsx", workbook)})
    assert f"ghi “88” ngày {localtime(figure.at):%d/%m/%Y}" in problem_on(page, "rate")
    assert problem_on(colleague.post("units/a/upload", {"report": upload("a.xlsx", workbook)}), "rate") == ""
    clerk.submit(page, having="seen")
    assert stored("units/a")["value"] == "70"


def test_the_appraisers_later_entry_does_not_hide_the_colleagues():
    clerk, colleague, appraiser = two_clerks()
    page = clerk.get("units/a")
    colleague.fill("a", {"rate": "88"})
    appraiser.fill("a", {"rate": "80"}, "theo sổ")

    assert re.findall(r"“(\d+)", problem_on(clerk.fill("a", {"rate": "61"}, page=page), "rate")) == ["88", "80"]


def test_a_form_that_was_handed_in_meanwhile_offers_no_second_save():
    clerk, colleague, _appraiser = two_clerks()
    page = clerk.get("units/a")
    colleague.fill("a", {"rate": "88"}, then="hand-in")

    problem = problem_on(clerk.fill("a", {"rate": "61"}, page=page), "rate")
    assert ("Phiếu đã khóa" in problem, "lần nữa" in problem) == (True, False)


class Tab:
    """A clerk's open page, with the texts that it has shown in the row, and the fields that are typed in but unsaved."""

    def __init__(self, clerk, path):
        self.clerk = clerk
        self.path = path
        self.field = FORMS[path][2]
        self.workbook = None
        self.open()

    def open(self):
        self.typed = set()
        self.shown = set()
        self.show(self.clerk.get(self.path))

    def show(self, page):
        self.page = page
        fields = page.form("seen")[1]
        self.shown |= {fields[f"{part}:{self.field}"].strip() for part in ("value", "note")}
        for entry in re.findall("“(.*?)”", problem_on(page, self.field)):
            self.shown.update(entry.split(" · "))

    def save(self, **typed):
        before = stored(self.path)
        in_fields = self.page.form("seen")[1]
        self.typed |= {part for part in typed if typed[part] != in_fields[f"{part}:{self.field}"]}
        page = self.clerk.submit(self.page, {f"{part}:{self.field}": typed[part] for part in typed}, having="seen")
        for part, text in stored(self.path).items():
            if text != before[part]:
                assert part in self.typed, f"{part} {before[part]!r} became {text!r} without being typed in"
                assert before[part] in {"", *self.shown}, f"{part} {before[part]!r} was replaced unseen"
        if not problem_on(page, self.field):
            self.typed = set()
        self.show(page)

    def upload_an_earlier_form(self):
        self.typed = {"value", "note"}
        self.show(self.clerk.post("units/a/upload", {"report": upload("a.xlsx", self.workbook)}))


@pytest.mark.parametrize("path", FORMS)
def test_two_clerks_in_any_order(act_seed, path):
    random = Random(act_seed)
    numbers = map(str, count(1))
    tabs = [Tab(clerk, path) for clerk in two_clerks()[:2]]
    for _step in range(20):
        tab = random.choice(tabs)
        match random.choice(["value", "value", "note", "note", "typo", "typo", "again", "clear", "open", "file"]):
            case "value":
                tab.save(value=next(numbers))
            case "note":
                tab.save(note=f"sổ {next(numbers)}")
            case "typo":
                tab.save(value=TYPO)
            case "clear":
                tab.save(value="")
            case "open":
                tab.open()
            case "file" if tab.workbook:
                tab.upload_an_earlier_form()
            case "file" if path == "units/a":
                tab.workbook = tab.clerk.get("units/a/excel").content
            case _:
                tab.save()
    assert Figure.objects.count() > 1
