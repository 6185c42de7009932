"""A correction withdraws a special row with `no`, on every route, and is told what it inherits."""

import csv
from io import BytesIO

import openpyxl
import polars as pl
import pytest

import covenant_rules as cr
from covenant_rules._office.xlsx.form import form

STAGE = "standing_body"
LATE = {"id": "late", "penalty": "core.per_case", "with": {"each": 2}, "from": {"count": "late"}}
RATE = {"rule": "core.percentage", "from": {"value": "rate"}, "not_applicable": "full", "when_invalid": "zero"}
CRITERIA = [
    {"id": "1.1", "title": "Hồ sơ", "points": 60, **RATE},
    {"id": "1.2", "title": "Kỷ luật", "points": 40, "lines": [{"award": "core.full"}, LATE]},
]
COVENANT = {
    "covenant": "khoi",
    "edition": "2026",
    "title": "Giao ước",
    "source": "made up",
    "when_missing": "pending",
    "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
    "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
    "corrects": {STAGE: "final", "appeal": STAGE},
    "measures": {
        "rate": {"title": "Đúng hạn", "unit": "percent", "low": 0, "high": 100},
        "late": {"title": "Trễ hạn", "unit": "count", "low": 0, "high": 20},
    },
    "contents": [{"id": "1", "title": "Nhiệm vụ", "points": 100, "criteria": CRITERIA}],
}
UNITS = {"covenant": "khoi", "units": [{"unit": "an", "title": "An"}, {"unit": "binh", "title": "Bình"}]}
FIGURES = {"rate": "80", "late": "5"}  # 48 + 30 points
# Each decision, and the total with it. Stated points stand in for the figure.
DECISIONS = {
    "waiver:late": ("UBND", 88),
    "not_applicable:1.1": ("yes", 90),
    "invalid:rate": ("yes", 30),
    "agreed:1.1": ("58", 88),
    "agreed:1": ("99", 99),
}


def rows(stage, said, unit="an"):
    def note(key, value):
        return "Hội nghị" if ":" in key and value not in ("no", "Không", False, "") else ""

    return [
        {"unit": unit, "stage": stage, "measure": key, "value": value, "note": note(key, value)}
        for key, value in said.items()
    ]


def year(final, correction):
    return [*rows("final", FIGURES | final), *rows("final", FIGURES | final, "binh"), *rows(STAGE, correction)]


def load(reports, covenant=COVENANT):
    return cr.load(covenant, registrations=UNITS, reports=reports)


def total(bloc):
    return cr.score(bloc)["an"].total


def changed_waivers(bloc):
    return [warning.values["new"].en for warning in bloc.warnings if warning.code == "W658"]


def by_table(reports, folder):
    scores = cr.score(load(None), pl.DataFrame(reports))
    return pl.DataFrame(scores).filter(unit="an")["total"].item()


def by_batch(reports, folder):
    pl.DataFrame(reports).write_csv(folder / "in.csv")
    cr.batch(load(None), folder / "in.csv", folder / "out.csv", strict=True)
    with (folder / "out.csv").open(encoding="utf-8") as file:
        return float(next(row["total"] for row in csv.DictReader(file) if row["unit"] == "an"))


def by_record(reports, folder):
    return cr.verify(cr.record(load(reports))).standings["an"].total


def by_entries(reports, folder):
    return total(load(list(cr.read_entries(load(reports)).figures)))


def with_form(reports, data, folder):
    pl.DataFrame([row for row in reports if row["stage"] == "final"]).write_csv(folder / "final.csv")
    (folder / "correction.xlsx").write_bytes(data)
    return load(folder)


def by_rewritten_form(reports, folder):
    return total(with_form(reports, form(load(reports), stage=STAGE, prefill=STAGE), folder))


@pytest.mark.parametrize("route", [by_table, by_batch, by_record, by_entries, by_rewritten_form])
@pytest.mark.parametrize("key", DECISIONS)
@pytest.mark.bulk
def test_a_withdrawal_holds_on_every_route(key, route, tmp_path):
    assert route(year({key: DECISIONS[key][0]}, {key: "no"}), tmp_path) == 78


@pytest.mark.parametrize("no", ["no", "Không", False])
@pytest.mark.parametrize("key", DECISIONS)
def test_no_withdraws_a_decision_of_that_unit_alone(key, no):
    value, with_it = DECISIONS[key]
    bloc = load(year({key: value}, {key: no}))

    assert [total(bloc), cr.score(bloc)["binh"].total, cr.score(bloc, stage="final")["an"].total] == [
        78,
        with_it,
        with_it,
    ]
    assert not [warning for warning in bloc.warnings if warning.code in ("W658", "W659")]


@pytest.mark.parametrize(("given", "withdrawn"), [("agreed", "points"), ("points", "agreed"), ("points", "points")])
def test_either_row_withdraws_both_kinds_of_points(given, withdrawn):
    reports = [*rows("final", {"late": 5, f"{given}:1.1": 58}), *rows(STAGE, {"rate": 50, f"{withdrawn}:1.1": "no"})]

    assert total(load(reports)) == 60


