"""The table changes as often as the office likes, under the office's own numbers."""

from random import Random

import covenant_rules as cr
import pytest
import yaml

from covenant_rules_server.models import Year
from covenant_rules_server.state import results
from covenant_rules_server.state.snapshots import Snapshot

from .. import drawn_tables
from ..decree import month_of_work, open_agency
from ..drawn_tables import FILES, POSTS, TESTED
from ..monthly import CHANGED, Office
from ..people import upload

pytestmark = pytest.mark.usefixtures("database")

JANUARY = {"an": 98, "binh": 94}


@pytest.fixture
def office():
    office = Office(JANUARY)
    office.summary = office.close("t1", JANUARY).url
    office.at()
    return office


def upload_table(office, *rows):
    text = "".join(f"{row}\n" for row in ("TT;Nội dung;Điểm", *rows))
    return office.at().submit("setup/upload", {"covenant": upload("bang.csv", text)})


def apply(office, page, answers=None):
    """Apply a proposal, with the *answers* on its page."""
    if answers:
        page = office.head.submit(page, answers)
    page = office.head.submit(page)
    assert page.url.endswith("/setup"), page.text


def table_in(rules, period):
    days = next(each.valid for each in rules.bloc.covenant.periods if each.id == period)
    criteria = (criterion for criterion in rules.bloc.covenant.criteria if criterion.valid.meets(days))
    return [(criterion.id, criterion.title.vi, criterion.points) for criterion in criteria]


def figures_on(office, period, unit):
    """Return the key and the value of each figure on a form, by its title."""
    measures = office.snapshot().rules.bloc.covenant.measures
    fields = office.at(period).get(f"units/{unit}").form("seen")[1]
    names = {name: f"{name}@{period}" for name in measures if f"value:{name}@{period}" in fields}
    return {measures[name].title.vi: (key, fields[f"value:{key}"]) for name, key in names.items()}


def assert_january_stays(office):
    assert office.today("t1") == office.published("t1")
    assert CHANGED not in office.head.get(office.summary).text


def test_a_row_in_the_middle_counts_from_february(office):
    office.fill("t2", {"an": 80})

    apply(office, upload_table(office, "1;Ý thức;30", "2;Tiếp dân;10", "3;Nhiệm vụ;60"))

    rules = office.snapshot().rules
    assert table_in(rules, "t1") == [("1", "Ý thức", 30), ("2a", "Nhiệm vụ", 70)]
    assert table_in(rules, "t2") == [("1", "Ý thức", 30), ("2", "Tiếp dân", 10), ("3", "Nhiệm vụ", 60)]
    values = {title: value for title, (_key, value) in figures_on(office, "t2", "an").items()}
    assert values == {"Ý thức": "30", "Tiếp dân": "", "Nhiệm vụ": "50"}
    assert_january_stays(office)


@pytest.mark.parametrize(("answer", "in_january"), [("1", "Văn hóa"), ("~", "Ý thức")])
def test_another_title_in_the_same_place_is_asked_about(office, answer, in_january):
    page = upload_table(office, "1;Văn hóa;30", "2;Nhiệm vụ;70")
    assert "Không còn nữa, từ Tháng 2" in page.text

    apply(office, page, {"keys:1": answer})

    assert [table_in(office.snapshot().rules, month)[0][1] for month in ("t1", "t2")] == [in_january, "Văn hóa"]
    assert office.today("t1") == office.published("t1")


def test_a_section_that_is_gone_still_holds_january(office):
    apply(office, upload_table(office, "I;Chung;30", "1;Ý thức;30", "II;Riêng;70", "1;Nhiệm vụ;70"))
    office.close("t2", JANUARY, keys=("I.1", "II.1"))

    apply(office, upload_table(office, "I;Riêng;100", "1;Nhiệm vụ;80", "2;Báo cáo;20"))

    assert table_in(office.snapshot().rules, "t3") == [("1", "Nhiệm vụ", 80), ("2", "Báo cáo", 20)]
    assert office.today("t2") == office.published("t2")
    assert_january_stays(office)


