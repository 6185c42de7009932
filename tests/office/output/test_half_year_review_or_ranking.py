"""A half-year either ranks or reviews progress, and every paper agrees on which."""

import json
import re
from io import BytesIO

import attrs
import docx
import openpyxl
import pytest
from hypothesis import given
from tests.office.docx.provinces import DRIVE, prose
from tests.office.output.reading import english_page, word_tables, word_text
from tests.properties.effort import seeded

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli.papers import papers_command
from covenant_rules._office.docx.account import write_account
from covenant_rules._office.docx.year import Year
from covenant_rules._office.narrative.overview import Overview
from covenant_rules.testing import bloc_years

NAMES = ("An", "Binh", "Cam", "Dong")
DONE = {"An": 874, "Binh": 1130, "Cam": 1010, "Dong": 720}  # of 2,000
GRADES = {"An": 30, "Binh": 40, "Cam": 20, "Dong": 10}
VOTE = {
    "members": 4,
    "denominator": "members",
    "passes": "> 50 %",
    "manner": "open",
    "written": False,
    "quorum": {"share": "none"},
}
ONE_PLACE = {"at_most": 1, "order": "rank", "ties": "undecided", "unused": "lost"}
REVENUE = {
    "id": "1.1",
    "title": "Revenue",
    "points": 60,
    "rule": "core.achievement",
    "with": {"target": 2000},
    "from": {"actual": "done"},
}
PARTY = {"id": "1.2", "title": "Party", "points": 40, "graded": 1}
OPEN_RANK = re.compile(r"(?<![\d,.])[1-4]–[1-4](?![\d,.])")


def parts(name="north", criteria=(REVENUE, PARTY), facts=None, blocs=None, **terms):
    covenant = {
        "covenant": name, "edition": "2026", "title": name, "source": "Plan 1", "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {"done": {"title": "Collected", "unit": "count", "low": 0, "high": 9999}},
        "contents": [{"id": "1", "title": "Tasks", "points": 100, "criteria": list(criteria)}],
        **terms,
    }  # fmt: skip
    awards = {
        "covenant": name,
        "compare": "rounded",
        "classes": [{"id": "a", "title": "Good", "points": ">= 50"}, {"id": "b", "title": "Fair", "points": "< 50"}],
        "awards": [
            {"id": "flag", "title": "Flag", "when": [{"rank": 1}], "quota": ONE_PLACE},
            {"id": "medal", "title": "Medal", "when": [{"points": "> 100"}], "quota": {"at_most": "none"}},
        ],
        "ballots": [{"id": "head", "title": "First vote", **VOTE}, {"id": "vice", "title": "Second vote", **VOTE}],
        "elections": [{"id": "chair", "title": "Chair of 2027", "ballot": "head", "seats": 1, "ties": "undecided"}],
        "facts": facts or {},
    }
    units = [{"unit": unit.lower(), "title": unit, **({"bloc": blocs[unit]} if blocs else {})} for unit in NAMES]
    return {"covenant": covenant, "awards": awards, "registrations": {"covenant": name, "units": units}}


def june(graded=(), done=DONE, stage="half_year", **more):
    files = parts(**more)
    rows = [
        {"unit": unit.lower(), "stage": stage, "done": figure, **({"1.2": GRADES[unit]} if unit in graded else {})}
        for unit, figure in done.items()
    ]
    return cr.score(cr.load(files.pop("covenant"), **files, reports=rows), stage=stage)


def paper(standings, name, **more):
    return word_text(cr.papers(standings, language="en", warnings=[], **more)[f"{name}.docx"])


def has_ranking(data):
    return any(table[0][0] == "Rank" for table in word_tables(data))


def who_ranks(standings):
    """Return whether each of the minutes, the report, the summary and the page has a ranking."""
    papers = cr.papers(standings, language="en", warnings=[])
    documents = [papers[name] for name in papers if name.startswith(("bien-ban", "bao-cao"))]
    documents.append(cr.papers([standings], language="en", warnings=[])["tong-hop.docx"])
    return {*map(has_ranking, documents), bool(english_page(standings).xpath('//*[@id="standings"]'))}


