"""Records that a release really wrote are explained by the correction that changed their results, and no others are."""

import json
import lzma
import re
from io import BytesIO
from pathlib import Path

import openpyxl
import polars as pl
import pytest
from attrs import fields
from tests.engine.awards.blocs import given, scored
from tests.office.output.reading import word_text

import covenant_rules as cr
from covenant_rules._common.semantics import undoing
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._office.cli import run
from covenant_rules._records.corrections import all_corrections, decisive_corrections
from covenant_rules._records.record import read, serialize_record

HERE = Path(__file__).parent
RELEASED = HERE.parents[1] / "released"
RECORDS = {
    "dot-may-group-thousands": RELEASED / "666de8e/records/corrected-thousands-with-a-dot.json",
    "idle-keys-refused": RELEASED / "666de8e/records/corrected-weight-in-a-sum.json",
    "mark-can-say-no": RELEASED / "666de8e/records/corrected-does-not-apply-no.json",
    "other-currency-is-read": RELEASED / "7a01b04-more/records/thousands.json",
    "reason-alone-means-yes": RELEASED / "dc4eef3/records/reason-only-counted-as-no.json",
    "rescale-keeps-bonus": RELEASED / "666de8e/records/corrected-rescale-lifts-bonus.json",
    "rescale-whole-content": RELEASED / "666de8e/records/corrected-rescale-whole-content.json",
    **{path.stem: path for path in HERE.glob("corrections/*.json")},
}
# The covenant of an old record keeps these rules after its replay.
IN_FORMULAS = [
    "entered-points-keep-caps",
    "emptied-content-keeps-standard",
    "points-alone-keep-caps",
    "doing-better-never-costs",
    "bonus-beside-a-mean-counts",
]
# These change what is taken from a source or a workbook. A record holds what was taken, so it verifies as it is: see tests/load/links.
IN_SOURCES = {
    "short-form-keeps-target",
    "same-cause-replaces-its-line",
    "vetoes-follow-links",
    "violations-follow-their-unit",
    "merged-label-is-no-unit",
    "scale-before-digits-is-read",
    "renumbering-is-followed",
    "title-names-its-own-sort",
    "answers-keep-their-heading",
    "scores-keep-their-heading",
    "merged-title-keeps-its-column",
    "subtotal-of-a-list-is-no-score",
    "part-is-no-penalty",
    "appraisers-are-no-units",
    "scores-go-to-the-criterion-that-applies",
    "unit-keeps-its-days",
    "default-hides-no-case",
    "province-knows-mergers",
}


@pytest.mark.slow
@pytest.mark.parametrize(
    "correction",
    [one for one in all_corrections() if one.name not in IN_SOURCES and not one.in_rules],
    ids=lambda correction: correction.name,
)
def test_a_record_from_before_a_correction_names_it(correction):
    data = RECORDS[correction.name].read_bytes()
    verification = cr.verify(data)
    assert correction.name in verification.corrections
    recorded = verification.record.parts["results"]
    for document in (verification.standings.to_dict(), json.loads(verification.standings.to_json())):
        for key in ("total", "awards"):
            assert [unit[key] for unit in document["units"]] == [unit[key] for unit in recorded["units"]]

    forged = read(data, "R.json")
    forged.parts["results"]["units"][-1]["total"] = "77.77"
    with pytest.raises(cr.CovenantError, match=r"E715.*states 77\.77"):
        cr.verify(serialize_record(forged))


@pytest.mark.bulk
def test_a_replay_lets_another_spelling_of_a_violation_escape_as_it_once_did():
    """The stored record of this correction shows only its other half, the word for no violation."""
    standings = scored(
        {"a": 90},
        """
awards: [{id: co, title: Flag, when: [{not: {violation: ky-luat}}], quota: {at_most: none}}]
facts: {violations: [{unit: a, kind: Kỉ luật}]}
""",
    )
    assert given(cr.conclude(standings), "co") == []
    with undoing(["violations-by-name"]):
        assert given(cr.conclude(standings), "co") == ["a"]


