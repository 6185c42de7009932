"""An upload changes only the rows that the table changed. Expected points are worked out from the words."""

import re
from fractions import Fraction
from random import Random

import pytest

from covenant_rules_server.models import Proposal, Sheet, Year
from covenant_rules_server.services.editions import draft_of
from covenant_rules_server.state.snapshots import Snapshot

from ..people import UNITS, Bloc, account, upload
from ..uploaded_tables import HOURS, TRAFFIC, confirm_all, lose_plugin, table

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]

MEETINGS = "Dự họp;5;Mỗi lần vắng họp mất 0,5 điểm, tối đa 3 điểm"  # the import takes it for entered points
TASKS = "Nhiệm vụ;45;"
HELP = "Phối hợp;20;"
HALF_A_POINT = {"way": "declining", "each": "0,5"}
EDITS = (
    HALF_A_POINT,
    {"way": "entered"},
    {"way": "yes_no"},
    {"way": "crossed"},
    {"wording": "Mỗi lần đến muộn trừ 0,25 điểm."},
    {"not_applicable": "full"},
    {"name": "Tên đã sửa"},
)


class Office:
    """The head of a bloc, who is its appraiser too."""

    def __init__(self, *rows, **answers):
        self.head = account("thu-ky", (None, "admin", ""))
        self.bloc = self.head.open_year("Khối", covenant=table(*rows), **answers)
        self.head.change("setup/units", {"names": "Xã A\nXã B\nXã C"})

    @property
    def covenant(self):
        return Snapshot.of(self.bloc.round).rules.bloc.covenant

    def edit(self, number, typed):
        """Save a criterion, and answer each doubt of its page with yes."""
        page = self.head.submit(f"setup/criteria/{number}", typed)
        if "/criteria/" in page.url:
            page = self.head.submit(page, {"words_only": "on"})
        self.apply(page)

    def upload(self, *rows, **answers):
        """Upload a table, and return the page that follows, which is applied if it is a proposal."""
        page = self.head.submit("setup/upload", {"covenant": table(*rows), **answers})
        self.apply(page)
        return page

    def apply(self, page):
        if "/setup/changes" in page.url:
            assert not page.main.xpath(".//select[starts-with(@name, 'keys:')]"), "it asks what became of a row"
            page = self.head.submit(page)
        assert page.url.endswith("/setup"), page.text

    def key(self, title):
        (criterion,) = (criterion for criterion in self.covenant.criteria if criterion.title.vi == title)
        return next(measure for line in criterion.lines for measure in line.measures)

    def rule(self, title):
        (criterion,) = (criterion for criterion in self.covenant.criteria if criterion.title.vi == title)
        return [line.rule.id for line in criterion.lines][-1]

    def to_confirm(self):
        page = self.head.get("setup/open-rows")
        return [re.sub(r"^(Dòng )?\d+:? ", "", box.label.text_content().strip()) for box in boxes_of(page)]

    def forget_the_table(self):
        """Leave the year as 0.27.0 stored it."""
        Sheet.objects.update(uploaded={})


def boxes_of(page):
    return page.main.xpath(".//input[@type='checkbox']")


def with_one_absence(edit=HALF_A_POINT):
    office = Office(TASKS, MEETINGS)
    office.edit(2, edit)
    confirm_all(office.head)
    office.head.fill("xa-a", {"1": "40", office.key("Dự họp"): "1"}, "theo sổ")
    return office


@pytest.mark.parametrize("is_stored", [False, True])
def test_a_corrected_rule_and_its_figure_outlast_a_renumbering(is_stored):
    office = with_one_absence()
    if is_stored:
        office.forget_the_table()
    office.upload(MEETINGS, TASKS)

    assert (office.bloc.total("xa-a"), office.to_confirm()) == (Fraction("44.5"), [])