THREE = {unit: DONE[unit] for unit in NAMES[:3]}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("year", "ranks"),
    [
        ({}, False),
        ({"graded": NAMES[:1]}, False),
        ({"graded": NAMES[:2]}, True),  # half is not most
        ({"graded": NAMES}, True),
        ({"graded": NAMES[:1], "done": THREE}, False),
        ({"graded": NAMES, "done": {"An": 874}}, True),  # late units are not counted
        ({"stage": "final"}, True),
    ],
)
def test_every_paper_ranks_unless_most_that_reported_lack_a_criterion(year, ranks):
    assert who_ranks(june(**year)) == {ranks}


@pytest.mark.slow
def test_a_movement_is_never_a_review():
    movement = june(**DRIVE)
    assert OPEN_RANK.search(paper(movement, "bien-ban"))
    assert "LAST SIX MONTHS" not in paper(movement, "bao-cao-so-ket")


@pytest.mark.slow
@seeded(8)
@given(bloc_years(complete=False, mid_year=True))
def test_the_minutes_of_any_half_year_rank_if_its_page_does(year):
    bloc = year.load()
    if "half_year" not in bloc.stages:
        return
    standings = cr.score(bloc, stage="half_year")
    papers = cr.papers(standings, language="en", warnings=[])
    ranking = sum(has_ranking(papers[name]) for name in papers if name.startswith("bien-ban"))
    page = english_page(standings)
    assert ranking == len(page.xpath('//table[@class="standings"]'))
    if not standings.covenant.themed:  # nor has any account a range, whether it ranks or not
        assert "–" not in "".join(page.xpath('//*[@class="chapter"]//*[@class="amount"]//text()'))


@pytest.mark.slow
def test_a_review_tells_how_far_each_plan_has_come():
    now = june(done=THREE)
    before = june(done=dict.fromkeys(NAMES, 1000), edition="2025")
    report = paper(now, "bao-cao-so-ket", previous=before)
    minutes = paper(now, "bien-ban", previous=before)
    page = english_page(now).get_element_by_id("progress").text_content()
    for text in (report, minutes, page):
        assert "50.23 % of the plan" in text  # 3,014 of 6,000
        assert "No report has come from: Dong." in text
        assert not re.search("Flag|Medal|Good|Fair|Chair of|short of|not complete|No unit has reached", text)
        assert not OPEN_RANK.search(text)
    assert "An\n2,000\n874\n43.7 %" in report
    assert "reaching 43.7 % of the target" in page
    for text in (report, page):
        assert text.count("Party") == text.count("No figures yet: “1.2. Party”.") == 1
    for text in (report, minutes):
        assert "up 14 " in text
    assert re.findall(r"(?m)^[IV]+(?=\. )", report) == ["I", "II", "III", "IV"]
    assert "IV. TASKS FOR THE LAST SIX MONTHS" in report


@pytest.mark.slow
def test_the_page_of_a_review_has_no_rank_class_or_open_award():
    page = english_page(june())
    text = page.get_element_by_id("main").text_content()
    assert not re.search(r"Standings|rank \S*\d|Flag|Good|Chair of", text)
    assert {link[1:] for link in page.xpath("//nav//a/@href")} <= set(page.xpath("//@id"))


@pytest.mark.slow
def test_a_sure_award_keeps_its_line():
    standings = june(done={"An": 2000, "Binh": 200, "Cam": 201, "Dong": 202})  # 60 points against at most 46.06
    assert who_ranks(standings) == {False}
    assert "Flag (half-year, provisional): An." in paper(standings, "bien-ban")
    assert "Flag (half-year, provisional): An." in paper([standings], "tong-hop")
    proposal = paper(standings, "to-trinh")
    assert "Flag" in proposal
    assert not re.search(r"\d–\d", proposal)
    assert english_page(standings).xpath('//*[@id="awards"]//tbody//th//text()') == ["Flag"]


@pytest.mark.slow
def test_a_scored_half_year_drops_only_the_lines_that_say_nothing():
    minutes = paper(june(graded=NAMES), "bien-ban")
    assert "Flag (half-year, provisional): Binh." in minutes
    assert "73.90" in minutes  # 60 × 1,130/2,000 + 40
    assert "Good" in minutes
    assert not re.search("Medal|Chair of", minutes)
    december = paper(june(graded=NAMES, stage="final"), "bien-ban")
    assert "Medal: nobody." in december
    assert "Chair of 2027" in december


