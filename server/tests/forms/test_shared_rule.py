"""The head states the rule of many assigned targets once. Expected points are worked out beside each test."""

from fractions import Fraction
from random import Random

import covenant_rules as cr
import pytest

from covenant_rules_server.forms.assigned_target import find_node
from covenant_rules_server.services.editions import draft_of

from ..assigned_target import WORDS, clerk_of, fields_of
from ..people import account, upload
from ..shared_rule import PAGE, ROWS, open_cluster, state

pytestmark = pytest.mark.slow
RULE = {"below": "ratio", "each": "2,5%", "per": "5", "most": "10%"}
UNITS = {"counted_in:1": "ha", "counted_in:2": "%"}


def report(head, cluster, levels, results):
    clerk = clerk_of(cluster)
    clerk.fill("xa-a", dict(zip(fields_of(clerk), levels, strict=True)), then="hand-in")
    head.at(cluster.year.rounds.get(kind="targets")).approve("xa-a")
    keys = [name for line in draft_of(cluster.year).rules.bloc.covenant.lines for name in line.measures]
    clerk.at(cluster.round).fill("xa-a", dict(zip(dict.fromkeys(keys), results, strict=True)))


def rule_of(cluster, criterion):
    return find_node(draft_of(cluster.year).rules.definition("covenant"), criterion).get("with")


def test_one_edit_changes_every_row_and_keeps_levels_and_figures(database):
    head, cluster = open_cluster()
    state(head, RULE | ROWS | UNITS)
    report(head, cluster, ["200", "4%"], ["224", "5"])
    assert cluster.total("xa-a") == 45 + 2 * Fraction("1.125") + 44
    assert [warning.code for warning in draft_of(cluster.year).rules.bloc.warnings] == ["W993"]  # a step of 5 under 4 %
    assert RULE.items() <= head.get(PAGE).form()[1].items()

    state(head, {"below": "proportion", "each": "", "most": ""})
    assert cluster.total("xa-a") == 45 + Fraction("41.25")
    state(head, {"each": "1", "most": "20%", "per": "1%", "counted": "relative"})
    assert cluster.total("xa-a") == 45 + 9 + Fraction("41.25")


def test_a_rule_is_saved_only_after_its_example(database):
    head, cluster = open_cluster()

    page = head.submit(PAGE, RULE | ROWS | UNITS)

    assert rule_of(cluster, "1") is None
    points = page.main.xpath(".//*[@id='example']//td/b/text()")
    assert points == ["80", "100", "100", "105", "110", "75", "102,5", "80", "100", "0"]
    assert "Chưa lưu" in head.submit(page, {"each": "3"}).text
    head.change(page)
    assert rule_of(cluster, "1")["most"] == "10%"


def test_a_proposal_asks_only_for_directions_and_sums(database):
    head, cluster = open_cluster(WORDS)
    assert "Có 2 chỉ tiêu" in head.get("setup").text
    assert head.submit(PAGE, {"better:1": "higher"}).main.xpath(".//p[@class='problem']/@id") == ["id_adds_up:1_error"]

    assert "Có 1 chỉ tiêu" in head.change(PAGE, {"better:2": "lower"}).text
    head.change(PAGE, ROWS)

    draft = draft_of(cluster.year)
    assert not draft.open_rows
    assert {warning.code for warning in draft.rules.bloc.warnings} <= {"W410"}
    assert {one.title.vi for one in draft.rules.bloc.covenant.measures.values()} == {"Trồng rừng (ha)", "Hộ “nghèo”"}
    head.change(PAGE)
    assert draft_of(cluster.year).version == draft.version


@pytest.mark.parametrize(
    "remedy", [{"wording": "Đạt chỉ tiêu được giao: đủ điểm; không đạt: 0 điểm"}, {"words_hold": "on"}]
)
def test_the_words_do_not_stay_behind_the_rule_unseen(database, remedy):
    head, cluster = open_cluster(WORDS)
    head.change(PAGE, ROWS)

    page = head.submit(head.submit(PAGE, {"below": "nothing"}))

    assert "không khớp với quy tắc ở các dòng: 1, 2" in page.text
    head.change(page, remedy)
    assert rule_of(cluster, "2")["below"] == "nothing"
    assert draft_of(cluster.year).rules.bloc.covenant.nodes["2"].wording == remedy.get("wording", WORDS)


def test_a_row_shows_and_keeps_its_own_penalty(database):
    head = account("truong-cum", (None, "board", ""))
    own = "mỗi vụ khiếu nại trừ 2 điểm"
    table = f"TT\tNội dung\tĐiểm\tCách chấm\n1\tRừng (ha)\t45\t{WORDS}\n2\tHộ nghèo (%)\t55\t{WORDS}; {own}"
    cluster = head.open_year("Cụm xã", covenant=upload("bang.csv", table))
    assert own in head.get(PAGE).text
    head.change(PAGE, ROWS)
    words = "Đạt chỉ tiêu được giao: đủ điểm; không đạt: 0 điểm"

    state(head, {"below": "nothing", "wording": words})

    criterion = draft_of(cluster.year).rules.bloc.covenant.nodes["2"]
    assert [line.effect for line in criterion.lines] == ["award", "penalty"]
    assert criterion.wording == f"{words}; {own}"


