"""Random reports for a random covenant: figures, gaps, special rows, stages and tasks."""

from __future__ import annotations

from tests.differential.dice import Dice
from tests.differential.random_sources import MARKS, MEASURES
from tests.differential.reported import Reports
from tests.differential.shorthands import READY, criteria_of, inputs_of, nested, single_lines

READY_MEASURES = {name for names in READY.values() for name in names}


class Reporter:
    """Draws one year's reports after another for the covenant of a `Writer`."""

    def __init__(self, writer, wholes=None):
        self.wholes = wholes or {}
        self.dice, self.covenant = writer.dice, writer.covenant
        self.units = writer.registrations["units"]
        self.sheets = {unit["unit"]: writer.sheet_of(unit) for unit in self.units}
        self.suffixes = [f"@{period['id']}" for period in self.covenant.get("periods", [])] or [""]
        self.measures = self.sheets["u1"]["measures"]
        self.read_by = {unit: self.figures_in_lines(sheet) for unit, sheet in self.sheets.items()}
        read = {name for names in self.read_by.values() for name in names}
        graded = {criterion["id"] for criterion in criteria_of(self.sheets["u1"]) if "graded" in criterion}
        self.asked = sorted((self.measures.keys() & MEASURES.keys()) | (read & READY_MEASURES) | graded)

    def figures_in_lines(self, sheet):
        lines = [line for criterion in criteria_of(sheet) for line in single_lines(criterion["lines"])]
        return {name for line in lines for name in nested(inputs_of(line), self.measures) if isinstance(name, str)}

    def value(self, name, parts=1):
        """Return a figure, so small that *parts* of its kind add up within the limits."""
        dice = self.dice
        if name in READY_MEASURES:
            return dice.randint(0, 6)
        if name not in MEASURES:
            return dice.number(0, 2, 0.5)  # the points of a criterion with `graded`
        measure = MEASURES[name]
        if "names" in measure:
            return dice.choice(measure["names"])
        if measure["unit"] == "yes_no":
            return dice.of("yes", "no")
        if measure["unit"] == "date":
            return f"2026-0{dice.randint(1, 3)}-{dice.randint(10, 28)}"
        high = measure["high"] // parts
        if "decimals" in measure and dice.chance(0.5):
            return high / 2 - 0.5 if dice.chance(0.1) else dice.number(0, high, 0.1)
        return dice.of(0, high // 2, high) if dice.chance(0.35) else dice.randint(0, high)

    def figures(self, unit, gap_share):
        """Yield the figures of a unit or its predecessors and their rejections, each as unit, measure and value."""
        dice, own = self.dice, unit["unit"]
        for name in self.asked:
            is_merged = (
                "merged_from" in unit
                and "merged_in" not in unit
                and "merge" in self.measures.get(name, {})
                and dice.chance(0.85)
            )
            reporters = unit["merged_from"] if is_merged else [own]
            for suffix in self.suffixes:
                for reporter in reporters:
                    if not dice.chance(gap_share):
                        yield reporter, name + suffix, self.value(name, len(reporters))
                if name in self.read_by[own] and dice.chance(gap_share):
                    yield dice.of(own, own, *reporters), f"invalid:{name}{suffix}", "yes"
                # One outsider always stays, so that some mark counts.
                elif name in MARKS and name != "m3" and name in self.read_by[own] and dice.chance(0.1):
                    yield own, f"not_applicable:{name}{suffix}", "yes"

    def decisions(self, sheet):
        """Yield a unit's exemptions, stated points, waivers and leave, each as measure and value."""
        dice = self.dice
        share = dice.of(0, 0.25, 0.6)
        for content in sheet["contents"]:
            if dice.uses("stated", 0.1):
                yield f"{dice.of('points', 'agreed', 'agreed')}:{content['id']}", int(content["points"]) // 2
                continue
            for node in [content, *content["criteria"]]:
                suffix = dice.of("", *self.suffixes)
                if "not_applicable" in node and dice.chance(share):
                    yield f"not_applicable:{node['id']}{suffix}", dice.of("yes", "yes", "yes", "no")
                elif node is not content and dice.uses("stated", 0.15):
                    yield f"agreed:{node['id']}{suffix}", dice.number(0, 2)
                for line in single_lines(node.get("lines", [])):
                    if {"penalty", "veto"} & line.keys() and dice.chance(0.1):
                        yield f"waiver:{line['id']}{suffix}", "the province"
        for period in sheet.get("periods", []):
            if "valid" in period and dice.chance(0.1):
                yield f"not_applicable:@{period['id']}", "yes"

    def tasks(self, unit, stage):
        dice = self.dice
        for suffix in self.suffixes:
            for title in dice.of(["Plan"], ["Plan", "Report"]):
                assigned = dice.randint(0, 4)
                done = dice.randint(0, assigned)
                task = {"unit": unit, "stage": stage, "task": title, "coefficient": dice.of(1, 2), "assigned": assigned}
                task |= {"done": done, "defects": dice.randint(0, 2 * done), "late": dice.randint(0, done)}
                if suffix:
                    task["period"] = suffix.removeprefix("@")
                yield {key: str(value) for key, value in task.items()}

    def corrections(self, rows):
        """Yield rows of the final stage, which change figures and withdraw decisions."""
        for row in self.dice.sample(rows, min(3, len(rows))):
            name = row["measure"].partition("@")[0]
            yield row | {"stage": "final", "value": "no" if ":" in name else str(self.value(name, 2))}

    def draw(self):
        stage = "self" if "corrects" in self.covenant else "final"
        gap_share = self.dice.of(0.03, 0.1) if self.dice.uses("gaps") else 0
        cells, tasks, late = [], [], {}
        for unit in self.units:
            own = unit["unit"]
            cells += within_wholes(list(self.figures(unit, gap_share)), self.wholes)
            cells += [(own, *decision) for decision in self.decisions(self.sheets[own])]
            late |= {(own, name + suffix): str(self.value(name)) for name in self.asked for suffix in self.suffixes}
            if "tasks" in self.covenant:
                tasks += self.tasks(own, stage)
        for unit in self.units:
            if "merged_in" in unit:  # its former unit has no rows after June
                cells = [cell for cell in cells if cell[0] not in unit["merged_from"] or not cell[1].endswith("@h2")]
        rows = [
            {"unit": unit, "stage": stage, "measure": name, "value": str(value), "note": "why" if ":" in name else ""}
            for unit, name, value in cells
        ]
        if stage == "self":
            rows += list(self.corrections(rows))
        return Reports(without_collisions(rows, self.sheets, self.units), tasks, late)


def within_wholes(cells, wholes_of_ratios):
    """Return *cells* such that no part exceeds its whole: the two change places."""
    values = {(unit, name): value for unit, name, value in cells}
    wholes = dict(READY.values()) | wholes_of_ratios
    for unit, key, _ in cells:
        name = key.partition("@")[0]
        if name not in wholes:
            continue
        part, whole = (unit, key), (unit, key.replace(name, wholes[name]))
        if whole in values:
            values[part], values[whole] = sorted((values[part], values[whole]))
    return [(unit, name, values[unit, name]) for unit, name, _ in cells]


def after_a_meeting(reports, units, seed):
    """Return *reports* with agreed points near those that the scored *units* earn, so that some of a bonus is left."""
    dice, rows = Dice(seed), list(reports.rows)
    for unit in units:
        if not unit.cards:
            continue
        card = dice.choice(unit.cards)
        for node in unit.sheet["contents"] + criteria_of(unit.sheet):
            is_stated = any(figures.report.stated(node) for figures in unit.periods)
            if is_stated or ("points", node["id"]) not in card.got or dice.chance(0.7):
                continue
            points = card.got["points", node["id"]] + dice.of(0, dice.number(-1, 1, 0.05), dice.number(-5, 5))
            measure = f"agreed:{node['id']}{dice.of('', card.report.suffix)}"
            value = f"{float(points):.2f}"
            rows.append({"unit": unit.name, "stage": "final", "measure": measure, "value": value, "note": "why"})
    sheets = {unit.name: unit.sheet for unit in units}
    registrations = [unit.periods[0].report.registration for unit in units]
    return reports._replace(rows=without_collisions(rows, sheets, registrations))


def without_collisions(rows, sheets, registrations):
    """Return *rows* without what the rule for colliding entries would settle; `entry_law.py` judges that rule.

    Points go where they cover another decision, lie in an exempt content, or are for another post. Under the
    remaining points and exemptions, no figure or rejection is corrected.
    """
    for registration in registrations:
        unit, sheet = registration["unit"], sheets[registration["unit"]]
        for content in sheet["contents"]:
            for node in [*content["criteria"], content]:
                rows = _without_colliding_points(rows, unit, sheet, content, node)
        wholes = {name for kind, name in _decisions_of(rows, unit) if kind != "waiver"}
        lines = [
            line
            for content in sheet["contents"]
            for criterion in content["criteria"]
            if wholes & {content["id"], criterion["id"]}
            for line in single_lines(criterion["lines"])
        ]
        covered = {
            name for line in lines for name in nested(inputs_of(line), sheet["measures"]) if isinstance(name, str)
        }
        reporters = [unit, *registration.get("merged_from", [])]
        if "corrects" in sheet:
            rows = [
                row
                for row in rows
                if not (row["stage"] == "final" and row["unit"] in reporters and _subject(row)[1] in covered)
            ]
    return rows


def _without_colliding_points(rows, unit, sheet, content, node):
    criteria = node.get("criteria", [node])
    decided = {(kind, name) for kind, name in _decisions_of(rows, unit)}
    rivals = {("not_applicable", part["id"]) for part in (content, *criteria)}
    rivals |= {("waiver", line["id"]) for part in criteria for line in single_lines(part["lines"])}
    if node is content:
        rivals |= {(kind, part["id"]) for part in criteria for kind in ("points", "agreed")}
    of_posts = {name for names in sheet.get("posts", {}).values() for name in names}
    is_dated = any("not_applicable" in part and "valid" in str(part["lines"]) for part in criteria)
    is_dated |= any("valid" in part for part in criteria)
    if rivals.isdisjoint(decided) and of_posts.isdisjoint({content["id"], node["id"]}) and not is_dated:
        return rows
    points = {("points", node["id"]), ("agreed", node["id"])}
    return [row for row in rows if row["unit"] != unit or _subject(row) not in points]


def _subject(row):
    kind, _, name = row["measure"].partition("@")[0].rpartition(":")
    return kind, name


def _decisions_of(rows, unit):
    return {_subject(row) for row in rows if row["unit"] == unit and ":" in row["measure"]}