def test_new_points_keep_the_rule_and_its_figure_and_ask():
    office = with_one_absence()
    office.upload(MEETINGS.replace(";5;", ";10;"), "Nhiệm vụ;40;")

    assert (office.bloc.total("xa-a"), office.to_confirm()) == (Fraction("49.5"), ["Dự họp"])
    confirm_all(office.head)
    assert (office.bloc.total("xa-a"), office.to_confirm()) == (Fraction("49.5"), [])


def test_new_points_move_the_highest_mark():
    office = Office(TASKS, HELP)
    office.edit(2, {"way": "crossed"})
    office.upload("Phối hợp;30;", "Nhiệm vụ;35;")

    marks = [office.covenant.measures[name] for name in office.covenant.jurors]
    assert ([mark.quantity.high for mark in marks], office.to_confirm()) == ([30, 30, 30], ["Phối hợp"])


@pytest.mark.parametrize(("way", "total"), [("bonus", 42), ("penalty", 38)])
def test_a_row_that_the_head_took_out_of_the_standard_points_stays_out(way, total):
    office = Office(TASKS, "Vụ việc;5;")
    office.edit(2, {"way": way, "points": "0", "each": "1", "at_most": "5"})
    office.head.fill("xa-a", {"1": "40", office.key("Vụ việc"): "2"}, "theo sổ")

    office.upload("Vụ việc;5;", TASKS)
    assert (office.bloc.total("xa-a"), office.covenant.scale, office.to_confirm()) == (total, 45, [])
    office.upload("Vụ việc;8;", TASKS)
    assert (office.bloc.total("xa-a"), office.covenant.scale, office.to_confirm()) == (total, 45, ["Vụ việc"])


def test_a_row_that_the_table_makes_a_penalty_is_read_anew():
    office = Office(TASKS, HOURS)
    confirm_all(office.head)
    text = f"TT;Nội dung;Điểm;Cách chấm\nI;Việc chính;45;\n1;{TASKS}\nII;Điểm trừ;10;\n1;{HOURS}"
    office.apply(office.head.submit("setup/upload", {"covenant": upload("bang.csv", text)}))
    office.head.fill("xa-a", {office.key("Nhiệm vụ"): "40", office.key("Giờ giấc làm việc"): "2"}, "theo sổ")

    assert office.bloc.total("xa-a") == 40 - 2 * 1


def test_an_added_row_is_not_taken_for_the_removed_one_whose_number_it_got():
    office = Office(TASKS, HELP)
    office.edit(2, {"way": "removed"})
    office.head.change("setup/criteria", {"name": "Giao lưu", "points": "20"})
    office.upload(TASKS, HELP)

    assert [criterion.title.vi for criterion in office.covenant.criteria] == ["Nhiệm vụ", "Phối hợp"]


def test_a_stored_edition_that_no_longer_loads_holds_up_no_upload():
    office = with_one_absence()
    office.forget_the_table()
    lose_plugin(Sheet.objects.first())
    office.upload(MEETINGS, TASKS)

    assert office.bloc.total("xa-a") == Fraction("44.5")


def test_the_question_about_a_figure_tells_a_count_from_points():
    office = with_one_absence()
    page = office.head.submit("setup/upload", {"covenant": table(TASKS, "Dự họp;5;Do hội đồng xem xét")})

    assert "“Dự họp (trường hợp)” nay là Dự họp (điểm)" in page.text


def test_new_words_bring_their_own_rule():
    office = Office(TASKS, MEETINGS)
    office.edit(2, HALF_A_POINT)
    office.upload(TASKS, "Dự họp;5;Mỗi lần vắng họp trừ 2 điểm")
    office.head.fill("xa-a", {"1": "40", office.key("Dự họp"): "1"}, "theo sổ")

    assert (office.bloc.total("xa-a"), office.to_confirm()) == (43, ["Dự họp"])


