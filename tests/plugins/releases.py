"""A published plugin, changes to it, and a year that was signed with it."""

import json

import covenant_rules as cr
from covenant_rules._testing.ready_fingerprints import fingerprints_of
from covenant_rules._testing.subject import LAST_CHECK, fingerprints
from covenant_rules._testing.worked_cases import COVENANT

FIRST = """
from datetime import date
from typing import Annotated, Literal
from covenant_rules.plugin import Citation, Number, Points, Quantity, Sector

sector = Sector("works", vi="Nhà máy", en="Works")
LAW = Citation("Quy chế mẫu", "Điều 4", read="text")
Share = Annotated[Number, Quantity("percent", low=0, high=200)]

@sector.rule(vi="Bậc", en="Ladder")
def ladder(source: Share, /, *, below: Literal["half", "none"] = "half", points: Points) -> Points:
    if source >= 20:
        return points
    return points / 2 if below == "half" else 0

@sector.rule(vi="Nhân", en="Times", formerly=["works.product"])
def times(value: Share, /, *, factor: Share) -> Share:
    return min(value * factor, 200)

share = sector.measure("share", Quantity("percent", low=0, high=100), vi="Tỷ lệ", en="Share", merge="mean")
sector.measure("grade", Quantity("level", names=["own", "world"]), vi="Mức", en="Grade")
twice = sector.measure(
    "twice", Quantity("percent"), vi="Gấp đôi", en="Twice", rule=times, with_={"factor": 2}, from_={"value": share}
)
sector.criterion(
    "training", vi="Đào tạo", en="Training", source=LAW, lines=[{"award": "works.ladder", "from": {"source": share}}]
)
capital = sector.criterion(
    "capital", vi="Vốn", en="Capital", source=LAW, indicator={"figure": twice, "better": "higher", "target": 45}
)
sector.criterion(
    "plan", vi="Kế hoạch", en="Plan", source=LAW, defaults={"target": 24},
    lines=[{"award": "core.target_met", "with": {"target": "$target", "better": "higher"}, "from": {"actual": share}}],
)
sector.condition("fair", vi="Khá", en="Fair", source=LAW, when=[{"points": ">= 50"}])
sector.quota("few", vi="Ít", en="Few", source=LAW, limit={"at_most": 3})
sector.profile("factory", vi="Xưởng", en="Factory", slots=[capital.filling(target=48)])
# more
"""
SECOND_EDITION = {
    "# more": """
@sector.rule(vi="Bậc", en="Steps", edition=2)
def ladder(source: Share, /, *, points: Points) -> Points:
    return points if source >= 30 else 0
"""
}
PINNED = {'"award": "works.ladder"': '"award": "works.ladder@1"'}
RENAMED = {"def ladder": "def stairs", '"award": "works.ladder"': '"award": stairs'}
FORMERLY = {'en="Ladder"': 'en="Ladder", formerly=["works.ladder"]'}
LATE_INDICATOR = {'en="Plan",': 'en="Plan", indicator={"figure": twice, "better": "lower"},'}
REFUSED = {
    "a formula": ({">= 20": ">= 30"}, "`works.ladder@1` changed"),
    "the limits of a rule": ({"high=200": "high=300"}, "`works.ladder@1` changed"),
    "a default choice": ({'] = "half"': '] = "none"'}, "`works.ladder@1` changed"),
    "an edition in place of the first": ({'en="Ladder"': 'en="Ladder", edition=2'}, "`works.ladder@1` is gone"),
    "an edition under a bare name": (SECOND_EDITION, 'write "works.ladder@1"'),
    "a rule's name": (RENAMED, "`works.ladder@1` is gone"),
    "a formula behind a new name": (RENAMED | FORMERLY | {">= 20": ">= 30"}, "`works.ladder@1` changed"),
    "a former name": ({', formerly=["works.product"]': ""}, "`works.product@1` is gone"),
    "a measure's name": ({'"grade"': '"rank"'}, "`works.grade` is gone"),
    "a unit": ({'"share", Quantity("percent"': '"share", Quantity("count"'}, "`works.share` changed"),
    "narrower limits": ({"high=100": "high=20"}, "`works.share` has narrower limits"),
    "a figure below zero": ({"low=0, high=100": "low=-5, high=100"}, "`works.share` no longer starts at 0"),
    "the order of levels": ({'"own", "world"': '"world", "own"'}, "`works.grade` changed"),
    "the scale in a title": ({'vi="Tỷ lệ"': 'vi="Thu (triệu đồng)"'}, "`works.share` states another scale"),
    "merging": ({'"mean"': '"maximum"'}, "`works.share` changed"),
    "a computed measure": ({'"factor": 2': '"factor": 1'}, "`works.twice` changed"),
    "the figure of a line": ({'"source": share': '"source": twice'}, "`use: works.training` changed"),
    "a default setting": ({'"target": 24': '"target": 26'}, "`use: works.plan` changed"),
    "an indicator": ({'"target": 45': '"target": 55'}, "`indicator: works.capital` changed"),
    "a late indicator": (LATE_INDICATOR, "`indicator: works.plan` is new"),
    "a criterion's name": ({'"training"': '"school"'}, "`use: works.training` is gone"),
    "a condition": ({">= 50": ">= 60"}, "`use: works.fair` changed"),
    "a quota": ({'"at_most": 3': '"at_most": 2'}, "`use: works.few` changed"),
    "a profile": ({"target=48": "target=52"}, "`profile: works.factory` changed"),
    "a deleted profile": ({"sector.profile": "# "}, "`profile: works.factory` is gone"),
}
NO_CHANGE = {
    "titles": {'en="Capital"': 'en="Funds"', 'en="Share"': 'en="Rate"', 'en="Ladder"': 'en="Steps"'},
    "a source": {"Điều 4": "Điều 5"},
    "retiring": {'read="text"': 'read="text", until=date(2026, 12, 31)'},
    "wider limits": {"high=100": "high=150"},
    "the order of keys": {'"figure": twice, "better": "higher"': '"better": "higher", "figure": twice'},
    "pinning": PINNED,
    "a function for its name": {'"award": "works.ladder"': '"award": ladder'},
    "renaming with formerly": RENAMED | FORMERLY,
    "renaming the rule of a measure": {
        "def times": "def scaled",
        "rule=times": "rule=scaled",
        '"works.product"': '"works.product", "works.times"',
    },
}


def commit_as_0_7_did(plugin):
    marks = fingerprints(plugin.sector)
    for ready in plugin.sector.ready.values():
        marks |= fingerprints_of(ready, plugin.sector)
    plugin.file.write_text(json.dumps({**marks, "works.visits@1": "fp:deleted", LAST_CHECK: "K18"}))


def signed_bloc(registry, rule="works.ladder@1", signer="A"):
    ways = [
        {"rule": rule, "from": {"source": "works.share"}},
        {"use": "works.training"},
        {"use": "works.capital"},
        {"use": "works.plan"},
        {"registered": {"unfilled": "pending"}},
    ]
    criteria = [{"id": f"1.{number}", "title": "Task", "points": 10, **way} for number, way in enumerate(ways, 1)]
    return cr.load(
        {
            **COVENANT,
            "year": {"from": "2026-01-01", "to": "2026-12-31"},
            "contents": [{"id": "1", "title": "Tasks", "points": 50, "criteria": criteria}],
        },
        registrations={"covenant": "case", "units": [{"unit": "a", "title": signer, "profile": "works.factory"}]},
        reports=[{"unit": "a", "works.share": 25}],
        registry=registry,
    )