def test_a_row_keeps_a_rule_of_its_own(database):
    head, cluster = open_cluster()
    state(head, RULE | ROWS | UNITS)
    head.change("setup/criteria/2", {"way": "assigned", "below": "nothing"})

    state(head, {"per": "2"})
    assert [rule_of(cluster, row)["per"] for row in "12"] == ["2%", "5%"]
    state(head, {"per": "3", "counted": "points"}, f"{PAGE}?of=2")
    assert [rule_of(cluster, row)["per"] for row in "12"] == ["2%", "3"]


def test_the_page_and_the_sentence_of_a_workbook_store_the_same_rule(database):
    head, cluster = open_cluster()
    state(head, RULE | ROWS | UNITS | {"below": "nothing"})
    from_page = rule_of(cluster, "1")
    sentence = (
        "Hỏi “Trồng rừng (ha)”, càng cao càng tốt, cộng lại: đạt chỉ tiêu thì đủ điểm, không đạt thì 0 điểm; "
        "cứ tốt hơn chỉ tiêu đủ 5% thì cộng 2,5% điểm chuẩn, tối đa 10% điểm chuẩn."
    )

    head.change("setup/criteria/1", {"wording": sentence})

    assert rule_of(cluster, "1") == from_page


def old_cluster(*groups):
    """Each group has standard points, words and a bonus, which is stored in points, as by 0.11.0."""
    criteria = []
    for standards, words, each in groups:
        for points in standards:
            name = str(len(criteria) + 1)
            amount = Fraction(each.rstrip("%")) * (Fraction(points, 100) if "%" in each else 1)
            rule = {"target": "registered", "below": "ratio", "per": "5%", "each": f"{float(amount):g}"}
            criterion = {"id": name, "title": f"Trồng rừng {name}", "points": points, "wording": words}
            if not words:
                del criterion["wording"]
            criteria.append(criterion | {"indicator": {"figure": f"m{name}", "better": "higher"}, "with": rule})
    rate = {"unit": "percent", "low": 0, "high": 100, "decimals": 1}
    covenant = cr.import_table("TT;Nội dung;Điểm\n1;Trồng rừng;10".encode()).definition()
    covenant["contents"] = [{"id": "I", "title": "Kinh tế", "points": 100, "criteria": criteria}]
    covenant["measures"] = {f"m{one['id']}": {"title": one["title"], **rate} for one in criteria}
    head = account("truong-cum", (None, "board", ""))
    return head, head.open_year("Cụm xã", covenant=upload("covenant.yaml", cr.load(covenant).texts["covenant.yaml"]))


def bonuses(cluster, rows):
    return [rule_of(cluster, row)["each"] for row in rows]


@pytest.mark.parametrize("seed", range(4))
def test_a_stated_rule_comes_back_as_stated_and_follows_new_points(database, seed):
    random = Random(seed)
    each, of_30 = random.choice([("1", 1), ("2%", Fraction("0.6")), ("5%", Fraction("1.5"))])
    most, cap = random.choice([("3", 3), ("20%", 6)])
    standards = random.choice([[20, 20], [45, 20]])
    head, cluster = old_cluster((standards, "Theo Điều 1", "4"), ([50, 20], "Theo Điều 2", "1"))
    state(head, {"each": each, "most": most, "words_hold": "on"}, f"{PAGE}?of=1")

    head.change("setup/criteria/1", {"points": "30"})
    head.change("setup/criteria/2", {"way": "assigned", "better": "lower", "words_only": "on"})

    assert {"each": each, "most": most}.items() <= head.get(f"{PAGE}?of=1").form()[1].items()
    assert bonuses(cluster, "1234") == [each, each, "1", "1"]
    _award, bonus = draft_of(cluster.year).rules.bloc.covenant.nodes["1"].lines
    assert (bonus.settings["each"], bonus.at_most) == (of_30, cap)


def test_a_guessed_per_cent_follows_new_points_and_is_stored_for_all_rows_or_none(database):
    head, cluster = old_cluster(([40, 60], "", "2%"))

    assert "điểm thưởng được tính lại" in head.change("setup/criteria/1", {"points": "50"}).text
    head.change("setup/upload", table_of("1;Trồng rừng 1;50", "2;Trồng rừng 2;30"))
    head.change(PAGE, {"better:1": "lower"})
    assert bonuses(cluster, "12") == ["1", "0.6"]
    state(head, {"below": "nothing"})
    assert bonuses(cluster, "12") == ["2%", "2%"]
    assert "không dùng phần trăm" in head.submit("setup/criteria/1", {"way": "declining"}).text


def test_new_words_reach_just_the_rows_that_had_the_old_ones(database):
    head, cluster = old_cluster(([40, 30], "Theo Điều 1", "1"), ([20], "Theo Điều 12", "1"), ([10], "Theo Điều 1", "3"))

    page = head.submit(head.submit(PAGE, {"each": "2", "wording": "Theo Điều 5"}))

    assert "không khớp với quy tắc ở các dòng: 3." in page.text
    assert "4 Trồng rừng 4: lời quy định đã đổi" in head.change(page, {"better:3": ""}).text
    criteria = draft_of(cluster.year).rules.bloc.covenant.criteria
    assert [one.wording.split()[-1] for one in criteria] == ["5", "5", "12", "5"]
    assert bonuses(cluster, "1234") == ["2", "2", "1", "3"]


