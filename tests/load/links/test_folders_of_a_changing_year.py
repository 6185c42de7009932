"""Folders of a year that changes, with their links and their next year. The expected values are model-labelled."""

from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._office.cli import run

QUARTERS = (("01-01", "03-31"), ("04-01", "06-30"), ("07-01", "09-30"), ("10-01", "12-31"))


def covenant(name: str, year: int, measures: list[str], criteria: list[str]) -> str:
    lines = [
        f"covenant: {name}",
        f'edition: "{year}"',
        f"title: {name}",
        "source: Regulation",
        f"year: {{from: {year}-01-01, to: {year}-12-31}}",
        "rounding: {decimals: 2, mode: half_up, at: total}",
        "ranking: {method: competition, precision: rounded, ties: shared}",
        "when_missing: pending",
        "periods:",
    ]
    for number, (first, last) in enumerate(QUARTERS, 1):
        days = f"{{from: {year}-{first}, to: {year}-{last}}}"
        lines.append(f"  - {{id: q{number}, title: Q{number}, valid: {days}}}")
    lines.append("measures:")
    for measure in measures:
        low = 1 if measure.startswith("revenue") else 0
        lines.append(f"  {measure}: {{title: {measure}, unit: count, low: {low}, high: 999, merge: sum}}")
    lines += ["contents:", '  - id: "1"', "    title: Duties", "    points: 100", "    criteria:"]
    return "\n".join([*lines, *(f"      - {each}" for each in criteria), ""])


def write(folder: Path, marks: str, **files: str) -> None:
    (folder / "reports").mkdir(parents=True, exist_ok=True)
    (folder / "reports" / "marks.csv").write_text(marks)
    for name, text in files.items():
        (folder / f"{name}.yaml").write_text(text)


def rows(measure: str, *figures: tuple[str, str, int]) -> str:
    lines = [f"{unit},q{q},{value}\n" for unit, quarters, value in figures for q in quarters]
    return f"unit,period,{measure}\n" + "".join(lines)


def penalty(measure: str, valid: str = "") -> str:
    line = f"{{penalty: core.per_case, at_most: 20, with: {{each: 1}}, from: {{count: {measure}}}}}"
    return f"{{id: p{measure}, title: P, points: 0, {valid}lines: [{line}]}}"


@pytest.mark.parametrize(
    ("key", "days", "later_rows", "points"),
    [
        ('"h@q1..q2"', "", "h,q3,90,,3\nh,q4,90,,4\n", 87.5),  # (89 + 88 + 87 + 86) / 4
        ("h", ", active: {to: 2026-06-30}", "", 88.5),  # (89 + 88) / 2
    ],
)
def test_a_link_needs_no_figure_while_nobody_takes_it(
    tmp_path: Path, key: str, days: str, later_rows: str, points: float
) -> None:
    criteria = [
        "{id: work, title: Work, points: 100, graded: 1}",
        penalty("late", "valid: {to: 2026-06-30}, "),
        penalty("staff"),
    ]
    write(
        tmp_path,
        "unit,period,work,late,staff\na,q1,80,1,\na,q2,80,2,\na,q3,80,,\na,q4,80,,\n"
        "h,q1,90,,\nh,q2,90,,\n" + later_rows,
        covenant=covenant("s", 2026, ["late", "staff"], criteria) + "posts: {clerk: [plate], leader: [pstaff]}\n",
        registrations="covenant: s\nunits:\n  - {unit: a, title: A, post: clerk}\n"
        f"  - {{unit: h, title: H, post: leader{days}}}\n",
        links=f"sources: {{me: {{path: ., match: {{{key}: [a]}}}}}}\nfigures:\n"
        "  staff: {from: me, take: figure, of: late, period: each, over: sum}\n",
    )
    assert cr.score(cr.load(tmp_path))["h"].decimal == points


def test_a_province_compares_no_unit_with_its_part_in_the_year_after(tmp_path: Path) -> None:
    rule = (
        "{id: g, title: G, points: 100, rule: core.proportional,"
        " with: {target: %s, exceed: stop}, from: {actual: revenue}}"
    )
    write(
        tmp_path / "c26",
        rows("revenue", ("a", "12", 100), ("b", "12", 300), ("a", "34", 400)),
        covenant=covenant("c", 2026, ["revenue"], [rule % 100]),
        registrations="covenant: c\nunits:\n  - {unit: b, title: B}\n"
        "  - {unit: a, title: A, merged_from: [b], merged_in: q3, active: {from: 2000-01-01}}\n",
    )
    write(
        tmp_path / "p26",
        rows("revenue_before", ("a", "12", 100), ("b", "12", 300), ("a", "34", 400)),
        covenant=covenant("p", 2026, ["revenue", "revenue_before"], [rule % "{from: revenue_before}"]),
        links="sources: {c: {path: ../c26}}\nunits: [c]\nfigures:\n"
        "  revenue: {from: c, take: figure, of: revenue, period: each}\n",
    )
    for name in "cp":
        run(["next-year", str(tmp_path / f"{name}26"), "--out", str(tmp_path / f"{name}27")])
    links = tmp_path / "p27" / "links.yaml"
    write(tmp_path / "c27", rows("revenue", ("a", "1234", 200)))
    write(
        links.parent,
        rows("revenue_before", ("a", "12", 400)),
        links=links.read_text().replace("c: {}", "c: {path: ../c27}"),
    )
    assert cr.score(cr.load(links.parent))["a"].decimal == 50  # 200 of 400 in each quarter


def test_score_accepts_a_figure_that_a_condition_asks_early(tmp_path: Path) -> None:
    criteria = [
        "{id: work, title: Work, points: 100, graded: 1}",
        penalty("absent", "valid: {to: 2026-06-30}, "),
        penalty("late", "valid: {from: 2026-07-01}, "),
    ]
    write(
        tmp_path,
        "unit,period,work,late\nk,q1,80,1\nk,q2,80,0\nk,q3,80,1\nk,q4,80,0\n",
        covenant=covenant("s", 2026, ["late", "absent"], criteria).replace("pending", "zero"),
        registrations="covenant: s\nunits:\n  - {unit: k, title: K}\n",
        awards="covenant: s\ncompare: rounded\nvetoed: none\nclasses:\n"
        '  - {id: a, title: A, points: ">= 70", otherwise: next,'
        ' when: [{measure: {of: late, over: sum, is: "<= 2"}}]}\n'
        '  - {id: b, title: B, points: "< 70"}\n',
    )
    assert run(["score", str(tmp_path)]) == 0