@pytest.mark.parametrize("counts_from", ["t1", "t2", "t4"])
def test_an_upload_replaces_a_change_that_was_to_come(office, counts_from):
    apply(office, upload_table(office, "1;Ý thức;40", "2;Nhiệm vụ;60"), {"counts_from": "t4"})
    for month in ("t3", "t5"):
        keys = [key.partition("@")[0] for key, _value in figures_on(office, month, "an").values()]
        office.fill(month, {"an": 75}, keys=keys, first=25)

    page = upload_table(office, "1;Nhiệm vụ;70", "2;Ý thức;30")
    apply(office, page, {"counts_from": counts_from})

    for month in ("t3", "t5"):
        values = {title: value for title, (_key, value) in figures_on(office, month, "an").items()}
        assert values == {"Ý thức": "25", "Nhiệm vụ": "50"}
    assert table_in(office.snapshot().rules, "t5") == [("1", "Nhiệm vụ", 70), ("2", "Ý thức", 30)]
    assert office.today("t1") == office.published("t1")


def test_a_form_adds_the_last_row(office):
    assert "có hai lần" in office.head.submit("setup/criteria", {"name": "ý thức", "points": "10"}).text

    office.head.submit("setup/criteria", {"name": "Tiếp dân", "points": "10"})
    apply(office, office.head.submit("setup/criteria/2", {"points": "60"}))

    rules = office.snapshot().rules
    assert table_in(rules, "t2") == [("1", "Ý thức", 30), ("2", "Nhiệm vụ", 60), ("3", "Tiếp dân", 10)]
    assert_january_stays(office)


def test_a_figure_that_a_condition_tests_is_not_divided(office):
    covenant = office.snapshot().rules.definition("covenant")
    covenant["ranking"]["tie_breakers"] = [{"highest": "2"}]
    office.head.change("setup/texts", {"covenant": yaml.safe_dump(covenant)})

    office.head.submit("setup/criteria/1", {"points": "40"})
    page = office.head.submit("setup/criteria/2", {"points": "60"})

    assert "xét riêng số liệu hay điểm liệt của “Nhiệm vụ”" in page.text


def test_a_proposal_says_that_a_condition_is_tested_apart(office):
    covenant = office.snapshot().rules.definition("covenant")
    below = {"points": {"of": "2", "is": "< 50"}}
    awards = yaml.safe_load(drawn_tables.awards_yaml([drawn_tables.Row(TESTED, 30)], covenant))
    awards["vetoes"] = [{"id": "kem", "title": "Kém", "when": [below]}]
    office.head.change("setup/texts", {"awards": yaml.safe_dump(awards | {"periods": []})})

    page = upload_table(office, "1;Ý thức;30", "2;Tiếp dân;10", "3;Nhiệm vụ;60")
    assert "xét “Nhiệm vụ” thì xét mỗi kỳ theo bảng điểm của kỳ ấy" in page.text
    apply(office, page)

    (veto,) = office.snapshot().rules.definition("awards")["vetoes"]
    assert veto["when"] == [{"any": [{"points": {"of": name, "is": "< 50"}} for name in ("2a", "3")]}]


def test_one_upload_gives_a_year_with_2b_the_offices_numbers(office):
    """Releases up to 0.26.0 gave the letter to the new criterion."""
    covenant = office.snapshot().rules.definition("covenant")
    criteria = covenant["contents"][0]["criteria"]
    for old, points in zip(list(criteria), (40, 60), strict=True):
        old["valid"] = {"to": "2025-01-31"}
        copy = {"id": f"{old['id']}b", "title": old["title"], "points": points, "graded": 1}
        criteria.append(copy | {"valid": {"from": "2025-02-01"}})
    office.head.change("setup/texts", {"covenant": yaml.safe_dump(covenant)})
    office.close("t2", JANUARY, keys=("1b", "2b"), first=40)

    apply(office, upload_table(office, "1;Ý thức;40", "2;Nhiệm vụ;60"))

    assert table_in(office.snapshot().rules, "t3") == [("1", "Ý thức", 40), ("2", "Nhiệm vụ", 60)]
    assert office.today("t2") == office.published("t2")
    assert_january_stays(office)


