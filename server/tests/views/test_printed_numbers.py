"""Pages write numbers as the report does, and a field still holds what reads back the same."""

import pytest
from django.utils import translation

from covenant_rules_server.models import Figure, Publication
from covenant_rules_server.state.tasks import value_text
from covenant_rules_server.wording import grouped

from ..people import UNITS, Bloc, edit


@pytest.mark.parametrize(
    ("stored", "vi", "en"),
    [
        ("999", "999", "999"),
        ("182000", "182.000", "182,000"),
        ("-1234567.5", "-1.234.567,5", "-1,234,567.5"),
        ("1.234", "1,234", "1.234"),
        ("181.0280", "181,028", "181.028"),
        ("1234.567", "1.234,567", "1,234.567"),
        ("2026-06-30", "2026-06-30", "2026-06-30"),
    ],
)
def test_a_figure_is_read_with_its_thousands_grouped(stored, vi, en):
    for language, text in (("vi", vi), ("en", en)):
        with translation.override(language):
            assert value_text("trees", stored) == value_text("slot:1.1:target", stored) == text
            assert value_text("slot:1.1:title", stored) == stored


def test_only_the_numbers_of_worded_targets_are_grouped():
    with translation.override("vi"):
        assert grouped("182000 đồng; 1200,5; 30/06/2026; Tốt, khá") == "182.000 đồng; 1.200,5; 30/06/2026; Tốt, khá"
    with translation.override("en"):
        assert grouped("1200.5 ha; 2026-06-30") == "1,200.5 ha; 2026-06-30"


def test_a_form_groups_its_target_and_reads_its_fields_back(database, folder):
    banded = 'core.banded, with: {table: {"< 1000": 10, ">= 1000": 40}}, from: {value: trees}'
    edit(
        folder / "covenant.yaml",
        banded,
        "core.proportional, with: {target: 182000, exceed: stop}, from: {actual: trees}",
    )
    bloc = Bloc.from_folder(folder)
    clerk = bloc.enter("xa-a")
    page = clerk.fill("xa-a", {"trees": "91.000"})
    assert "Chỉ tiêu: 182.000" in page.text
    assert "182000" not in page.text

    saved = Figure.objects.count()
    clerk.fill("xa-a", {"trees": page.form("seen")[1]["value:trees"]})
    assert (Figure.objects.count(), bloc.total("xa-a")) == (saved, 45 + 20 + 10)


@pytest.mark.parametrize(("decimals", "totals"), [(2, ["95,00", "90,50", "45,00"]), (0, ["95", "91", "45"])])
def test_published_totals_have_the_decimals_of_the_covenant(database, folder, decimals, totals):
    edit(folder / "covenant.yaml", "rounding: {decimals: 2", f"rounding: {{decimals: {decimals}")
    edit(folder / "reports.csv", "xa-b,self,80", "xa-b,self,81")
    head = Bloc.from_folder(folder).enter("@head")
    head.approve(*UNITS)
    head.publish()

    published = head.get(f"/results/{Publication.objects.get().pk}")
    assert published.main.xpath("//td[@class='amount']/text()") == totals
