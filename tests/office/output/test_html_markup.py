"""What the page says and is made of, read without a browser."""

import re
import sys
from base64 import b64encode
from hashlib import sha256
from html.parser import HTMLParser

import pytest
from tests.office.output.blocs import REPORTS, SHEET, SPECS, UNITS, write_hostile

import covenant_rules as cr
from covenant_rules._analysis.reasons import find_loss_reasons
from covenant_rules._common.language import Text
from covenant_rules._office.html.markup import both, coded
from covenant_rules._office.html.page import Scope, missing_items, render_page, spread
from covenant_rules._office.narrative.advice import reasons_sections

MODERATE = 400_000  # bytes; the demo's page has six units with some 120 entries, in two languages


@pytest.fixture(scope="module")
def hostile(tmp_path_factory):
    return write_hostile(tmp_path_factory.mktemp("hostile"))


@pytest.fixture(scope="module")
def standings(hostile):
    return cr.score(cr.load(hostile), stage="final")


def plain(folder, sheet=SHEET, reports=REPORTS):
    """Leave the same bloc with harmless words in *folder*, and load it."""
    for name, text in (("covenant.yaml", sheet), ("registrations.yaml", UNITS), ("reports.csv", reports)):
        (folder / name).write_text(re.sub(r"\[(\d)\]", r"lời \1", text), encoding="utf-8")
    return cr.load(folder)


class Reader(HTMLParser):
    """Notes every tag with its attributes, and the text of the style sheet."""

    def __init__(self, text):
        super().__init__()
        self.tags, self.style, self.styling = [], "", False
        self.feed(text)

    def handle_starttag(self, tag, attrs):
        self.tags.append((tag, dict(attrs)))
        self.styling = tag == "style"

    def handle_endtag(self, tag):
        self.styling = False

    def handle_data(self, data):
        self.style += data if self.styling else ""


def test_the_page_is_made_of_text_and_shapes(standings):
    """No script, no style of an element, no event, no address but places in the page: nothing to load, nothing to run."""
    found = Reader(render_page(standings, "vi").decode())
    names = {tag for tag, _ in found.tags}
    assert not names & {"script", "img", "iframe", "object", "embed", "link", "form", "base", "text", "use"}
    for tag, attributes in found.tags:
        assert "style" not in attributes
        assert not any(name.startswith("on") for name in attributes)
        assert attributes.get("href", "#").startswith("#"), tag


def test_the_policy_allows_the_style_sheet_alone(standings):
    """The page forbids everything but the style sheet with the very hash of its own."""
    found = Reader(render_page(standings, "vi").decode())
    (policy,) = [a["content"] for t, a in found.tags if a.get("http-equiv") == "Content-Security-Policy"]
    digest = b64encode(sha256(found.style.encode()).digest()).decode()
    assert policy == f"default-src 'none'; style-src 'sha256-{digest}'; base-uri 'none'; form-action 'none'"


@pytest.mark.bulk
def test_the_same_result_gives_the_same_page(standings):
    """No time, no place, no order of chance: two pages of one result are the same bytes."""
    assert render_page(standings, "vi") == render_page(standings, "vi")


@pytest.mark.bulk
def test_the_page_names_no_folder(hostile):
    """Of the files that warnings are about only the name is told."""
    bloc = cr.load(SPECS.parents[1] / "nam-dinh/noi-chinh/2023")
    text = render_page(cr.score(bloc), "vi").decode()
    assert ".yaml:" in text
    assert str(SPECS.parents[1]) not in text


@pytest.mark.slow
def test_the_page_is_of_moderate_size():
    """The demo's page can be sent by mail."""
    written = render_page(cr.score(cr.load(SPECS / "2017-illustration")), "vi")
    assert 50_000 < len(written) < MODERATE


def test_spread_names_the_highest_and_the_lowest(tmp_path):
    """Between ranked units: content 1 from d (10 - 4 x 0.5 = 8) to b (penalty lifted: 10), content 2 from d (9) to b (stated 10)."""
    found = spread(cr.score(plain(tmp_path), stage="final"))
    told = [(max(r.points), r.most.vi, min(r.points), r.least.vi) for r in found.rows]
    assert told == [(10, "lời 2", 8, "lời 7"), (10, "lời 2", 9, "lời 7")]
    # 8 of 10 points are 80 per cent; nobody is above the standard.
    assert found.scale == (80, 100)
    assert found.skipped == ()


def test_spread_leaves_out_what_is_not_known(tmp_path):
    """A content that lacks evidence of a ranked unit is not compared, and the page says so."""
    bloc = plain(tmp_path, reports=REPORTS.replace("d,final,m,2,\n", ""))
    found = spread(cr.score(bloc, stage="final"))
    assert [row.content.id for row in found.rows] == ["1"]
    assert found.skipped == ("2",)


def test_stages_stand_side_by_side(tmp_path):
    """Unit d: 20 by itself, 8 + 9 = 17 in the end; it put itself 3 too high."""
    bloc = plain(tmp_path)
    from covenant_rules._analysis.review import review_stages
    from covenant_rules._office.narrative.review import ReviewWording

    speaker = ReviewWording(review_stages(bloc))
    total = speaker.printed_review.units[-1].rows[0]
    assert [(points.vi, change and change.vi) for points, change in speaker.cells(total)] == [
        ("20,00", None),
        ("17,00", "−3,00"),
    ]
    assert speaker.delta(speaker.printed_review.inflation[0].units["d"]).en == "+3.00"
    assert (
        "Tự chấm cao hơn" in cr.render(cr.score(bloc), "html").decode()
    )  # the heading says why its sign is the other one