def test_a_rule_changes_twice_on_its_page(office):
    office.head.change("setup/criteria/1", {"way": "declining", "each": "2"})
    office.at("t2").fill("an", {"count-1@t2": "3", "2@t2": "70"}, "theo sổ")
    office.at("t3").fill("an", {"count-1@t3": "3", "2@t3": "70"}, "theo sổ")

    apply(office, office.at().submit("setup/criteria/1", {"way": "rising", "each": "5"}), {"counts_from": "t3"})
    office.head.change("setup/criteria/1", {"way": "declining", "each": "1", "counts_from": "t3"})

    assert office.today("t2")["an"][0] == 30 - 3 * 2 + 70
    assert [title for _id, title, _points in table_in(office.snapshot().rules, "t3")] == ["Ý thức", "Nhiệm vụ"]
    assert_january_stays(office)


def test_marks_of_colleagues_pass_to_a_changed_criterion(office):
    office.head.change("setup/criteria/1", {"way": "crossed"})
    office.at("t2").fill("an", {"cham-1-binh@t2": "20", "2@t2": "50"}, "theo sổ")
    office.at("t3").fill("an", {"cham-1-binh@t3": "25", "2@t3": "50"}, "theo sổ")

    office.at().submit("setup/criteria/1", {"points": "40"})
    apply(office, office.head.submit("setup/criteria/2", {"points": "60"}), {"counts_from": "t3"})

    assert (office.today("t2")["an"][0], office.today("t3")["an"][0]) == (70, 75)
    assert_january_stays(office)


def test_newcomers_mark_their_colleagues_from_the_month_in_which_they_come(office):
    office.head.change("setup/criteria/1", {"way": "crossed"})
    office.at("t2").fill("an", {"cham-1-binh@t2": "20", "2@t2": "50"}, "theo sổ")
    office.at("t3").fill("an", {"cham-1-binh@t3": "25", "2@t3": "50"}, "theo sổ")

    office.at().change("setup/units", {"names": "Chi", "counts_from": "t3"})
    office.at("t3").fill("an", {"cham-1-chi@t3": "15"}, "theo sổ")
    office.at().change("setup/units", {"names": "Dung", "counts_from": "t4"})

    assert (office.today("t2")["an"][0], office.today("t3")["an"][0]) == (70, 70)
    assert_january_stays(office)


@pytest.mark.slow
def test_a_criterion_of_a_post_under_the_decree_changes_from_february():
    head, agency = open_agency(leaders="")
    for month in ("t1", "t2"):
        for unit in ("an", "binh"):
            head.at(agency.year.rounds.get(period=month)).submit(
                f"units/{unit}", month_of_work(month[1], 9), having="seen"
            )
    january, february = (agency.year.rounds.get(period=month) for month in ("t1", "t2"))
    head.at(january).approve("an", "binh")
    summary = head.publish().url
    before = results.scorecard(Snapshot.of(january), "an", "final").total

    head.at(agency.round).change("setup/criteria/2.1", {"ceiling": "50"})

    assert results.scorecard(Snapshot.of(january), "an", "final").total == before
    assert results.scorecard(Snapshot.of(february), "an", "final").contents["2"].points.exact == 50
    assert CHANGED not in head.get(summary).text