@pytest.mark.slow
def test_a_review_has_the_files_of_a_scored_half_year_and_its_workbook_still_ranks():
    review = cr.papers(june(), language="en", warnings=[])
    assert list(review) == list(cr.papers(june(graded=NAMES), warnings=[]))
    assert "Flag" not in word_text(review["to-trinh.docx"])
    assert june()["an"].position.shown == "1–4"
    assert "Total: 26.22–66.22" in june()["an"].ledger.text("en")  # 60 × 874/2,000, and up to 40 more


@pytest.mark.slow
def test_the_years_end_still_names_a_shortfall():
    report = paper(june(stage="final"), "bao-cao-tong-ket")

    assert "of the plan (8,000), short of it by" in report
    assert "An\n2,000\n874\n43.7 %" in report


@pytest.mark.slow
def test_a_stored_template_still_gets_its_ranking(tmp_path):
    template = docx.Document()
    for line in (
        "{%p for ranking in rankings %}",
        "{{p ranking.table }}",
        "{%p endfor %}",
        "{{p comparison }}",
        "{{ notes | length }} notes",
    ):
        template.add_paragraph(line)
    template.save(tmp_path / "bao-cao.docx")
    text = paper(june(), "bao-cao-so-ket", templates=tmp_path, previous=june(edition="2025"))
    assert len(OPEN_RANK.findall(text)) == 3 * len(NAMES)
    assert not re.search(r"\b0 notes", text)


@pytest.mark.slow
def test_a_summary_ranks_only_the_blocs_that_do():
    alone = paper([june(), june(name="south", done=THREE)], "tong-hop")
    assert re.findall(r"(?m)^[IV]+\. \w+", alone) == ["I. RESULTS", "II. ASSESSMENT", "III. TASKS"]
    assert "No report has come from: Dong." in alone
    mixed = paper([june(), june(name="south", graded=NAMES)], "tong-hop")
    assert re.findall(r"(?m)^[IV]+(?=\. )", mixed) == ["I", "II", "III", "IV", "V", "VI"]
    assert "73.90" in mixed
    assert not OPEN_RANK.search(mixed)


@pytest.mark.slow
def test_a_summary_names_targets_without_figures_in_one_sentence():
    rate = {"points": 20, "rule": "core.achievement", "with": {"target": 10}}
    criteria = [
        REVENUE,
        *(
            {"id": f"1.{n}", "title": name, "from": {"actual": name}, **rate}
            for n, name in ((2, "roads"), (3, "wells"))
        ),
    ]
    measures = {name: {"title": name, "unit": "count", "low": 0, "high": 9999} for name in ("done", "roads", "wells")}
    text = paper([june(criteria=criteria, measures=measures)], "tong-hop")
    assert [line for line in text.splitlines() if "Roads" in line] == ["No figures yet: “Roads”; “Wells”."]


@pytest.mark.slow
def test_each_bloc_of_one_covenant_decides_for_itself():
    standings = june(graded=NAMES[:2], blocs=dict(zip(NAMES, ("East", "East", "West", "West"), strict=True)))
    papers = cr.papers(standings, language="en", warnings=[])
    assert [has_ranking(papers[name]) for name in sorted(papers) if name.startswith("bien-ban")] == [True, False]
    page = english_page(standings)
    assert "Cam" not in page.get_element_by_id("standings").text_content()
    assert "Binh" not in page.get_element_by_id("progress").text_content()


@pytest.mark.slow
def test_a_heading_stays_with_the_criteria_that_have_figures():
    group = {"id": "1.A", "title": "Building", "points": 100, "criteria": [PARTY, REVENUE]}
    lines = prose(cr.papers(june(criteria=[group]), language="en", warnings=[])["bao-cao-so-ket.docx"]).splitlines()
    assert "Building" in lines[lines.index("1.1. Revenue") - 1]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("stage", "said", "unsaid"), [("half_year", "“1.2. Party”", "W571"), ("final", "W571", "Party")]
)
def test_the_command_names_the_open_criteria_in_place_of_a_warning(tmp_path, capsys, stage, said, unsaid):
    for name, values in parts().items():
        (tmp_path / f"{name}.yaml").write_text(json.dumps(values), encoding="utf-8")
    rows = (f"{unit.lower()},{stage},{figure}\n" for unit, figure in DONE.items())
    (tmp_path / "reports.csv").write_text("unit,stage,done\n" + "".join(rows), encoding="utf-8")
    papers_command(tmp_path, out=tmp_path / "out", only="bien-ban", lang="en")
    printed = capsys.readouterr().err
    assert said in printed
    assert unsaid not in printed


