"""Input with two readings is refused on every route and at every size, and the way out gives the meant result.

The expected totals are model-labelled, and calculated here: revenue and a rate each earn up to 50 points in proportion.
"""

import csv
import io
from fractions import Fraction

import openpyxl
import polars as pl
import pytest

import covenant_rules as cr

REVENUE, RATE = "Thu (triệu đồng)", "Tỷ lệ đúng hạn"
AN, BINH = "Xã An Bình", "Xã Tân Hòa"
MEASURES = {
    "thu": {"title": REVENUE, "unit": "money", "low": 0, "high": 10**7, "decimals": 3},
    "rate": {"title": RATE, "unit": "percent", "low": 0, "high": 300, "decimals": 2},
}


def covenant(when_missing="zero", plan=100, rate_title="Cải cách"):
    def criterion(number, title, measure, target):
        settings = {"target": target, "exceed": "stop"}
        rule = {"rule": "core.proportional", "with": settings, "from": {"actual": measure}}
        return {"id": number, "title": title, "points": 50, "not_applicable": "full", **rule}

    criteria = [criterion("1.1", "Ngân sách", "thu", 2000), criterion("1.2", rate_title, "rate", plan)]
    return {
        "covenant": "xa",
        "edition": "2026",
        "title": "Khối xã",
        "when_missing": when_missing,
        "measures": MEASURES,
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "contents": [{"id": "1", "title": "Nhiệm vụ", "points": 100, "criteria": criteria}],
    }


def earned(revenue, rate):
    return Fraction(revenue) * 50 / 2000 + Fraction(rate) / 2


def as_csv(*rows):
    text = io.StringIO()
    csv.writer(text).writerows(rows)
    return text.getvalue().encode()


def totals(reports, terms=None, **parts):
    return {str(unit.title): unit.total for unit in cr.score(cr.load(terms or covenant(), reports=reports, **parts))}


def batch_of(data, tmp_path, terms=None):
    """Return the scores of a file by unit, and the codes that `batch` refuses it with."""
    (tmp_path / "in.csv").write_bytes(data)
    try:
        done = cr.batch(cr.load(terms or covenant()), tmp_path / "in.csv", tmp_path / "out.parquet")
    except cr.CovenantError as error:
        return {}, {problem.code for problem in error.diagnostics}
    scores = dict(pl.read_parquet(done.out).select("unit", "total").rows())
    return scores, set(pl.read_csv(done.bad)["code"]) if done.bad else set()


IDS, TITLES = ["unit", "thu", "rate"], ["Đơn vị", REVENUE, RATE]
# By kind: the code, the header, the rows with two readings, and those rows mended. Xã An Bình means 1250 and 75 %.
KINDS = {
    "fraction": ("E530", IDS, [[AN, 1250, 0.75]], [[AN, 1250, 75]]),
    "fraction under titles": ("E530", TITLES, [[AN, 1250, "0,75"]], [[AN, 1250, "75%"]]),
    "dot": ("E531", IDS, [[AN, "1.250", 75]], [[AN, 1250, 75]]),
    "ditto mark": ("E534", TITLES, [[AN, 1250, ""], ["nt", "", 75]], [[AN, 1250, ""], [AN, "", 75]]),
    "note": ("E534", IDS, [[AN, 1250, 75], ["Người nhập: văn thư", "", ""]], [[AN, 1250, 75]]),
    "post": ("E534", TITLES, [[AN, 1250, 75], ["Giám đốc", "", ""], [BINH, 1, 80]], [[AN, 1250, 75]]),
    "wrong total": ("E534", TITLES, [[AN, 1250, 75], ["Tổng hợp", 7, 280]], [[AN, 1250, 75], ["Tổng cộng", 7, 280]]),
    "two names": ("E527", IDS, [[AN, 1250, ""], [f"UBND {AN}", "", 75]], [[AN, 1250, ""], [AN, "", 75]]),
    "two names under titles": ("E527", TITLES, [[AN, 1250, ""], [f"UBND {AN}", "", 75]], [[AN, 1250, 75]]),
    "footnote": ("E533", ["Đơn vị", "Thu", RATE], [[AN, 1250, 75], ["ĐVT: tỷ đồng", "", ""]], [[AN, 1250, 75]]),
}


