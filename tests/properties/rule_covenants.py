"""A covenant around a generated rule, and a row of its figures."""

from covenant_rules import model

from .effort import examples
from .rule_source import Writer

MEASURES = {
    "share": model.Measure("Share", model.Unit.PERCENT, low=0, high=100, decimals=1),
    "done": model.Measure("Done", model.Unit.COUNT, low=0, high=50),
    "due": model.Measure("Due", model.Unit.COUNT, low=0, high=50),
    "change": model.Measure("Change", model.Unit.NUMBER, low=-20, high=20),
    "hard": model.Measure("Hard", model.Unit.YES_NO),
    "level": model.Measure("Level", model.Unit.LEVEL, names=("poor", "fair", "good")),
}


def covenant_of(rule):
    criterion = model.Criterion("1.1", "Tiêu chí", 10, rule=rule, with_={"target": 50}, from_={n: n for n in MEASURES})
    return model.Covenant(
        covenant="khoi",
        edition="2026",
        title="Giao ước",
        rounding=model.Rounding(2, model.RoundingMode.HALF_EVEN, at=model.Stage.TOTAL),
        ranking=model.Ranking(model.Method.COMPETITION, precision="rounded", ties="shared"),
        when_missing=model.Unknown.PENDING,
        measures=MEASURES,
        contents=[model.Content("1", "Nhiệm vụ", 10, [criterion])],
    )


def row_of(unit, figures):
    row = {name: f"{float(value):g}" for name, value in figures.items()}
    return {"unit": unit, **row, "level": ("poor", "fair", "good")[int(figures["level"])]}


SOUND_SEEDS = [seed for seed in range(examples(1000)) if Writer(seed).result == "Points" and not Writer(seed).doubt]