@pytest.mark.slow
def test_a_report_names_who_registered():
    standings = june(facts={"registered": {"flag": ["cam", "dong"]}})
    assert "2/4 units registered for “Flag”: Cam; Dong." in paper(standings, "bao-cao-so-ket")


@pytest.mark.slow
def test_ballots_follow_the_rules_with_the_most_votes_first_and_their_note():
    counts = {
        "vice": {"stated": ["binh"], "source": "A newspaper"},
        "head": {"present": 4, "votes": {"binh": 1, "dong": 3}, "source": "Second round; the first was tied."},
    }
    minutes = paper(june(graded=NAMES, stage="final", facts={"ballots": counts}), "bien-ban")
    head, vice = re.findall(r"(?m)^- \w+ vote:.*", minutes)
    assert re.search(r"^- First vote.*Dong: 3 .*Binh: 1 .*; note: Second round; the first was tied\.$", head)
    assert "newspaper" not in vice


@pytest.mark.slow
def test_no_more_than_four_proposals_are_kept_with_the_signatures():
    files = parts()
    files["awards"]["awards"] = [
        {"id": f"a{n}", "title": f"Prize {n}", "when": [{"rank": 1}], "quota": ONE_PLACE} for n in range(6)
    ]
    rows = [{"unit": unit.lower(), "done": DONE[unit], "1.2": GRADES[unit]} for unit in NAMES]
    standings = cr.score(cr.load(files.pop("covenant"), **files, reports=rows))
    paragraphs = docx.Document(BytesIO(cr.render(standings, "docx", language="en"))).paragraphs
    kept = [
        one.text
        for one in paragraphs
        if one.style.paragraph_format.keep_with_next and re.match("- (Prize|Class)", one.text)
    ]
    assert kept == [f"- Prize {n}: Binh." for n in (2, 3, 4, 5)]


@pytest.mark.slow
def test_a_review_speaks_of_no_rank_and_shows_no_range_of_points():
    review = june(done=THREE)
    page = english_page(review)
    texts = [paper(review, name) for name in ("bao-cao-so-ket", "bien-ban", "to-trinh")]
    for text in (*texts, page.xpath('//*[@role="note"]')[0].text_content()):
        assert "The results of the half-year are provisional" in text
        assert not re.search(r"ranks|\d–\d", text)
    assert not re.search(r"\d", "".join(page.xpath('//details[@class="unit"]/summary//text()')))
    assert "4 units" not in texts[1]  # only three have reported


@pytest.mark.slow
def test_a_half_year_that_ranks_keeps_its_notice_and_the_range_of_a_late_unit():
    standings = june(graded=NAMES, done=THREE)
    report = cr.papers(standings, language="en", warnings=[])["bao-cao-so-ket.docx"]
    assert "points, ranks, classes and awards are provisional" in word_text(report)
    assert ["Dong", "0–40"] in [list(row) for table in word_tables(report) for row in table]
    assert "0–100" in "".join(english_page(standings).xpath('//details[@id="unit-dong"]/summary//text()'))


@pytest.mark.slow
def test_a_blank_form_is_told_like_no_form():
    blank = june(done=THREE | {"Dong": None})
    assert "not complete" not in paper(blank, "bao-cao-so-ket")


@pytest.mark.slow
@pytest.mark.parametrize(("name", "both"), [("Binh", "An, Binh"), ("Trade, Tourism", "An; Trade, Tourism")])
def test_a_name_with_a_comma_is_set_apart_from_its_equals(name, both):
    files = parts()
    files["registrations"]["units"][1]["title"] = name
    done = DONE | {"An": 1130}
    rows = [{"unit": unit.lower(), "stage": "half_year", "done": figure} for unit, figure in done.items()]
    review = cr.score(cr.load(files.pop("covenant"), **files, reports=rows), stage="half_year")
    assert f"Best: {both} (" in paper(review, "bao-cao-so-ket")
    assert f"{both}: " in english_page(review).get_element_by_id("progress").text_content()


