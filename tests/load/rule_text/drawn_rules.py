"""Drawn rules: as lines of a covenant, and as an office words them with the numbers that they stand for."""

from dataclasses import dataclass, replace
from fractions import Fraction

from hypothesis import strategies as st

import covenant_rules as cr

CORE = cr.Registry.of()
STANDARD = 20
# Titles hold what a sentence is made of, so that only their quotation marks keep them apart.
TITLES = [
    "Số báo cáo chậm",
    "Hồ sơ “một cửa”; trễ hạn: trừ 2 điểm. Tối đa 3 điểm",
    'Từ 80% đến dưới 90% "kế hoạch", tối đa',
    "(1) Hỏi\nlần hai",
    "=SUM(A1) - {x}",
]
AMOUNTS = st.sampled_from(["0.25", "0.5", "1", "1.1250", "2", "3", "7/3"])
COUNT = {"unit": "count", "low": "0", "high": "100"}
PERCENT = {"unit": "percent", "low": "0", "high": "200", "decimals": "2"}
NUMBER = {"unit": "number", "low": "0", "high": "100000", "decimals": "2"}


@st.composite
def bands(draw, unit):
    limits = [50, 80, 95.5, 100] if unit is PERCENT else [0.5, 12, 1000, 2500]
    low, high = sorted(draw(st.lists(st.sampled_from(limits), min_size=2, max_size=2, unique=True)))
    keys = draw(
        st.sampled_from(
            [
                (f"< {low}", f"{low} ..< {high}", f">= {high}"),
                (f"<= {low}", f"{low} <.. {high}", f"> {high}"),
                (f"{low} .. {high}", "otherwise"),
                (f"{low}", f"{low} <..< {high}", "otherwise"),
            ]
        )
    )
    return {key: draw(AMOUNTS) for key in keys}


@st.composite
def lines(draw, effect, name):
    """Draw a line and the measure that it asks for."""
    amount = draw(AMOUNTS)
    figure = draw(st.sampled_from([PERCENT, NUMBER]))
    levels = {level: draw(AMOUNTS) for level in ["Kém", "Khá; có “lỗi”", "Tốt: cộng 1 điểm"]}
    steps = {
        "target": "80",
        "per": draw(st.sampled_from(["1", "2.5"])),
        "each": amount,
        "better": draw(st.sampled_from(["higher", "lower"])),
        "steps_of": draw(st.sampled_from(["whole", "part"])),
    }
    exceed = draw(st.sampled_from(["stop", "continue"]))
    entered = {"unit": "points", "low": "0", "high": "3", "decimals": "4"}
    rule, evidence, measure, settings, points = draw(
        st.sampled_from(
            [
                ("per_case", "count", COUNT, {"each": amount}, None),
                ("if_any", "count", COUNT, {"lose": amount}, None),
                ("declining", "count", COUNT, {"each": amount}, "5"),
                ("yes_no", "met", {"unit": "yes_no"}, {"yes": amount, "no": "0"}, None),
                ("levels", "level", {"unit": "level", "names": [*levels]}, {"levels": levels}, None),
                ("banded", "value", figure, {"table": draw(bands(figure))}, None),
                ("banded_share", "value", figure, {"table": draw(bands(figure)), "target": "90"}, None),
                ("percentage", "value", PERCENT | {"high": "100"}, {}, "5"),
                ("proportional", "actual", figure, {"target": "90", "exceed": exceed}, "5"),
                ("stepped", "value", figure, {"over": "50", "first": "1", "step": "5", "each": amount}, None),
                ("exceed_points", "actual", figure, steps, None),
                ("exceed_relative", "actual", figure, steps, None),
                ("graded", "given", entered, {"step": "0.25"}, "3"),
            ]
        )
    )  # fmt: skip
    line = {effect: f"core.{rule}", "points": points, "with": settings, "from": {evidence: name}}
    if rule != "graded":
        line["at_most"] = draw(st.sampled_from([None, None, "2", "4.5"]))
        line["round_to"] = draw(st.sampled_from([None, None, None, "0.5"]))
    return {key: value for key, value in line.items() if value}, measure


@st.composite
def covenants(draw):
    """Draw a covenant of one criterion, with rules of any kind that a reading states."""
    effects = draw(st.lists(st.sampled_from(["award", "bonus", "penalty"]), min_size=1, max_size=3))
    titles = draw(st.permutations(TITLES))
    written = []
    measures = {}
    for number, effect in enumerate(effects):
        line, measure = draw(lines(effect, f"m{number}"))
        written.append(line)
        measures[f"m{number}"] = {**measure, "title": titles[number]}
    if len(effects) > 1 and len(set(effects)) == 1 and draw(st.booleans()):
        written = [{draw(st.sampled_from(["best_of", "sum"])): written, "at_most": "6"}]
    elif effects[-1] == "bonus" and draw(st.booleans()):
        written[-1]["only_if"] = "full"
    if "award" not in effects:
        written.insert(0, {"award": "core.full"})
    if draw(st.integers(0, 5)) == 0:
        written.append({"veto": "core.if_any", "with": {"lose": "1"}, "from": {"count": "veto"}})
        measures["veto"] = {**COUNT, "title": titles[-1]}
    criterion = {"id": "1", "title": TITLES[0], "points": "20", "lines": written, "combine": "sum"}
    limits = st.sampled_from([{}, {"floor": "0"}, {"penalty": "3", "bonus": "1.5"}, {"ceiling": "21"}])
    criterion["limits"] = draw(limits)
    criterion["not_applicable"] = draw(st.sampled_from([None, "full", "drop"]))
    return around({key: value for key, value in criterion.items() if value}, measures)


