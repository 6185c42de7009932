"""An assigned target gives the same totals and sums as YAML, as a workbook and on the server.

The expected points are computed here, from the rule as the manual states it.
"""

import json
import re
from dataclasses import dataclass
from fractions import Fraction
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory

import covenant_rules as cr
import docx
import openpyxl
import pytest
from covenant_rules._office.cli import run
from django.db import transaction
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from covenant_rules_server.state import results
from covenant_rules_server.state.caching import clear_caches
from covenant_rules_server.state.snapshots import Snapshot

from ..people import account, upload

pytestmark = pytest.mark.slow
TABLE = "TT;Nội dung;Điểm\n1;Việc chung;100"
UNITS = {"xa-a": "Xã A", "xa-b": "Xã B", "xa-c": "Xã C"}
KINDS = {"ha": "number", "triệu đồng": "money", "người": "count", "%": "percent"}


@dataclass
class Case:
    unit: str
    merge: str
    below: str
    step: int  # per cent of the level for one point of bonus; 0 for no bonus
    most: int
    levels: list
    figures: list

    def points(self, better, level, figure):
        excess = Fraction(figure - level if better == "higher" else level - figure, level) * 100
        if excess < 0 and self.below == "ratio":
            return Fraction(100 * min(level, figure), max(level, figure))
        if excess < 0:
            return max(100 + excess, 0) if self.below == "proportion" else 0
        return 100 + (min(excess // self.step, self.most) if self.step else 0)


@st.composite
def cases(draw):
    unit = draw(st.sampled_from(list(KINDS)))
    shared = draw(st.integers(1, 99))  # two units have one level, so that their results can be compared
    return Case(
        unit,
        "" if unit == "%" else draw(st.sampled_from(["sum", "mean"])),
        draw(st.sampled_from(["ratio", "proportion", "nothing"])),
        draw(st.sampled_from([5, 0, 1])),
        draw(st.integers(1, 20)),
        [shared, shared, draw(st.integers(1, 99))],
        draw(st.lists(st.integers(0, 100), min_size=3, max_size=3, unique=True)),
    )


def reports(case):
    rows = [f"{name},{figure}" for name, figure in zip(UNITS.values(), case.figures, strict=True)]
    title = "Việc chung" if case.unit == "%" else f"Việc chung ({case.unit})"
    return "\n".join([f"unit,{title}", *rows]).encode()


def as_yaml(case, better):
    covenant = cr.definition(cr.load(cr.import_table(TABLE.encode()).definition()))["covenant"]
    rule = {"target": "registered", "below": case.below}
    if case.step:
        rule |= {"each": 1, "per": case.step, "counted": "relative", "steps_of": "whole", "most": case.most}
    criterion = {"id": "1", "title": "Việc chung", "points": 100, "indicator": {"figure": "x", "better": better}}
    covenant["contents"][0]["criteria"] = [criterion | {"with": rule}]
    measure = {"title": "Việc chung" if case.unit == "%" else f"Việc chung ({case.unit})", "unit": KINDS[case.unit]}
    covenant["measures"] = {"x": measure | {"low": 0, "high": 100} | ({"merge": case.merge} if case.merge else {})}
    units = [
        {"unit": unit, "title": title, "targets": {"1": {"target": level}}}
        for (unit, title), level in zip(UNITS.items(), case.levels, strict=True)
    ]
    registrations = json.dumps({"covenant": covenant["covenant"], "units": units}).encode()
    standings = cr.score(cr.load(json.dumps(covenant).encode(), registrations=registrations, reports=reports(case)))
    return standings, cr.papers(standings)["bao-cao-tong-ket.docx"]


def as_workbook(case, better):
    traits = {"higher": "càng cao càng tốt", "lower": "càng thấp càng tốt"}[better]
    traits += {"": "", "sum": ", cộng lại", "mean": ", lấy bình quân"}[case.merge]
    by_ratio = "tính theo tỷ lệ, với mức trần thì lấy chỉ tiêu chia cho kết quả"
    miss = {"ratio": by_ratio, "proportion": "tính theo tỷ lệ", "nothing": "0 điểm"}[case.below]
    sentence = f"Hỏi “Việc chung ({case.unit})”, {traits}: đạt chỉ tiêu thì đủ điểm, không đạt thì {miss}"
    if case.step:
        sentence += f"; cứ tốt hơn chỉ tiêu đủ {case.step}% của chỉ tiêu thì cộng 1 điểm, tối đa {case.most} điểm"
    with TemporaryDirectory() as name:
        folder = Path(name, "cum")
        path = folder / "covenant.xlsx"
        Path(name, "bang.csv").write_text(TABLE, "utf-8")
        assert run(["import", f"{name}/bang.csv", "--out", str(folder), "--lang", "vi"]) == 0
        book = openpyxl.load_workbook(path)
        review = book["Soát quy tắc"]
        column = [cell.value for cell in review[1]].index("review.correction")
        next(row for row in review if row[0].value == "1")[column].value = sentence
        book.save(path)
        assert run(["sheet", str(folder), "--out", str(path), "--replace", "--lang", "vi"]) == 0
        book = openpyxl.load_workbook(path)
        for row, (title, level) in enumerate(zip(UNITS.values(), case.levels, strict=True), 3):
            book["Đơn vị"].cell(row, 1, title)
            book["Đơn vị"].cell(row, 2, level)
        book.save(path)
        standings = cr.score(cr.load(path, reports=reports(case)))
    return standings, cr.papers(standings)["bao-cao-tong-ket.docx"]


def on_the_server(case, better):
    head = account("truong-cum", (None, "board", ""))
    cluster = head.open_year("Cụm xã", covenant=upload("bang.csv", TABLE))
    head.change("setup/units", {"names": "\n".join(UNITS.values())})
    typed = {"way": "assigned", "counted_in": case.unit, "better": better, "adds_up": case.merge, "below": case.below}
    if case.step:
        typed |= {"each": "1", "per": str(case.step), "counted": "relative", "at_most": str(case.most)}
    head.change("setup/criteria/1", typed)
    head.at(cluster.year.rounds.get(kind="targets"))
    for unit, level in zip(UNITS, case.levels, strict=True):
        head.fill(unit, {"target:1/1:target": str(level)}, "theo quyết định")
    head.approve(*UNITS)
    head.at(cluster.round)
    for unit, figure in zip(UNITS, case.figures, strict=True):
        head.fill(unit, {"1-1": str(figure)}, "theo sổ")
    return results.standings(Snapshot.of(cluster.round)), head.get("papers?name=bao-cao-tong-ket.docx").content


def pooled(report):
    """Return the words for a sum or a mean in a report, with its number."""
    text = "\n".join(paragraph.text for paragraph in docx.Document(BytesIO(report)).paragraphs)
    found = re.findall(r"(Tính chung|bình quân)[^:\n]*?(?::| là) (\d+(?:,\d+)?)", text)
    return [(kind, Fraction(number.replace(",", "."))) for kind, number in found]


@pytest.mark.parametrize("better", ["higher", "lower"])
def test_every_route_gives_the_same_totals_and_sums(any_database, database, pytestconfig, better):
    @settings(
        max_examples=2 * pytestconfig.getoption("sequences"),
        derandomize=pytestconfig.getoption("hypothesis_seed") is None,
        deadline=None,
        database=None,
        suppress_health_check=list(HealthCheck),
    )
    @given(cases())
    def check(case):
        expected = [case.points(better, *pair) for pair in zip(case.levels, case.figures, strict=True)]
        total = Fraction(sum(case.figures))
        sums = {"": [], "sum": [("Tính chung", total)], "mean": [("bình quân", round(total / 3, 2))]}[case.merge]
        with transaction.atomic():
            routes = [route(case, better) for route in (as_yaml, as_workbook, on_the_server)]
            transaction.set_rollback(True)
        clear_caches()

        for standings, report in routes:
            totals = [standings[unit].card.unrounded.exact for unit in UNITS]
            assert totals == expected
            assert pooled(report) == sums
            first_is_better = (case.figures[0] > case.figures[1]) == (better == "higher")
            assert totals[0] >= totals[1] if first_is_better else totals[0] <= totals[1]

    check()
