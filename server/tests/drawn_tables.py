"""An office's table as a plain list of rows, with drawn changes and a calculation of its own."""

import json
from fractions import Fraction

import yaml
from attrs import evolve, frozen

POSTS = {"an": "clerk", "binh": "leader"}
TESTED = "Nhiệm vụ"  # class A needs `SHARE` per cent of this row, which also breaks ties
SHARE = 20
FILES = 10  # of which some are on time


@frozen
class Row:
    """Points are `entered`, lost for `cases`, lost `like` the row “Đi muộn”, or follow a computed `rate`."""

    title: str
    points: int
    kind: str = "entered"
    each: int = 1
    post: str = ""

    @property
    def figures(self):
        """The titles of what is reported for it; the first is the one that is drawn."""
        if self.kind == "rate":
            return [f"{self.title}: đúng hạn", f"{self.title}: tất cả"]
        return [self.title if self.kind == "entered" else f"{self.title}: số lần"]


def first_table(random, *, has_rules):
    kinds = ["cases", "like", "rate"] if has_rules else ["entered"] * 3
    return [
        Row("Ý thức", 15),
        Row("Đi muộn", 15, kinds[0]),
        Row(TESTED, 20, random.choice(["entered", kinds[2]])),
        Row("Vắng họp", 15, kinds[1]),
        Row("Hồ sơ", 20, kinds[2]),
        Row("Soạn thảo", 15, post="clerk"),
        Row("Điều hành", 15, post="leader"),
    ]


def earned(table, row, figures):
    figure = figures[row.figures[0]]
    if row.kind == "entered":
        return figure
    if row.kind == "rate":
        return Fraction(row.points * figure, FILES)
    each = row.each if row.kind == "cases" else next(other.each for other in table if other.kind == "cases")
    return max(0, row.points - each * figure)


def outcome(table, unit, figures):
    """Return a person's total and class in a month with this *table*."""
    total = sum(earned(table, row, figures) for row in table if row.post in ("", POSTS[unit]))
    (tested,) = (row for row in table if row.title == TESTED)
    return total, "A" if 100 * earned(table, tested, figures) >= SHARE * tested.points else "B"


def changed(random, table, number, *, by_form):
    """Return a *table* with the same total after one drawn change. A form adds only last rows, and moves none."""
    common = [row for row in table if not row.post]
    giver = random.choice([row for row in common if row.points > 5])
    taker = random.choice([row for row in common if row != giver])
    removable = [row for row in common if row.title not in (TESTED, "Đi muộn") and row != taker]
    has_cases = any(row.kind == "cases" for row in table)
    change = random.choice(["points", "posts", "add", "remove", *["rule"] * has_cases, *["replace"] * (not by_form)])
    edits = {giver: evolve(giver, points=giver.points - 5)}
    if change == "points":
        edits[taker] = evolve(taker, points=taker.points + 5)
    elif change == "posts":
        edits |= {row: evolve(row, points=row.points + 5) for row in table if row.post}
    elif change == "rule":
        edits = {row: evolve(row, each=row.each + 1) for row in table if row.kind == "cases"}
    elif change != "add":
        gone = random.choice(removable)
        edits = {gone: None, taker: evolve(taker, points=taker.points + gone.points)}
        if change == "replace":
            edits = {gone: Row(f"Việc thay thứ {number}", gone.points)}
    rows = [edits.get(row, row) for row in table if edits.get(row, row)]
    if change == "add":
        rows.insert(len(rows) if by_form else random.randrange(len(rows)), Row(f"Việc mới thứ {number}", 5))
    if not by_form and random.random() < 0.5:  # the office also moves a row up; a copy stays below its original
        moved = random.choice([row for row in rows if row.kind != "like"])
        rows = [moved, *(row for row in rows if row != moved)]
    return rows


def as_csv(table):
    return "TT;Nội dung;Điểm\n" + "".join(f"{n};{row.title};{row.points}\n" for n, row in enumerate(table, 1))


def number_of(table, title):
    return str([row.title for row in table].index(title) + 1)


def as_yaml(table, covenant):
    """Return the text of *covenant* with this *table*. As in an imported one, all ids come from the row numbers."""
    criteria, measures, posts = [], {}, {}
    for row in table:
        name = number_of(table, row.title)
        node = {"id": name, "title": row.title, "points": row.points}
        for place, title in enumerate(row.figures if row.kind != "entered" else (), 1):
            measures[f"{name}-{place}"] = {"title": title, "unit": "count", "low": 0, "high": 99}
        if row.kind == "entered":
            node["graded"] = 1
        elif row.kind == "cases":
            node |= {"rule": "core.declining", "with": {"each": row.each}, "from": {"count": f"{name}-1"}}
        elif row.kind == "like":
            original = number_of(table, "Đi muộn")
            node |= {"like": original, "from": {f"{original}-1": f"{name}-1"}}
        else:
            ratio = {"ratio": {"of": f"{name}-1", "to": f"{name}-2", "if_zero": 0}, "low": 0, "high": 100}
            measures[f"{name}-3"] = {"title": f"{row.title}: tỷ lệ", "from": ratio}
            node |= {"rule": "core.percentage", "from": {"value": f"{name}-3"}}
        criteria.append(node)
        if row.post:
            posts[row.post] = [name]
    contents = [{"id": "muc-1", "title": "Các tiêu chí", "points": 100, "criteria": criteria}]
    ranking = covenant["ranking"] | {"tie_breakers": [{"points": number_of(table, TESTED)}]}
    own = {"contents": contents, "measures": measures, "posts": posts, "ranking": ranking}
    return yaml.safe_dump(covenant | own, allow_unicode=True)


def awards_yaml(table, covenant):
    when = [{"percent": {"of": number_of(table, TESTED), "is": f">= {SHARE}"}}]
    best = {"id": "a", "title": "A", "points": ">= 1", "when": when, "otherwise": "next"}
    rules = {"vetoed": "none", "classes": [best, {"id": "b", "title": "B", "points": "< 1"}]}
    return json.dumps({"covenant": covenant["covenant"], "compare": "rounded", **rules, "periods": [rules]})