@pytest.mark.parametrize("others", [1, 2100])
@pytest.mark.parametrize("kind", KINDS)
def test_every_route_refuses_two_readings_and_takes_the_way_out(kind, others, tmp_path):
    code, header, doubtful, mended = KINDS[kind]
    further = [[f"Đội {number}", 900, 80] for number in range(others)]
    data = as_csv(header, *further, *doubtful)
    with pytest.raises(cr.CovenantError, match=code) as refusal:
        totals(data)
    assert refusal.value.bloc is not None, "the year opens to be mended"
    scores, codes = batch_of(data, tmp_path)
    assert codes == {code}
    assert scores.get(AN) in (None, earned(1250, 75))
    assert batch_of(as_csv(header, *further, *mended), tmp_path)[0][AN] == earned(1250, 75)


@pytest.mark.parametrize("others", [1, 2100])
def test_a_signature_between_two_tables_is_no_unit(others, tmp_path):
    further = [[f"Đội {number}", 900, 80] for number in range(others)]
    signature = [["Giám đốc", "", ""], ["Lê Văn An", "", ""]]
    data = as_csv(TITLES, [AN, 1250, 75], *signature, TITLES, *further, *signature)
    scores, codes = batch_of(data, tmp_path)
    assert (len(totals(data)), len(scores), codes) == (others + 1, others + 1, set())


def test_a_column_without_ordinary_per_cents_is_refused_whole():
    frame = {"unit": ["a", "b", "c"], "thu": [1, 1, 1], "rate": [0.95, 1.04, 0.4]}
    assert [cell.found.code for cell in cr.score(cr.load(covenant()), frame).bad] == ["E530"] * 3


@pytest.mark.parametrize(
    ("plan", "columns"), [(100, {"rate": ["0,8%", "90"]}), (100, {"rate": [0.8, 3.0]}), (2, {"rate": [0.8, 0.6]})]
)
def test_a_small_rate_with_one_reading_is_scored(plan, columns):
    frame = pl.DataFrame({"unit": [AN, BINH], "thu": [0, 0], **columns})
    meant = Fraction("0.8") / plan * 50
    assert totals(frame, covenant(plan=plan))[AN] == meant
    assert cr.score(cr.load(covenant(plan=plan)), frame).table["total"][0] == meant


@pytest.mark.parametrize("others", [1, 3000])
@pytest.mark.parametrize("is_long", [False, True])
def test_only_the_sign_settles_a_small_rate_and_a_note_never_does(others, is_long, tmp_path):
    units = [AN, *(f"u{number}" for number in range(others))]
    frame = pl.DataFrame({"unit": units, "thu": 0.0, "rate": [0.8, *[85.0] * others], "note": "BC số 12"})
    if is_long:
        frame = frame.unpivot(index=["unit", "note"], variable_name="measure")
    as_text, data = frame.cast(pl.String), frame.write_csv().encode()

    for reports in (frame, frame.to_dicts(), as_text, data):
        with pytest.raises(cr.SpecError, match="E530"):
            totals(reports)
    for table in (frame, as_text):
        assert [cell.found.code for cell in cr.score(cr.load(covenant()), table).bad] == ["E530"]
    assert "E530" in batch_of(data, tmp_path)[1]

    with_sign = as_text.with_columns(pl.col("value" if is_long else "rate").replace("0.8", "0.8%"))
    assert totals(with_sign)[AN] == earned(0, "0.8")
    assert not cr.score(cr.load(covenant()), with_sign).bad


@pytest.mark.parametrize(
    ("effect", "rule", "evidence", "settings", "points"),
    [
        ("award", "core.banded", "value", {"table": {"< 1": 10, "1 .. 5": 7, "5 <.. 100": 0}}, 10),
        ("award", "core.banded", "value", {"table": {"< 1": 10, "1 ..< 50": 7, ">= 50": 0}}, 10),
        ("award", "core.scaled", "actual", {"worst": 100, "best": 0}, Fraction("9.92")),
        ("penalty", "core.banded", "value", {"table": {"< 1": 0, "1 .. 5": 3, "5 <.. 100": 10}}, 10),
        ("award", "core.banded", "value", {"table": {"< 20": 0, "20 ..< 90": 5, ">= 90": 10}}, None),
        ("award", "core.target_met", "actual", {"target": 60, "better": "lower"}, None),
    ],
)
def test_a_small_rate_is_in_no_doubt_where_small_is_good(effect, rule, evidence, settings, points):
    line = cr.model.Line(**{effect: rule}, with_=settings, from_={evidence: "x"})
    lines = [line] if effect == "award" else [cr.model.Line(award="core.full"), line]
    measures = {"x": cr.model.Measure("Quá hạn", "percent", low=0, high=100, decimals=2)}
    terms = cr.covenant_of("Rate", [cr.Criterion("1", "Hồ sơ", 10, lines=lines)], measures=measures)

    scores = cr.score(cr.load(terms), {"unit": [AN], "x": [0.8]})
    if points is None:
        assert [cell.found.code for cell in scores.bad] == ["E530"]
    else:
        assert scores.table["total"][0] == totals([{"unit": AN, "x": 0.8}], terms)[AN] == points