def test_a_record_that_only_names_a_corrected_profile_verifies():
    """In 0.1.0 a procuracy without cases had 5 × 10 points, and three bonuses of 100 - 95."""
    verification = cr.verify((HERE / "profile-without-work.json").read_bytes())

    assert verification.corrections == ("no-work-no-bonus",)
    assert verification.standings["a"].total == 65


@pytest.mark.parametrize("name", IN_FORMULAS)
def test_the_account_of_an_old_record_adds_up_to_the_total_that_was_decided(name):
    for result in cr.verify(RECORDS[name].read_bytes()).standings:
        assert sum(entry.points.exact for entry in result.ledger.entries) == result.total
        assert "Rounding" not in result.ledger.text("en")


@pytest.mark.slow
def test_papers_and_files_have_the_awards_that_were_decided_while_conclude_has_todays():
    """The record gives two flags, where today's rules raise the quota to three."""
    verification = cr.verify(RECORDS["every-exception-counts"].read_bytes())
    decided = verification.standings
    today = Standings(**{field.name: getattr(decided, field.name) for field in fields(Standings) if field.init})
    assert [unit["unit"] for unit in verification.record.parts["results"]["units"] if unit["awards"]] == ["a", "b"]
    assert given(cr.conclude(decided), "co") == ["a", "b", "c"]

    def printed(standings):
        papers = cr.papers(standings, warnings=[])
        return (
            word_text(papers["bien-ban.docx"]),
            word_text(papers["to-trinh.docx"]),
            cells(papers["xep-hang.xlsx"]),
            word_text(cr.render(standings, "docx")),
            cells(cr.render(standings, "xlsx")),
            cr.render(standings, "html"),
        )

    with undoing(verification.corrections):
        as_in_its_release = printed(today)
    assert printed(decided) == as_in_its_release
    assert all(old != new for old, new in zip(as_in_its_release, printed(today), strict=True))


def cells(workbook):
    return [list(sheet.values) for sheet in openpyxl.load_workbook(BytesIO(workbook))]


def test_new_figures_under_the_covenant_of_an_old_record_get_todays_rules():
    """Two criteria of 10 points have bonuses, which their content caps at 5."""
    decided = cr.verify(RECORDS["entered-points-keep-caps"].read_bytes()).standings
    figures = {"ideas": 5, "prizes": 5, "agreed:1.1": 14, "note": "Hội nghị"}
    rows = [{"unit": "a", **figures}]

    assert cr.evaluate(decided.covenant, figures).decimal == 25
    assert cr.score(cr.with_frame(decided.bloc, rows))["a"].total == 25
    assert cr.score(decided.covenant, pl.DataFrame(rows)).table["total"].item() == 25
    assert decided["a"].total == 14 + 10 + 5


@pytest.mark.parametrize("name", IN_FORMULAS)
def test_the_bloc_of_an_old_record_is_not_recorded_with_other_results(name):
    decided = cr.verify(RECORDS[name].read_bytes()).standings
    with pytest.raises(cr.CovenantError, match="E717"):
        cr.record(decided.bloc)


def test_the_engine_asks_for_exactly_the_listed_corrections():
    source = "\n".join(path.read_text("utf-8") for path in Path(cr.__file__).parent.rglob("*.py"))
    by_text = set(re.findall(r'\bundone\(\s*"([^"]+)"', source))
    constants = dict(re.findall(r'^([A-Z_]+) = "([a-z-]+)"', source, re.MULTILINE))
    by_constant = {constants.get(name) for name in re.findall(r"undone\(\s*([A-Z_]+)", source)}
    listed = {correction.name for correction in all_corrections() if not correction.in_rules}

    assert by_text <= listed  # a constant may also name one step of a correction, or a correction of rules
    assert listed <= by_text | by_constant


