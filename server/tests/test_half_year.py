"""The pages of a half-year show no rank that its papers leave out."""

from io import BytesIO

import docx
import pytest

from covenant_rules_server.models import Publication

from .people import UNITS

IN_PART = {"rate": "40", "trees": "5"}
IN_FULL = IN_PART | {"plan": "có"}


def june(bloc, forms):
    """Return the head at a half-year in which the first units have handed in *forms*, and all are approved."""
    bloc.set(**{"add-midyear": "on"})
    bloc.round = bloc.year.current_round()
    for unit, figures in zip(UNITS, forms, strict=False):
        bloc.enter(unit).fill(unit, figures, then="hand-in")
    head = bloc.enter("@head")
    head.approve(*UNITS)
    return head


def has_rank_column(page):
    return bool(page.main.xpath(".//th[.='Hạng']"))


def ranked_on_paper(publication):
    """Return whether the published minutes and page have a ranking."""
    tables = docx.Document(BytesIO(publication.minutes)).tables
    return any(table.cell(0, 0).text == "Hạng" for table in tables), b'id="standings"' in bytes(publication.page)


@pytest.mark.parametrize("forms", [[IN_PART] * 3, [IN_FULL, IN_PART, IN_PART], [IN_PART]])
def test_a_review_of_progress_is_published_without_ranks_or_a_question(bloc, forms):
    head = june(bloc, forms)
    home = head.get()
    assert not has_rank_column(home)
    assert "hạng chưa quyết được" not in home.text
    assert "Xem trước trang kết quả" in home.text
    summary = head.submit("", {"pressed": ""}, having="publish")
    assert ranked_on_paper(Publication.objects.get()) == (False, False)
    assert not has_rank_column(summary)
    assert "Xếp hạng" not in summary.text


def test_a_scored_half_year_keeps_its_ranks(bloc):
    head = june(bloc, [IN_FULL] * 3)
    assert has_rank_column(head.get())
    assert has_rank_column(head.submit("", {"pressed": ""}, having="publish"))
    assert ranked_on_paper(Publication.objects.get()) == (True, True)


@pytest.mark.parametrize("last_form", [[], [IN_PART]])
def test_a_half_year_that_awaits_one_unit_keeps_its_ranks_and_asks(bloc, last_form):
    head = june(bloc, [IN_FULL, IN_FULL, *last_form])
    assert has_rank_column(head.get())
    assert "Vẫn công bố" in head.submit("", {"pressed": ""}, having="publish").text