def test_zero_is_a_number_of_points():
    assert total(load(year({"agreed:1.1": 58}, {"agreed:1.1": "0"}))) == 30


def test_a_later_correction_inherits_the_withdrawal():
    bloc = load([*year({"agreed:1.1": 58}, {"agreed:1.1": "no"}), *rows("appeal", {"late": 0})])

    assert total(bloc) == 88


def test_a_rejection_without_a_figure_stays_withdrawn_in_a_record():
    reports = [*rows("final", {"late": 5, "invalid:rate": "yes"}), *rows(STAGE, {"invalid:rate": "no"})]

    assert by_record(reports, None) is None


@pytest.mark.parametrize("key", ["waiver:late", "not_applicable:1.1", "agreed:1.1", "agreed:1"])
def test_a_corrected_unit_keeps_what_an_empty_cell_does_not_withdraw(key):
    value, with_it = DECISIONS[key]

    silent = load(year({key: value}, {"rate": 80, key: ""}))
    repeated = load(year({key: value}, {"rate": 80, key: value}))

    assert total(silent) == total(repeated) == with_it


def test_a_new_figure_ends_a_rejection_and_another_figure_does_not():
    assert not load(year({"invalid:rate": "yes"}, {"rate": 80})).at(STAGE)["an"].invalid
    assert "rate" in load(year({"invalid:rate": "yes"}, {"late": 0})).at(STAGE)["an"].invalid


@pytest.mark.parametrize(
    "route", [lambda bloc: bloc, lambda bloc: cr.verify(cr.record(bloc)).standings.bloc], ids=["loaded", "recorded"]
)
@pytest.mark.parametrize(
    ("given", "withdrawn", "left"), [("waiver:late@h1", "waiver:late", []), ("agreed:1.1", "agreed:1.1@h1", ["1.1@h2"])]
)
def test_a_no_for_another_time_withdraws_the_periods_that_it_names(given, withdrawn, left, route):
    periods = [{"id": name, "title": name, "weight": 1} for name in ("h1", "h2")]
    reports = [*rows("final", {given: "1"}), *rows(STAGE, {withdrawn: "no"})]

    report = route(load(reports, COVENANT | {"periods": periods})).at(STAGE)["an"]

    assert [*report.waivers, *report.stated] == left


def test_a_no_that_corrects_nothing_may_have_meant_zero():
    wide = {"unit": ["an"], "rate": ["80"], "late": ["5"], "points:1.1": ["không"]}
    bloc = load(wide)
    scores = cr.score(load(None), pl.DataFrame(wide))

    assert total(bloc) == pl.DataFrame(scores)["total"].item() == 78
    assert all("W659" in {warning.code for warning in told.warnings} for told in (bloc, scores))


def test_a_no_for_an_unknown_criterion_is_refused():
    with pytest.raises(cr.CovenantError, match="E515"):
        load(year({"agreed:1.1": 58}, {"agreed:1.9": "no"}))


@pytest.mark.parametrize("language", ["vi", "en"])
@pytest.mark.parametrize("key", DECISIONS)
@pytest.mark.bulk
def test_the_prefilled_form_takes_no(key, language, tmp_path):
    no = {"vi": "Không", "en": "No"}[language]
    reports = year({key: DECISIONS[key][0]}, {})
    book = openpyxl.load_workbook(
        BytesIO(form(load(reports), unit="an", stage=STAGE, prefill="final", language=language))
    )
    [cell] = [row[5] for sheet in book for row in sheet.iter_rows() if row[-1].value == key]
    cell.value = no
    filled = BytesIO()
    book.save(filled)

    allowed = [rule.formula1 for rule in cell.parent.data_validations.dataValidation if cell.coordinate in rule.sqref]
    assert all(no.casefold() + '"' in formula.casefold() for formula in allowed)
    assert bool(allowed) == (key != "waiver:late")
    bloc = with_form(reports, filled.getvalue(), tmp_path)
    assert (total(bloc), changed_waivers(bloc)) == (78, [])


@pytest.mark.parametrize(("cell", "named"), [("Huyện ủy", ["Huyện ủy"]), ("UBND", [])])
def test_a_waiver_that_stays_under_another_authority_is_named(cell, named):
    bloc = load(year({"waiver:late": "UBND"}, {"waiver:late": cell}))

    assert (total(bloc), changed_waivers(bloc)) == (88, named)


@pytest.mark.parametrize("cell", ["Hủy", "Đã huỷ bỏ", "Thu hồi", "cancelled"])
def test_a_cancellation_is_not_taken_for_the_authority_of_a_waiver(cell):
    with pytest.raises(cr.CovenantError, match="E535"):
        load(year({"waiver:late": "UBND"}, {"waiver:late": cell}))