class DrawnYear:
    """An office with a drawn table, and what it has entered: the figures by month, person and title."""

    def __init__(self, random, *, has_rules):
        self.random = random
        self.has_rules = has_rules
        self.office = Office(POSTS)
        self.table = drawn_tables.first_table(random, has_rules=has_rules)
        self.entered = {}
        rules = self.office.snapshot().rules
        self.covenant = rules.definition("covenant")
        registrations = rules.definition("registrations")
        for entry in registrations["units"]:
            entry["post"] = POSTS[entry["unit"]]
        self.office.head.change(
            "setup/texts", self.texts(self.table) | {"registrations": yaml.safe_dump(registrations)}
        )

    def texts(self, table):
        return {
            "covenant": drawn_tables.as_yaml(table, self.covenant),
            "awards": drawn_tables.awards_yaml(table, self.covenant),
        }

    def fill(self, month):
        """Fill the empty rows of a month. Those that were filled before a change must still have their figures."""
        for unit, post in POSTS.items():
            entered = self.entered.setdefault((month, unit), {})
            shown = figures_on(self.office, month, unit)
            rows = [row for row in self.table if row.post in ("", post)]
            assert shown.keys() == {title for row in rows for title in row.figures}
            assert {title: int(value) for title, (_key, value) in shown.items() if value} == {
                title: figure for title, figure in entered.items() if title in shown
            }
            for row in rows:
                for title, figure in zip(row.figures, (self.random.randint(1, 5), FILES), strict=False):
                    entered.setdefault(title, figure)
            values = {key: str(entered[title]) for title, (key, value) in shown.items() if not value}
            page = self.office.at(month).fill(unit, values, "theo sổ")
            assert not page.main.find_class("wrong"), page.text

    def upload(self, table):
        if self.has_rules:
            files = {part: upload(f"{part}.yaml", text) for part, text in self.texts(table).items()}
        else:
            files = {"covenant": upload("bang.csv", drawn_tables.as_csv(table))}
        return self.office.at().submit("setup/upload", files)

    def edit(self, table):
        """Make the change on the pages of the criteria, and return the last of the answers."""
        head = self.office.at()
        ids = {title: name for name, title, _points in table_in(self.office.snapshot().rules, "t12")}
        old_rows, rows = ({row.title: row for row in each} for each in (self.table, table))
        for title in rows.keys() - old_rows.keys():
            page = head.submit("setup/criteria", {"name": title, "points": str(rows[title].points)})
        for title, old in old_rows.items():
            if title not in rows:
                page = head.submit(f"setup/criteria/{ids[title]}", {"way": "removed"})
            elif rows[title].each != old.each:
                page = head.submit(f"setup/criteria/{ids[title]}", {"line-0-with:each": str(rows[title].each)})
            elif rows[title] != old:
                page = head.submit(f"setup/criteria/{ids[title]}", {"points": str(rows[title].points)})
        return page

    def change(self, number):
        """Draw a change and apply it. Return whether the table then has the numbers of the office's own."""
        by_form = self.random.random() < 0.5
        table = drawn_tables.changed(self.random, self.table, number, by_form=by_form)
        print("by form" if by_form else "by upload", table)  # shown if the test fails
        page = self.edit(table) if by_form else self.upload(table)
        assert page.url.endswith("/changes"), page.text
        asked = {
            select.name: select.label.text_content() for select in page.main.xpath(".//select[@name!='counts_from']")
        }
        assert not [question for question in asked.values() if any(row.title in question for row in table)]
        apply(self.office, page, dict.fromkeys(asked, "~"))
        self.table = table
        return not by_form


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(6))
def test_three_drawn_changes_give_each_month_its_table(seed):
    year = DrawnYear(Random(seed), has_rules=seed % 3 > 0)
    office = year.office
    tables, summaries = {}, []
    for number, month in enumerate(("t1", "t2", "t3", "t4")):
        if number:
            if year.random.random() < 0.7:  # the month has begun under the old table
                year.fill(month)
            if year.change(number):
                ids = [name for name, _title, _points in table_in(office.snapshot().rules, month)]
                assert ids == [str(place + 1) for place in range(len(year.table))]
        year.fill(month)
        tables[month] = year.table
        summaries.append(office.close(month).url)

        for each, table in tables.items():
            rows = [(title, points) for _id, title, points in table_in(office.snapshot().rules, each)]
            assert sorted(rows) == sorted((row.title, row.points) for row in table)
            expected = {unit: drawn_tables.outcome(table, unit, year.entered[each, unit]) for unit in POSTS}
            assert office.today(each) == office.published(each) == expected
        assert not any(CHANGED in office.head.get(summary).text for summary in summaries)

    page = office.at().post("next-year")
    assert "Những điều nên xem lại" not in page.text
    following = Snapshot.of(Year.objects.latest("pk").final_round()).rules
    covenant = following.bloc.covenant
    assert covenant.edition == "2026"
    assert [(each.title.vi, each.points) for each in covenant.criteria] == [
        (row.title, row.points) for row in year.table
    ]
    assert all(each.valid == cr.model.Dates() for each in covenant.criteria)
    reported = (measure.title.vi for name, measure in covenant.measures.items() if name not in covenant.computed)
    assert sorted(reported) == sorted(title for row in year.table for title in row.figures)
    (tested,) = (each.id for each in covenant.criteria if each.title.vi == TESTED)
    assert following.definition("awards")["classes"][0]["when"] == [{"percent": {"of": tested, "is": ">= 20"}}]
    assert following.definition("covenant")["ranking"]["tie_breakers"] == [{"points": tested}]