def own_targets(*targets, stage="half_year"):
    """Return a year whose units each registered (title, unit, better, target, result), and lack a year-end mark."""
    slot = m.Slot(unfilled="pending", with_={"below": "proportion"})
    criteria = [m.Criterion("1", "Own target", 80, registered=slot), m.Criterion("2", "Party", 20, graded=1)]
    units, rows, measures = [], [], {}
    for name, (title, unit, better, target, result) in zip(NAMES, targets, strict=False):
        figure = f"of-{name.lower()}"
        filling = m.Filling(title=title, indicator=m.Indicator(figure, better), with_={"target": target})
        measures[figure] = m.Measure(title, unit, low=0, high=100 if unit == "percent" else 9999)
        units.append(m.Registration(name.lower(), name, slots={"1": filling}))
        rows.append({"unit": name.lower(), "stage": stage, figure: result})
    bloc = cr.load(cr.covenant_of("Covenant of 2026", criteria, measures=measures), registrations=units, reports=rows)
    return cr.score(bloc, stage=stage)


FOREST = ("Forest (ha)", "number", "higher", 120, 48)
ACCIDENTS = ("Accidents (cases)", "count", "lower", 40, 35)
BROKEN = ("Fires (cases)", "count", "lower", 4, 5)


@pytest.mark.parametrize(
    ("target", "in_june", "in_december"),
    [
        (FOREST, "48, reaching 40 % of the target (120)", "short of the target"),
        (ACCIDENTS, "35, still within the year's limit (40)", "which meets it"),
        (("Accidents", "count", "lower", 40, 40), "40, still within the year's limit (40)", "meeting the target"),
        (BROKEN, "which misses it", "which misses it"),
        (("On time", "percent", "higher", 95, 90), "short of the target", "short of the target"),
        (("Late", "percent", "lower", 5, 3), "which meets it", "which meets it"),
    ],
)
def test_an_account_judges_in_june_only_what_june_decides(target, in_june, in_december):
    assert in_june in own_targets(target)["an"].ledger.text("en")
    assert in_december in own_targets(target, stage="final")["an"].ledger.text("en")


def test_a_rate_of_completion_is_no_shortfall_in_junes_account():
    plan = REVENUE | {"with": {"target": 100}}
    measures = {"done": {"title": "Plan done", "unit": "percent", "low": 0, "high": 999}}
    year = {"criteria": (plan, PARTY), "measures": measures, "done": {"An": 41}}
    assert "41 %, against the target of 100 %" in june(**year)["an"].ledger.text("en")
    assert "short of" in june(**year, stage="final")["an"].ledger.text("en")


CEILING = REVENUE | {"rule": "core.target_met", "with": {"target": 1100, "better": "lower"}}  # only Binh is above it


@pytest.mark.parametrize(("year", "is_advised"), [({}, False), ({"stage": "final"}, True), (DRIVE, True)])
def test_june_does_not_advise_undoing_what_has_happened(year, is_advised):
    assert ("fell to 1,100" in june(criteria=(CEILING, PARTY), **year)["binh"].ledger.text("en")) == is_advised


@pytest.mark.parametrize(
    ("target", "advice"), [(FOREST, "rose to 120"), (("Late", "percent", "lower", 5, 8), "fell to 5 %")]
)
def test_june_advises_what_the_other_months_can_bring(target, advice):
    assert advice in own_targets(target)["an"].ledger.text("en")


@pytest.mark.slow
def test_a_review_does_not_call_a_content_reached_while_its_ceiling_may_break():
    contents = [
        {"id": "1", "title": "Order", "points": 60, "criteria": [CEILING]},
        {"id": "2", "title": "Building", "points": 40, "criteria": [PARTY]},
    ]
    report = paper(june(contents=contents), "bao-cao-so-ket")
    assert "reached the standard points" not in report
    assert "3/4 units are still within the year's limit. 1/4 units broke the limit" in report
    assert "broke the limit" not in paper(june(contents=contents, **DRIVE), "bao-cao-so-ket")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("done", "results"),
    [
        ({"An": 52, "Binh": 61, "Cam": 44}, "the results of 3 units range from 44 % to 61 %."),
        ({"An": 50, "Binh": 50}, "2 units each have a result of 50 %."),
    ],
)
def test_junes_summary_gives_the_rates_that_it_cannot_add_and_calls_nobody_ranked(done, results):
    plan = REVENUE | {"with": {"target": 100}}
    measures = {"done": {"title": "Plan done", "unit": "percent", "low": 0, "high": 999}}
    summary = paper([june(criteria=(plan, PARTY), measures=measures, done=done)], "tong-hop")
    assert f"Revenue: {results}" in summary
    assert "ranked" not in summary