@pytest.mark.parametrize(("miss", "answer"), [("0 điểm", {"below": "nothing"}), ("theo tỷ lệ", {"words_hold": "on"})])
def test_a_new_paragraph_is_told_and_settled_once(database, miss, answer):
    head, cluster = open_cluster(WORDS)
    head.change(PAGE, ROWS)
    words = f"Hoàn thành chỉ tiêu được giao: đủ điểm; không đạt: {miss}"
    table = f"TT\tNội dung\tĐiểm\tCách chấm\n1\tTrồng rừng (ha)\t45\t{words}\n2\tHộ “nghèo” (%)\t55\t{words}"

    page = head.change("setup/upload", {"covenant": upload("bang.csv", table)})

    assert page.text.count("cách tính vẫn như cũ") == 1
    assert page.main.xpath(".//a[contains(@href, 'targets?of=1')]")
    state(head, answer)
    assert not draft_of(cluster.year).open_rows


def table_of(*rows):
    return {"covenant": upload("bang.csv", "\n".join(["TT;Nội dung;Điểm", *rows]))}


@pytest.mark.parametrize(("each", "of_60", "of_80"), [("2,5%", "1.5", "2"), ("9", "9", "9")])
def test_only_a_bonus_in_per_cent_follows_new_points(database, each, of_60, of_80):
    head, cluster = open_cluster()
    state(head, RULE | ROWS | UNITS | {"each": each, "most": "20%"})
    report(head, cluster, ["200", "4%"], ["210", "4"])

    head.change("setup/criteria/1", {"points": "60"})
    assert cluster.total("xa-a") == 60 + Fraction(of_60) + 55
    page = head.submit("setup/upload", table_of("1;Hộ “nghèo” (%);55", "2;Trồng rừng (ha);80"))
    head.change(page)

    assert cluster.total("xa-a") == 80 + Fraction(of_80) + 55
    assert [rule_of(cluster, row)["most"] for row in "12"] == ["20%", "20%"]


def test_rows_of_equal_points_do_not_tell_per_cent_from_points(database):
    head, cluster = old_cluster(([50, 50], "", "2%"))

    assert "số điểm thưởng vẫn như cũ" in head.change("setup/criteria/1", {"points": "60"}).text

    assert bonuses(cluster, "12") == ["1", "1"]
    state(head, RULE)
    assert [rule_of(cluster, row)["most"] for row in "12"] == ["10%", "10%"]


def test_the_settings_of_a_content_follow_its_title_or_the_head_is_told(database):
    head, cluster = open_cluster()
    head.change("setup/upload", table_of("I;Kinh tế;60", "1;Rừng;60", "II;Xã hội;40", "2;Y tế;40"))
    head.change("setup/criteria/I", {"bonus": "6", "not_applicable": "full", "combine": "best_of"})
    head.change("setup/criteria/II", {"bonus": "3"})

    page = head.submit("setup/upload", table_of("I;Văn hóa;40", "1;Y tế;40", "II;Kinh tế;60", "2;Rừng;30", "3;Lúa;30"))
    head.change(page)

    culture, economy = draft_of(cluster.year).rules.bloc.covenant.contents
    assert culture.limits.bonus is None
    assert (economy.limits.bonus, economy.not_applicable, economy.combine) == (6, "full", "best_of")
    assert "Kinh tế: bảng không ghi “Thưởng tối đa”" in page.text
    assert "Xã hội: thiết lập “Thưởng tối đa” bị bỏ" in page.text


def test_a_moved_target_is_offered_once(database):
    head, cluster = open_cluster()
    state(head, RULE | ROWS | UNITS)
    report(head, cluster, ["200", "4%"], ["224", "5"])

    page = head.submit("setup/upload", table_of("1;Báo cáo;10", "2;Trồng rừng (ha);45", "3;Hộ “nghèo” (%);55"))
    assert not page.main.xpath(".//select")
    page = head.submit("setup/criteria/2", {"name": "Trồng cây (ha)"})

    (field,) = page.main.xpath(".//select[@name='keys:target:1/1:target']")
    assert field.value_options == ["", "target:2/1:target", "~"]
    assert "target:" not in field.text_content()
    answers = {other.name: other.value_options[1] for other in page.main.xpath(".//select")}
    assert "Đã áp dụng" in head.change(head.submit(page, answers)).text


def test_three_decimals_are_reviewed_as_typed(database):
    head, cluster = open_cluster()
    state(head, RULE | ROWS | UNITS)
    clerk = clerk_of(cluster)

    clerk.fill("xa-a", dict(zip(fields_of(clerk), ["181,028", "4%"], strict=True)))

    assert clerk.get("units/xa-a/review").main.xpath(".//dd/b/text()") == ["181,028", "4%"]