@st.composite
def targets(draw):
    """Draw a covenant of one indicator for all units, with a registered target."""
    unit = draw(st.sampled_from(["percent", "count", "money", "number"]))
    measure = {
        "title": draw(st.sampled_from(["Rừng (ha)", "Hồ sơ “một cửa”; 1. Đợt"])),
        "unit": unit,
        "low": "0",
        "high": "400",
    }
    measure |= draw(st.sampled_from([{}, {"merge": "sum"}, {"merge": "mean"}]))
    settings = {"target": "registered"}
    settings |= draw(st.sampled_from([{}, {"below": "nothing"}, {"below": "proportion"}]))
    if draw(st.booleans()):
        settings["each"] = draw(st.sampled_from(["1", "0.25"]))
        settings |= draw(st.sampled_from([{}, {"per": "5"}, {"per": "2.5%"}]))
        settings |= draw(st.sampled_from([{}, {"counted": "relative"}, {"counted": "points"}]))
        settings |= draw(st.sampled_from([{}, {"steps_of": "whole"}]))
        settings |= draw(st.sampled_from([{}, {"most": "3"}]))
    indicator = {"figure": "m", "better": draw(st.sampled_from(["higher", "lower"]))}
    criterion = {"id": "1", "title": TITLES[0], "points": "20"}
    return around({**criterion, "indicator": indicator, "with": settings}, {"m": measure})


def around(criterion, measures):
    """Return the covenant of one criterion."""
    return {
        "covenant": "thu",
        "edition": "1",
        "title": "Thử",
        "rounding": {"decimals": "2", "mode": "half_up", "at": "total"},
        "ranking": {"method": "dense", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "contents": [{"id": "I", "title": "I", "points": criterion["points"], "criteria": [criterion]}],
        "measures": measures,
    }


def only_criterion(covenant):
    return covenant["contents"][0]["criteria"][0]


def answers_to(measure):
    """Return a strategy for the answers to a measure, many of them at the edges of the drawn rules."""
    if measure["unit"] == "level":
        return st.sampled_from(measure["names"])
    if measure["unit"] == "yes_no":
        return st.sampled_from(["có", "không"])
    if measure["unit"] == "count":
        return st.integers(0, 9)
    if measure["unit"] == "points":
        return st.sampled_from([0, 1.25, 3])
    half = "0.5%" if measure["unit"] == "percent" else 0.5  # without its sign it may be 50 %
    figures = [0, half, 12, 49.99, 50, 56, 77.5, 80, 81.3, 95.5, 100]
    return st.sampled_from(figures + [1000, 2500, 2501] * (measure["unit"] == "number"))


def outcome(bloc, figures):
    """Return the exact points and the status that the engine gives."""
    card = cr.evaluate(bloc, figures).card
    return card.unrounded.exact, card.status


@dataclass(frozen=True)
class Worded:
    """A rule of a criterion of `STANDARD` points: its kind, and the two numbers that define it."""

    kind: str
    first: Fraction
    second: Fraction
    remark: str = ""  # words that the grammar does not read

    @property
    def words(self):
        first, second = (f"{float(number):g}".replace(".", ",") for number in (self.first, self.second))
        text = {
            "cases": f"Mỗi báo cáo chậm trừ {first} điểm, không quá {second} điểm",
            "once": f"Không có kế hoạch: trừ {first} điểm. Không sơ kết: trừ {second} điểm",
            "bands": f"Từ {second}% trở lên: 20 điểm; dưới {second}%: {first} điểm",
            "levels": f"Tốt: 20 điểm; Khá: {second} điểm; Yếu: {first} điểm",
        }[self.kind]
        return f"{text}. {self.remark}".strip()

    @property
    def reading(self):
        first, second = (f"{float(number):g}" for number in (self.first, self.second))
        once = "if there is any case take {} points, only once"
        return {
            "cases": f"Ask “Số báo cáo chậm”: for each case take {first} points, at most {second} points",
            "once": f"Ask “Không có kế hoạch”: {once.format(first)}\nAsk “Không sơ kết”: {once.format(second)}",
            "bands": f"Ask “Tỷ lệ”: from {second}% upwards get 20 points; otherwise get {first} points",
            "levels": f"Ask “Mức”: choose one level: “Tốt” 20; “Khá” {second}; “Yếu” {first}",
        }[self.kind]


KINDS = st.sampled_from(["cases", "once", "bands", "levels"])
FIRSTS = st.sampled_from([Fraction(1, 2), Fraction(1), Fraction(2), Fraction(3)])
SECONDS = st.sampled_from([Fraction(6), Fraction(15, 2), Fraction(12), Fraction(15)])
WORDED = st.builds(Worded, KINDS, FIRSTS, SECONDS)


@st.composite
def edits(draw, rule):
    """Draw *rule* with one of its numbers or its kind drawn anew, which may leave it as it is."""
    field, values = draw(st.sampled_from([("first", FIRSTS), ("second", SECONDS), ("kind", KINDS)]))
    return replace(rule, **{field: draw(values)})