@pytest.mark.parametrize("is_stored", [False, True])
@pytest.mark.parametrize(("first", "second"), [("on", None), (None, "on")])
def test_the_box_for_entered_points_reads_anew_all_but_the_edited_rows(first, second, is_stored):
    office = Office(HOURS, TRAFFIC, HELP, entered=first)
    office.edit(2, {"way": "yes_no"})
    office.edit(3, {"way": "crossed"})
    confirm_all(office.head)
    if is_stored:
        office.forget_the_table()
    office.upload(HOURS, TRAFFIC, HELP, entered=second)

    assert office.rule("Giờ giấc làm việc") == ("core.graded" if second else "core.per_case")
    assert (office.rule("An toàn giao thông"), len(office.covenant.jurors)) == ("core.yes_no", 3)
    assert "An toàn giao thông" in office.to_confirm()


def test_a_row_that_nobody_edited_or_confirmed_is_read_anew():
    office = Office(HOURS, TASKS)
    sheet = Sheet.objects.last()
    # As if an earlier release had misread its words.
    sheet.covenant = re.sub(r"each: '?1'?", "each: 3", sheet.covenant)
    sheet.uploaded["rows"][0]["rule"]["lines"][-1]["with"]["each"] = "3"
    sheet.pk = None
    sheet.save()
    office.head.fill("xa-a", {"2": "40", office.key("Giờ giấc làm việc"): "2"}, "theo sổ")
    assert office.bloc.total("xa-a") == 40 + 10 - 2 * 3

    office.upload(HOURS, TASKS)
    assert (office.bloc.total("xa-a"), office.to_confirm()) == (40 + 10 - 2 * 1, ["Giờ giấc làm việc"])


def test_retyped_words_outlast_an_upload_in_the_next_year():
    office = with_one_absence({"wording": "Mỗi lần vắng họp trừ 0,5 điểm."})
    office.head.post("next-year")
    office.bloc = Bloc(Year.objects.latest("pk"))
    office.head.at(office.bloc.round)
    office.upload(MEETINGS, TASKS)
    office.head.fill("xa-a", {"2": "40", office.key("Dự họp"): "1"}, "theo sổ")

    assert office.bloc.total("xa-a") == Fraction("44.5")


def test_the_last_table_in_any_order_changes_nothing(act_seed):
    random = Random(act_seed)
    rows = [TASKS, MEETINGS, HOURS, HELP]
    office = Office(*rows, entered=(entered := random.choice([None, None, "on"])))
    for number, edit in zip(random.sample(range(1, 5), 3), random.sample(EDITS, 3), strict=True):
        office.edit(number, edit)
    if random.random() < 0.7:
        confirm_all(office.head)
    for unit in UNITS[:2]:
        fields = office.head.get(f"units/{unit}").main.xpath(".//*[starts-with(@name, 'value:')]")
        keys = {field.name.removeprefix("value:"): field.tag for field in fields if field.name.count(":") == 1}
        figures = {key: "yes" if tag == "select" else str(random.randrange(5)) for key, tag in keys.items()}
        assert "Đã lưu" in office.head.fill(unit, figures, "theo sổ").text

    def state():
        now = Snapshot.of(office.bloc.round)
        titles = {name: measure.title.vi for name, measure in office.covenant.measures.items()}
        answers = {unit: now.answers(unit).at("final") for unit in UNITS[:2]}
        figures = sorted((unit, titles[key], answers[unit][key].value) for unit in answers for key in answers[unit])
        unconfirmed = sorted(office.covenant.nodes[name].title.vi for name in now.rules.unconfirmed)
        open_rows = sorted(row["title"] for row in draft_of(office.bloc.year).open_rows)
        return [office.bloc.total(unit) for unit in answers], figures, unconfirmed, open_rows

    before = state()
    assert None not in before[0]
    for _upload in range(2):
        random.shuffle(rows)
        office.upload(*rows, entered=entered)
        assert (state(), Proposal.objects.count()) == (before, 0)