def test_the_target_of_its_own_row_shows_the_scale_of_a_rate():
    frame = {"unit": [AN, BINH], "thu": [0, 0], "rate": [0.8, 0.8], "target:1.2.target": ["2%", "90%"]}
    scores = cr.score(cr.load(covenant(plan="registered")), frame)
    assert [(cell.unit, cell.found.code) for cell in scores.bad] == [(BINH, "E530")]


def test_entries_keep_the_sign_of_a_small_rate_but_never_settle_a_doubt():
    bloc = cr.load(covenant(), reports=[{"unit": AN, "thu": 0, "rate": "0,8%"}])
    assert totals(list(cr.read_entries(bloc).figures)) == {AN: Fraction("0.4")}
    with pytest.raises(cr.CovenantError) as refusal:
        totals([{"unit": AN, "thu": 0, "rate": "0,8"}])
    with pytest.raises(cr.CovenantError, match="E530"):
        totals(list(cr.read_entries(refusal.value.bloc).figures))


def formatted(number, code):
    book = openpyxl.Workbook()
    book.active.append(TITLES)
    book.active.append([AN, number, 75])
    book.active["B2"].number_format = code
    book.save(saved := io.BytesIO())
    return saved.getvalue()


def test_a_unit_in_a_number_format_is_converted_or_refused():
    assert totals(formatted(1.25, '"Tỷ đồng "0.00')) == {AN: earned(1250, 75)}
    for number, code in ((1_250_000, '0.00,,"M"'), (1250, '"$"0'), (1250, '0" tạ"')):
        with pytest.raises(cr.CovenantError, match="E532"):
            totals(formatted(number, code))


@pytest.mark.parametrize("others", [0, 2100])
@pytest.mark.parametrize(
    ("header", "rows"),
    [
        (["Đơn vị", REVENUE, "HS kịp thời"], lambda unit: [[unit, 1250, 75]]),
        (["Đơn vị", "Chỉ tiêu", "Kết quả"], lambda unit: [[unit, REVENUE, 1250], [unit, "HS kịp thời", 75]]),
        (
            ["unit", "stage", "measure", "value"],
            lambda unit: [[unit, "final", "thu", 1250], [unit, "fianl", "rate", 75]],
        ),
        (["unit", "stage", "measure", "value"], lambda unit: [[unit, "self", "thu", 1250], [unit, "", "rate", 75]]),
    ],
)
def test_an_unread_figure_never_counts_as_zero(header, rows, others, tmp_path):
    data = as_csv(header, *(row for number in range(others + 1) for row in rows(f"Đội {number}")))
    with pytest.raises(cr.CovenantError, match="E529"):
        totals(data)
    assert batch_of(data, tmp_path) == ({}, {"E529"})
    assert set(totals(data, covenant("pending")).values()) == {None}


def test_a_file_that_is_not_read_is_refused_only_for_a_unit_without_a_report(tmp_path):
    units = {"covenant": "xa", "units": [{"unit": "a", "title": AN}, {"unit": "b", "title": BINH}]}
    (tmp_path / "a.csv").write_bytes(as_csv(TITLES, [AN, 1250, 75]))
    (tmp_path / f"{AN}.pdf").write_bytes(b"%PDF")
    assert totals(tmp_path, registrations=units) == {AN: earned(1250, 75), BINH: 0}
    (tmp_path / f"Báo cáo {BINH}.pdf").write_bytes(b"%PDF")
    with pytest.raises(cr.CovenantError, match="E529"):
        totals(tmp_path, registrations=units)