def test_the_account_of_a_movement_keeps_its_shortfall():
    assert "short of the target of 2,000 by 1,126" in june(**DRIVE)["an"].ledger.text("en")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("targets", "count"),
    [
        (
            (ACCIDENTS, ACCIDENTS, BROKEN),
            "After six months, 2/3 units are still within the year's limit.1/3 units broke the limit, and so missed the target.",
        ),
        ((ACCIDENTS, FOREST, ("Wells", "count", "higher", 9, 9)), "1/3 units met the target."),
        ((ACCIDENTS, FOREST, FOREST), ""),
        ((BROKEN, FOREST, FOREST), ""),
    ],
)
def test_only_units_that_all_have_a_limit_are_counted_as_within_it(targets, count):
    progress = english_page(own_targets(*targets)).get_element_by_id("progress").text_content()
    assert "".join(re.findall(r"(?:After six months, )?(?:\d/\d units|No unit) [^.]*\.", progress)) == count


@pytest.mark.slow
def test_a_review_counts_only_the_units_that_reported_and_lists_none_by_its_points():
    plan = {"id": "1.1", "title": "Plan", "points": 60, "rule": "core.target_met", "from": {"actual": "done"},
            "with": {"target": 1000, "better": "higher"}}  # fmt: skip
    contents = [
        {"id": "1", "title": "Tasks", "points": 60, "criteria": [plan]},
        {"id": "2", "title": "Building", "points": 40, "criteria": [PARTY]},
    ]
    review = june(done=THREE, contents=contents)
    report = paper(review, "bao-cao-so-ket")
    for text in (
        report,
        paper([review], "tong-hop"),
        english_page(review).get_element_by_id("progress").text_content(),
    ):
        assert set(re.findall(r"\d/\d units", text)) == {"2/3 units"}
    assert not re.search("In detail|scored \\d", report)
    assert report.count("Dong") == 2  # among the members, and as having sent nothing
    assert "In detail: Binh, Cam each scored 60" in paper(june(graded=NAMES, contents=contents), "bao-cao-so-ket")


@pytest.mark.slow
def test_the_page_and_the_account_of_a_review_ask_for_nothing_and_have_no_range():
    files = parts()
    rows = [
        {"unit": unit.lower(), "stage": stage, "done": DONE[unit]} for unit in THREE for stage in ("self", "half_year")
    ]
    review = cr.score(cr.load(files.pop("covenant"), **files, reports=rows), stage="half_year")
    page = english_page(review)
    assert "Collected: 874" in page.find_class("facts")[0].text_content()
    for text in (page.get_element_by_id("main").text_content(), word_text(write_account(Year(review, "en"), "an"))):
        assert "26.22" in text
        assert not re.search(r"\d–\d|\d to [+−]\d|[Mm]issing|A range holds", text)
    assert page.xpath('//details[@class="unit"]/@id') == [f"unit-{name.lower()}" for name in NAMES]
    assert review["an"].ledger.to_dict()["total"] == ["26.22", "66.22"]


def test_what_was_read_names_in_a_review_only_the_silent():
    review = cr.describe_reports(june(done=THREE), language="en")
    assert "No report has come from: Dong." in review
    assert "An; Binh" not in review
    assert "An; Binh" in cr.describe_reports(june(done=THREE, stage="final"), language="en")


@pytest.mark.slow
def test_rules_of_awards_that_the_record_lacks_only_name_people():
    facts = {"registered": {"flag": ["cam"]}, "ballots": {"head": {"present": 4, "votes": {"dong": 4}}}}
    whole = june(graded=NAMES, facts=facts)
    assert all(word in paper(whole, "bien-ban") for word in ("Flag", "Good", "First vote"))
    texts = {name: text for name, text in whole.bloc.texts.items() if name != "awards.yaml"}
    added_later = attrs.evolve(whole, bloc=attrs.evolve(whole.bloc, texts=texts))
    assert not re.search("Flag|Good|First vote", paper(added_later, "bien-ban") + paper(added_later, "to-trinh"))
    assert "registered for “Flag”: Cam." in paper(added_later, "bao-cao-so-ket")


