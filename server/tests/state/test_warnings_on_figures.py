"""A warning reaches those who can correct the figures, and nobody's figures block the results of others."""

import re

import covenant_rules as cr
import pytest

from covenant_rules_server.advice import explain
from covenant_rules_server.models import Round, Year
from covenant_rules_server.state import results
from covenant_rules_server.state.rules import load_rules
from covenant_rules_server.state.snapshots import Snapshot

from ..people import UNITS, Bloc, account, edit
from ..sample_years import open_sample


def warned(page):
    return " ".join(line.text for line in page.main.xpath(".//div[@class='message warning']//li"))


def with_low_target(folder):
    """Return a bloc in which a rate of 0.9 only gets a warning; against a target of 50 % or more it is refused."""
    edit(folder / "covenant.yaml", "target: 100", "target: 40")
    return Bloc.from_folder(folder)


def test_a_warning_stands_on_the_form_and_its_review_but_not_before_rivals(database, folder):
    bloc = with_low_target(folder)
    bloc.set(own_form_first=None)
    clerk = bloc.enter("xa-a")
    assert "là 0,9 %" in warned(clerk.fill("xa-a", {"rate": "0,9"}))
    assert "“Xã A”" in warned(clerk.get("units/xa-a/review"))
    clerk.fill("xa-a", then="hand-in")
    appraiser = bloc.enter("@appraiser")
    rival = bloc.enter("xa-b").get("units/xa-a")
    assert (bool(warned(appraiser.get("units/xa-a"))), rival.status, warned(rival)) == (True, 200, "")
    assert warned(appraiser.get("units/xa-b")) == ""
    assert warned(appraiser.fill("xa-a", {"rate": "90"}, "ghi nhầm")) == ""


def test_a_rate_under_one_is_saved_only_with_its_sign(bloc):
    clerk = bloc.enter("xa-a")
    assert "1 mục chưa lưu được" in clerk.fill("xa-a", {"rate": "0,75"}).text
    assert "Đã lưu 1 mục" in clerk.fill("xa-a", {"rate": "0,75%"}).text
    assert "Không có gì thay đổi" in clerk.fill("xa-a").text
    assert bloc.figure("xa-a", "rate").value == "0.75%"


@pytest.mark.slow
def test_a_figure_is_compared_only_with_those_that_its_reader_may_see(bloc):
    clerks = {unit: bloc.enter(unit) for unit in UNITS}
    for unit, rate in zip(UNITS, ("1", "95", "98"), strict=True):
        clerks[unit].fill(unit, {"rate": rate})
    assert warned(clerks["xa-a"].get("units/xa-a")) == ""
    assert ["“Xã A”" in warned(bloc.enter("@head").get(path)) for path in ("units/xa-a", "", "units/xa-b")] == [
        True,
        True,
        False,
    ]
    for unit in UNITS[1:]:
        clerks[unit].fill(unit, then="hand-in")
    assert warned(clerks["xa-a"].get("units/xa-a/review")) == ""  # its own form is not in yet
    Year.objects.update(own_form_first=False)
    assert "“Xã A”" in warned(clerks["xa-a"].get("units/xa-a/review"))
    Year.objects.update(peers="nothing")
    assert warned(clerks["xa-a"].get("units/xa-a")) == ""


@pytest.mark.slow
def test_a_task_that_is_listed_twice_is_named_on_the_form(database):
    head = account("lanh-dao", (None, "admin", ""))
    year = head.open_year("Văn phòng", "nghi-dinh-335").year
    head.change("setup/units", {"names": "Lê An", "post": "chuyen-mon"})
    person = account("le-an", (year, "unit", "le-an")).at(Round.objects.get(period="t1"))
    task = {"task": "Soạn công văn", "coefficient": "1", "assigned": "10", "done": "9"}
    typed = {f"{column}:tasks:work@t1:{row}": text for column, text in task.items() for row in (0, 1)}
    assert "Soạn công văn" in warned(person.submit("units/le-an", typed, having="seen"))


@pytest.mark.slow
@pytest.mark.parametrize("author", ["a", "appraiser"])
def test_a_leaders_stated_points_give_way_to_the_staff_and_the_leader_is_named(database, author):
    staff = open_sample("staff")
    month = staff.rounds["t1"]
    people = {name: person.at(month) for name, person in staff.people.items()}
    head = people["head"]

    def total():
        return results.scorecard(Snapshot.of(month), "a").total.exact

    people[author].fill("a", {"rate@t1": "100", "points:2.1@t1": "40"}, "tự xét")
    head.approve("a")
    assert total() == 100
    people["b"].fill("b", {"rate@t1": "10"})  # 6 + 40 points, which leaves the leader 20 of 40
    assert total() == 80
    assert head.verified()["a"].card.periods["t1"].exact == 80
    assert warned(people["a"].get("units/a")) == ""  # it would tell of a draft
    people["b"].fill("b", then="hand-in")
    for page in (head.get(), people["a"].get("units/a")):
        assert "Điểm ghi sẵn của Tên-Anh không được tính" in warned(page)
    assert "Tên-Anh" not in people["b"].get("units/b").text
    assert "được duyệt với 100 điểm, nay là 80" in head.get().text
    head.post("units/b/send-back", {"reason": "xem lại"})
    people["b"].fill("b", {"rate@t1": "90"})
    assert (total(), warned(head.get())) == (100, "")