def test_what_is_missing_says_where_and_why(tmp_path):
    """A figure that the report lacks and one that was rejected are told with criterion and reason."""
    sheet = SHEET.replace("from: {count: m}}", "from: {count: m}, when_invalid: pending}")
    reports = REPORTS.replace("d,final,n,4,\n", "").replace(
        "d,final,m,2,", "d,final,m,2,\nd,final,invalid:m,có,chưa ký"
    )
    bloc = plain(tmp_path, sheet, reports)
    card, reported = cr.score(bloc, stage="final")["d"].card, bloc.at("final")
    told = [(one.title.vi, one.where, one.why.vi) for one in missing_items(card, reported)]
    assert told == [
        ("lời 1", ("1.1",), "báo cáo chưa có số liệu này"),
        ("lời 3", ("2.1",), "không được chấp nhận: chưa ký"),
    ]


def test_a_registration_without_a_day_says_so(tmp_path):
    """How late a registration was is not the report's to tell: what is missing is its day."""
    late = "rule: core.per_day, with: {each: 1}, from: {days: registration.days_late}}"
    sheet = re.sub(r"rule: [\w.]+,[^\n]*from: {count: m}}", late, SHEET)
    assert late in sheet
    bloc = plain(tmp_path, sheet, "\n".join(one for one in REPORTS.split("\n") if ",m," not in one))
    card, reported = cr.score(bloc, stage="final")["d"].card, bloc.at("final")
    told = [(one.title.vi, one.why.vi) for one in missing_items(card, reported)]
    assert told == [("Số ngày đăng ký trễ", "bản đăng ký chưa ghi ngày ký, hoặc bản giao ước chưa ghi hạn đăng ký")]


def test_one_unit_alone(standings):
    """A page about one unit holds its account and no other, and within it one criterion alone where that is asked."""
    text = render_page(standings, "en", scope=Scope("b", "2")).decode()
    assert 'id="unit-b"' in text
    assert 'id="unit-a"' not in text
    assert 'id="standings"' not in text
    assert "<h5><span>2." in text
    assert "<h5><span>1." not in text


def test_a_bar_is_as_long_as_its_points(tmp_path):
    """Unit d has 8 + 9 of the 20 points that the best has: 400 and 450 of the 1000 that the longest bar is wide."""
    text = render_page(cr.score(plain(tmp_path), stage="final"), "vi").decode()
    bars = re.findall(r'<div class="bar"><svg [^>]*aria-hidden="true">(.*?)</svg>', text)
    rects = re.findall(r'class="(\w+)" x="(\d+)" width="(\d+)"', bars[2])
    assert rects == [("c0", "0", "400"), ("c1", "400", "450")]


@pytest.mark.parametrize(("environment", "total"), [("vi_VN.UTF-8", "Tổng điểm"), ("en_GB.UTF-8", "Total")])
def test_notebooks_show_fragments(standings, monkeypatch, environment, total):
    """Standings, cards and accounts show themselves in the language of the environment, escaped, without a template engine."""
    for name in ("LC_ALL", "LC_MESSAGES"):
        monkeypatch.delenv(name, raising=False)
    monkeypatch.setenv("LANG", environment)
    monkeypatch.setitem(sys.modules, "jinja2", None)
    result = standings["a"]
    for shown in (standings, result.card, result.ledger):
        fragment = shown._repr_html_()
        found = Reader(fragment)
        assert total in fragment
        assert {"table", "caption", "td"} <= {tag for tag, _ in found.tags}
        assert not {"script", "img", "h1", "a"} & {tag for tag, _ in found.tags}
    # a: 10 - 0.5 and 10 - 0.5
    assert '<td class="amount">19</td>' in result.card._repr_html_()
    assert '<td class="amount">19.00</td>' in standings._repr_html_().replace(",", ".")


def test_code_in_messages_is_set_as_code_and_stays_text():
    """What a message names in backticks is code on the page; markup in it is shown, not made."""
    assert coded(both(Text.same("sửa `scale`"))) == "sửa <code>scale</code>"
    found = coded(both(Text(vi="mã `<b>`", en="id `a`")))
    assert found == '<span lang="vi">mã <code>&lt;b&gt;</code></span><span lang="en">id <code>a</code></span>'


@pytest.mark.parametrize(
    ("best", "told"), [(10, "best: U0; U1; U2; U3; U4; U5; U6; U7; U8; U9"), (11, "best: 11 units")]
)
def test_many_best_units_are_counted(best, told):
    """Advice names ten units that have the most points; of more it says how many they are."""
    covenant = cr.covenant_of("Marks", [cr.Criterion("work", "Work", 10, graded=1)])
    rows = [{"unit": "last", "work": 5}, *({"unit": f"U{n}", "work": 9} for n in range(best))]
    bloc = cr.load(covenant, reports=rows)
    cards = {result.unit: result.card for result in cr.score(bloc)}
    _, behind = reasons_sections(find_loss_reasons(bloc, [*cards.values()], "last"), cards)
    assert told in behind.lines[0].en