@pytest.mark.parametrize(
    "remark", ["Bằng chữ: Một tỷ đồng", "Ghi chú: huy động hàng tỷ đồng", "Ghi chú: đạt 3  tỷ đồng", "Ghi chú: «Khá»"]
)
def test_a_remark_under_the_table_is_neither_a_unit_of_money_nor_a_lost_letter(remark):
    data = as_csv(["STT", "Đơn vị", "thu", "rate"], [1, AN, 1000, 75], [remark, "", "", ""])
    assert totals(data) == {AN: earned(1000, 75)}


@pytest.mark.parametrize("value", ["Miễn trừ", "Được miễn trừ", "KAD"])
def test_the_word_for_an_exemption_exempts(value):
    rows = [[AN, "not_applicable:1.1", value, "mới"], [AN, "rate", 75, ""]]
    assert totals(as_csv(["unit", "measure", "value", "note"], *rows)) == {AN: earned(2000, 75)}


@pytest.mark.parametrize(("value", "note"), [("bị từ chối", ""), ("xem sau", "mới"), ("", "Đã đề nghị")])
def test_only_a_clear_yes_exempts(value, note):
    rows = [{"unit": AN, "measure": "not_applicable:1.1", "value": value, "note": note}]
    with pytest.raises(cr.CovenantError, match="E535"):
        totals(rows)
    assert [cell.found.code for cell in cr.score(cr.load(covenant()), pl.DataFrame(rows)).bad] == ["E535"]


@pytest.mark.parametrize("count", [2, 2100])
def test_points_are_not_read_as_a_rate(count, tmp_path):
    data = as_csv(["BẢNG CHẤM ĐIỂM", "", ""], TITLES, *([f"Đội {number}", 900, 48] for number in range(count)))
    assert batch_of(data, tmp_path, covenant(rate_title=RATE)) == ({}, {"E526"})


def test_a_footer_left_of_the_names_adds_no_unit_to_a_long_file(tmp_path):
    rows = [[f"M{number}", f"Đội {number}", 900, 80] for number in range(300)]
    footer = [["Nơi nhận:", "Sở Nội vụ", "", ""], ["", "Lưu VT", "", ""]]
    scores, _ = batch_of(as_csv(["Mã", *TITLES], *rows[:150], *footer, *rows[150:]), tmp_path)
    assert len(scores) == len(rows)


def test_a_misspelt_column_of_blocs_is_refused():
    with pytest.raises(cr.CovenantError, match="E536"):
        cr.score(cr.load(covenant()), {"unit": [AN, BINH], "Blok": ["x", "y"], "thu": [1, 2], "rate": [80, 80]})


@pytest.mark.parametrize("blank", [None, float("nan")])
def test_a_unit_without_a_bloc_withholds_all_ranks(blank):
    frame = pl.DataFrame({"unit": list("abc"), "bloc": [1.0, blank, 2.0], "thu": [1, 9, 1], "rate": [80] * 3})
    table = cr.score(cr.load(covenant()), frame).table
    assert table.select("rank", "rank_worst").row(0) == (None, 2)


@pytest.mark.parametrize("header", [["unit", "stage", "thu", "rate"], ["Đơn vị", "Đợt", REVENUE, RATE]])
def test_a_unit_with_rows_only_at_another_stage_is_awaited(header):
    frame = pl.DataFrame([[BINH, "self", 2000, 90], [AN, "final", 1250, 75]], header, orient="row")
    table = cr.score(cr.load(covenant("pending")), frame).table
    assert table.select("unit", "status", "rank").rows() == [(BINH, "pending", None), (AN, "final", None)]


@pytest.mark.parametrize("header", [["unit", "bloc", "measure", "value"], ["Đơn vị", "Khối", "Chỉ tiêu", "Kết quả"]])
@pytest.mark.parametrize("stray", ["rate", "invalid:thu"])
def test_both_halves_of_a_unit_that_moved_are_refused(header, stray):
    rows = [[AN, "x", "thu", 1250], [AN, "y", stray, 1], [BINH, "x", "thu", 900], [BINH, "x", "rate", 80]]
    table = cr.score(cr.load(covenant()), pl.DataFrame(rows, header, orient="row")).table
    assert table["status"].to_list() == ["refused", "refused", "final"]
