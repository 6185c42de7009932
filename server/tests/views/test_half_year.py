"""The pages of a half-year show no rank that its papers leave out, and ask for no figure of the year's end."""

import json
import re
from io import BytesIO

import docx
import pytest

from covenant_rules_server.models import Publication

from ..people import UNITS, Bloc, Person, edit

IN_PART = {"rate": "40", "trees": "5"}
IN_FULL = IN_PART | {"plan": "có"}
RANGE = re.compile(r"\d – \d|\d–\d")


def open_june(bloc):
    bloc.set(**{"add-midyear": "on"})
    bloc.round = bloc.year.rounds.get(kind="midyear")


def june(bloc, forms):
    """Return the head at a half-year in which the first units have handed in *forms*, and all are approved."""
    open_june(bloc)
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
    summary = head.submit("", having="publish")
    assert ranked_on_paper(Publication.objects.get()) == (False, False)
    assert not has_rank_column(summary)
    assert "Xếp hạng" not in summary.text


@pytest.mark.parametrize(("figures", "is_listed"), [(IN_PART, False), (IN_FULL, True)])
def test_a_review_does_not_list_the_ranking_but_keeps_its_address(bloc, figures, is_listed):
    head = june(bloc, [figures] * 3)
    assert ("Bảng xếp hạng" in head.get("papers").text) == is_listed
    assert head.get("papers?name=xep-hang.xlsx").content.startswith(b"PK")


def test_a_scored_half_year_keeps_its_ranks(bloc):
    head = june(bloc, [IN_FULL] * 3)
    assert has_rank_column(head.get())
    assert has_rank_column(head.submit("", having="publish"))
    assert ranked_on_paper(Publication.objects.get()) == (True, True)


@pytest.mark.parametrize("last_form", [[], [IN_PART]])
def test_a_half_year_that_awaits_one_unit_keeps_its_ranks_and_asks(bloc, last_form):
    head = june(bloc, [IN_FULL, IN_FULL, *last_form])
    assert has_rank_column(head.get())
    assert "Vẫn công bố" in head.submit("", having="publish").text


def main_action(review):
    return review.main.xpath(".//form[contains(@action, 'hand-in')]//*[@class='main']")[0].text


@pytest.mark.parametrize("others", [IN_PART, IN_FULL])
def test_a_form_of_june_is_the_same_whatever_the_others_report(bloc, others):
    open_june(bloc)
    for unit in UNITS[1:]:
        bloc.enter(unit).fill(unit, others, then="hand-in")
    clerk = bloc.enter("xa-a")
    form = clerk.fill("xa-a", IN_PART)
    review = clerk.get("units/xa-a/review")
    for page in (form, review):
        assert "6 tháng đầu năm" in page.text
        assert "thiếu" not in page.text
        assert not RANGE.search(page.text)
    assert "Để trống 1 mục" in review.text
    assert main_action(review) == "Nộp phiếu"
    typing = json.loads(clerk.post("units/xa-a/points", {"value:rate": "50"}).content)
    assert (typing["total"], typing["nodes"]) == ("—", {"1": "—", "1.1": "25", "1.2": "10", "1.3": "—"})


def test_the_interim_review_of_a_movement_still_wants_every_figure(database, folder):
    edit(folder / "covenant.yaml", "scale: 100", "scale: 100\nthemed: true")
    bloc = Bloc.from_folder(folder)
    open_june(bloc)
    clerk = bloc.enter("xa-a")
    form = clerk.fill("xa-a", IN_PART)
    assert "30 – 40" in form.text  # 20 and 10, and perhaps 10 for the plan
    assert "6 tháng" not in form.text
    assert main_action(clerk.get("units/xa-a/review")) == "Điền tiếp"
    assert "30 – 40" in bloc.enter("@head").get().text


@pytest.mark.parametrize(("others", "is_asked"), [(IN_PART, False), (IN_FULL, True)])
def test_only_a_half_year_that_ranks_reminds_the_head_of_blanks(bloc, others, is_asked):
    open_june(bloc)
    for unit, figures in zip(UNITS, (IN_PART, others, others), strict=True):
        bloc.enter(unit).fill(unit, figures, then="hand-in")
    head = bloc.enter("@head")
    assert ("còn thiếu 1 số liệu" in head.get().text) == is_asked
    assert ("còn thiếu số liệu" in head.submit("", {"unit": ["xa-a"]}, having="approve").text) == is_asked


@pytest.mark.parametrize(("form", "has_ranks"), [(IN_PART, False), (IN_FULL, True)])
def test_ranks_are_called_public_only_if_there_are_any(bloc, form, has_ranks):
    bloc.set(audience="summary")
    head = june(bloc, [form] * 3)
    summary = head.submit("", having="publish")
    pages = [head.get(), Person().get(summary.url), Person().get("/results")]
    Publication.objects.update(audience="members")  # so that the head is offered to make it public
    for page in (*pages, head.get(summary.url)):
        assert "Công khai" in page.text
        assert ("Công khai xếp hạng" in page.text) == has_ranks, page.url


def test_the_head_is_told_to_approve_a_silent_unit_too(bloc):
    open_june(bloc)
    bloc.enter("xa-a").fill("xa-a", IN_PART, then="hand-in")
    assert "Đơn vị không nộp phiếu cũng cần được phê duyệt" in bloc.enter("@head").get().text


def test_the_board_has_no_totals_before_anybody_reports(bloc):
    open_june(bloc)
    assert not RANGE.search(bloc.enter("@head").get().text)


def test_no_page_of_a_review_has_a_range_a_rank_or_a_demand(bloc):
    bloc.set(audience="summary")
    head = june(bloc, [IN_PART, IN_PART, {"rate": "100", "trees": "1000", "plan": "có"}])
    before_publishing = head.get()
    summary = head.submit("", having="publish")
    assert Publication.objects.get().summary[0]["total"] == "100"
    clerk = bloc.enter("xa-a")
    own_account = clerk.get(f"{summary.url}/units/xa-a")
    assert "1.1 Hồ sơ: 20 / 50" in own_account.text
    assert "tạm tính" in own_account.text
    public = Person().get(summary.url)
    assert [item.text for item in public.main.iter("li")] == ["Xã A", "Xã B", "Xã C"]
    assert "100" not in public.text
    pages = [before_publishing, summary, public, own_account, head.get("units/xa-a"), head.get("preview")]
    for page in (*pages, clerk.get(), clerk.get("units/xa-a"), clerk.get("units/xa-b")):
        assert page.status == 200
        assert not RANGE.search(page.text), page.url
        assert not re.search(r"Còn thiếu|thiếu (\d+ )?số liệu|Hạng", page.text), page.url