def test_verify_shows_the_correction_and_both_results(capsys):
    """Scaling bonus and penalty gave 103.13; with the awards alone scaled to 100, 100 + 3 - 0.5 remain."""
    assert run(["verify", str(RECORDS["rescale-keeps-bonus"]), "--lang", "en"]) == 0

    output = capsys.readouterr().out
    assert "AS DECIDED" in output
    assert re.findall(r"correction `(.*?)`", output) == ["rescale-keeps-bonus"]
    assert re.search(r"xa-a: rank 1, 103.13 points.*\n +today: rank 1, 102.5 points", output)


@pytest.mark.bulk
def test_a_replay_leaves_nothing_behind():
    """What was computed the old way must not be served from a cache afterwards."""
    old = cr.verify(RECORDS["rescale-keeps-bonus"].read_bytes())
    parts = {name: old.record.parts[name].encode() for name in ("covenant.yaml", "registrations.yaml", "reports.csv")}

    bloc = cr.load(parts["covenant.yaml"], registrations=parts["registrations.yaml"], reports=parts["reports.csv"])

    assert old.standings["xa-a"].total * 100 == 10313
    assert cr.score(bloc)["xa-a"].total == 102.5


def test_a_new_record_gets_no_earlier_semantics():
    record = read(RECORDS["rescale-keeps-bonus"].read_bytes(), "R.json")
    record.parts.update(sectors=None, semantics="3")

    with pytest.raises(cr.CovenantError, match="E715"):
        cr.verify(serialize_record(record))


@pytest.mark.parametrize("needed", [[0], [6], [2, 3], [0, 4, 6], list(range(7))], ids=str)
def test_just_the_decisive_corrections_are_found(needed):
    assert decisive_corrections(list(range(7)), lambda undone: set(needed) <= set(undone)) == needed


def test_a_record_whose_computed_numbers_moved_without_effect_verifies():
    """In 0.7.0 a fall of `9.35 - 8.55` passed a target of `8.35 - 8.05`, as it does today."""
    verification = cr.verify((HERE / "computed-numbers-without-effect.json").read_bytes())

    assert verification.standings["a"].total == 10


def test_a_record_that_ranked_a_merged_label_verifies_as_decided():
    verification = cr.verify((HERE / "merged-label-as-unit.json").read_bytes())

    assert verification.standings["Chỉ số cao nhất"].rank == 1


def test_a_record_that_took_a_part_for_a_penalty_verifies_as_decided():
    """0.22.0 read the parts 6 and 4 around “Điểm trừ:” as 6 - 4, beside 80 other points."""
    (result,) = cr.verify((HERE / "part-as-penalty.json").read_bytes()).standings

    assert result.total == 6 - 4 + 80


def test_a_record_that_gave_a_score_to_another_post_verifies_as_decided():
    """0.27.0 gave a clerk's 60 points to the leader's criterion of that title, and counted only the other 28."""
    (result,) = cr.verify((HERE / "score-of-another-post.json").read_bytes()).standings

    assert result.total == 28


@pytest.mark.slow
@pytest.mark.parametrize(("release", "first_total"), [("0.13.0", 0), ("0.14.0", -1), ("0.15.0", -1)])
def test_a_record_is_rounded_down_as_its_release_did_in_the_first_row_too(release, first_total):
    """The first and the last of 200 units have -0.5 points. 0.13.0 rounded its first units rightly."""
    verification = cr.verify(lzma.decompress((HERE / f"rounded-down-{release}.json.xz").read_bytes()))

    assert verification.corrections == ("down-stops-at-zero",)
    assert [verification.standings[unit].total for unit in ("u000", "u199")] == [first_total, -1]


@pytest.mark.parametrize(
    ("name", "winners"), [("reversed-dates", []), ("votes-for-a-person", ["birch"]), ("winner-on-no-list", [])]
)
def test_an_old_record_with_input_that_is_now_refused_verifies(name, winners):
    verification = cr.verify((HERE / f"refused/{name}.json").read_bytes())
    assert verification.corrections == ("contradictions-are-refused",)
    assert [unit["unit"] for unit in verification.standings.to_dict()["units"] if unit["awards"]] == winners