@pytest.mark.slow
def test_stated_points_give_way_to_the_mean_of_the_bloc(database, folder):
    edit(folder / "covenant.yaml", "{actual: rate}", "{actual: {bloc: mean, of: rate}}")
    bloc = Bloc.from_folder(folder)
    assert (
        "Đã lưu 1 mục" in bloc.enter("xa-a").fill("xa-a", {"points:1.1": "40"}).text
    )  # half the mean of 90, 80 and 70
    bloc.enter("xa-b").fill("xa-b", {"rate": "20"})
    head = bloc.enter("@head")
    assert "Điểm ghi sẵn của Xã A không được tính" in warned(head.get())
    head.approve(*UNITS)
    assert "Xã A 80" in head.publish().text  # 30 + 40 + 10


def test_points_that_jurors_give_have_no_target_and_a_refused_count_no_decimal_example(database, bloc):
    assert re.findall(r"Chỉ tiêu[^:]*: \d+", open_sample("bloc").people["a"].get("units/a").text) == ["Chỉ tiêu: 100"]
    problem = bloc.enter("xa-a").fill("xa-a", {"trees": "nhiều"}).main.xpath(".//p[@data-problem='trees']/text()")
    assert problem == [
        "“nhiều” không phải là số. Chỉ ghi số, không kèm lời giải thích; không có trường hợp nào thì ghi 0."
    ]


@pytest.mark.slow
def test_published_results_warn_only_of_figures_that_count(database, folder):
    bloc = with_low_target(folder)
    bloc.enter("xa-a").fill("xa-a", {"rate": "0,9"}, then="hand-in")
    bloc.enter("xa-b").fill("xa-b", {"rate": "0,8"}, then="hand-in")
    bloc.enter("@appraiser").fill("xa-a", {"rate": "90"}, "ghi nhầm")
    head = bloc.enter("@head")
    head.approve(*UNITS)
    told = warned(head.publish())
    assert "Xã B" in told
    assert "Xã A" not in told


def test_a_figure_with_the_number_of_its_criterion_is_named_by_its_title(folder):
    measures = {"3": {"title": "Tỷ lệ đến lớp", "unit": "percent", "low": 0, "high": 100, "decimals": 2}}
    criterion = {"id": "3", "title": "Giáo dục", "points": 10, "from": {"actual": "3"}}
    criterion |= {"rule": "core.proportional", "with": {"target": 40, "exceed": "stop"}}
    terms = cr.definition(cr.load(folder))["covenant"]
    terms |= {"measures": measures, "contents": [{"id": "I", "title": "Chung", "points": 10, "criteria": [criterion]}]}
    terms.pop("scale", None)
    rules = load_rules({"covenant": terms}, {})
    read = cr.with_frame(rules.bloc, [{"unit": "a", "measure": "3", "value": "0.9"}])
    assert "“Tỷ lệ đến lớp” của “a” được hiểu là 0,9 %" in explain(read.warnings, names=rules.names)


def test_the_head_is_told_of_a_plugin_that_changed(database, monkeypatch):
    (courts,) = [plugin for plugin in cr.Registry.discover().plugins if plugin.sector == "courts"]
    committed = courts.outcome.committed
    stale = type(committed)({**committed.entries, "courts.resolution@1": "fp:of another formula"})
    monkeypatch.setattr("covenant_rules._engine.rules.loading._committed", lambda *_: stale)
    settings = {"target": 90, "below": "nothing"}
    criterion = cr.Criterion("rate", "Án", 10, rule="courts.resolution@1", with_=settings)
    covenant = cr.model.to_dict(cr.covenant_of("Thu", [criterion])) | {"covenant": "thu"}

    year = open_sample("bloc", adapt=lambda parts: parts.update(covenant=covenant))

    assert "courts.resolution@1" in warned(year.people["head"].get(""))


@pytest.mark.slow
def test_a_veto_under_a_decided_class_is_told(database):
    head = account("thu-ky", (None, "admin", ""))
    head.open_year("Sở A", "nghi-dinh-335")
    head.change("setup/units", {"names": "An", "post": "chuyen-mon"})
    decision = {"unit": "an", "class": "hoan-thanh-tot", "authority": "Giám đốc", "because": "Sau cuộc họp"}
    page = head.submit("facts?section=decided", {f"decided-{key}": value for key, value in decision.items()})
    assert "trường hợp loại trừ" not in page.text

    page = head.submit("facts", {"violations-unit": "an", "violations-kind": "Kỷ luật"})

    assert "An được quyết định xếp loại “Hoàn thành tốt nhiệm vụ”, nhưng lại thuộc trường hợp loại trừ" in page.text
    assert "ở “Vi phạm, dữ kiện” gỡ quyết định ấy" in page.text