@pytest.mark.slow
@pytest.mark.parametrize(("year", "says_it"), [({}, True), ({"stage": "final"}, False), (DRIVE, False)])
def test_the_excel_form_of_june_says_which_months_it_covers(tmp_path, year, says_it):
    standings = june(**year)
    cr.write_form(standings.bloc, tmp_path / "form.xlsx", unit="an", stage=standings.stage, language="en")
    cells = openpyxl.load_workbook(tmp_path / "form.xlsx").worksheets[0]["A"]
    assert any("first six months; leave blank" in str(cell.value) for cell in cells) == says_it


@pytest.mark.slow
@pytest.mark.parametrize(
    ("year", "heading"),
    [
        ({"title": "Khối Nội chính"}, "Sơ kết 6 tháng đầu năm thực hiện\nGiao ước thi đua Khối Nội chính năm 2026"),
        (
            {"title": "Các trường THPT", "stage": "final"},
            "Tổng kết thực hiện\nGiao ước thi đua Các trường THPT năm 2026",
        ),
        ({"title": "Bản giao ước của Cụm 2"}, "Sơ kết 6 tháng đầu năm thực hiện\nBản giao ước của Cụm 2 năm 2026"),
        ({"title": "Quy chế thi đua", "stage": "final"}, "Tổng kết thực hiện\nQuy chế thi đua năm 2026"),
        (
            {"title": "Khối 1", "year": {"from": "2026-01-01", "to": "2030-12-31"}},
            "Sơ kết thực hiện\nGiao ước thi đua Khối 1 năm 2026–2030",
        ),
        ({"title": "Trồng cây", **DRIVE}, "Sơ kết phong trào thi đua theo chuyên đề\nTrồng cây ("),
    ],
)
def test_a_heading_names_the_covenant_and_its_months(year, heading):
    papers = cr.papers(june(**year), warnings=[])
    report = next(name for name in papers if name.startswith("bao-cao"))
    assert f"BÁO CÁO\n{heading}" in word_text(papers[report])
    covenant = word_text(papers["giao-uoc.docx"])
    name = heading.partition("\n")[2]
    assert f"Kèm theo {name}" in covenant
    assert "GIAO ƯỚC THI ĐUA\nGiao ước thi đua" not in covenant


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "unit", "said"),
    [
        ("Kiến nghị (kiến nghị)", "count", "Kiến nghị: 63 kiến nghị, "),
        ("Số cây trồng mới (cây)", "count", "Số cây trồng mới: 63 cây, "),
        ("Thu ngân sách (tỷ đồng)", "money", "Thu ngân sách: 63 tỷ đồng, "),
        ("Đúng hạn (%)", "percent", "Đúng hạn: 63%, "),
        ("Số vụ (hình sự)", "count", "Số vụ (hình sự): 63, "),  # these brackets hold no unit
    ],
)
def test_a_result_says_its_unit_once_after_the_number(title, unit, said):
    standings = own_targets((title, unit, "higher", 60, 63), FOREST, stage="final")
    assert next(Overview(standings, "vi").achievements(standings["an"].card)).startswith(said)
    bare, _, result = said.rstrip(", ").partition(": ")
    report = cr.papers(standings, warnings=[])["bao-cao-tong-ket.docx"]
    assert f"Đã đạt chỉ tiêu đăng ký: “{bare}” {result} (" in word_text(report)
    (row,) = (row for table in word_tables(report) for row in table if row[0] == f"1. {bare}")
    assert row[2] == result


@pytest.mark.slow
@pytest.mark.parametrize(
    ("title", "goal"), [("Thu so với dự toán năm", "dự toán"), ("Lập dự toán đúng hạn", "chỉ tiêu")]
)
def test_a_report_calls_a_budgets_target_what_its_title_does(title, goal):
    plan = REVENUE | {"with": {"target": 100}}
    measures = {"done": {"title": title, "unit": "percent", "low": 0, "high": 999}}
    standings = june(criteria=(plan, PARTY), measures=measures, done={"An": 52, "Binh": 61, "Cam": 44})

    report = word_text(cr.papers(standings, warnings=[])["bao-cao-so-ket.docx"])

    assert f"Binh (61% {goal})" in report
    assert f"Đạt 44% {goal}" in report


@pytest.mark.slow
def test_the_report_says_in_what_its_units_take_part():
    report = word_text(cr.papers(june(), warnings=[])["bao-cao-so-ket.docx"])
    assert "Có 4 đơn vị tham gia giao ước thi đua: " in report
