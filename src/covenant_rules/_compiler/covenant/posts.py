"""Posts: which criteria belong to each (`posts:` of a covenant), and who holds which when (`post:` of a unit)."""

from __future__ import annotations

from collections.abc import Container
from fractions import Fraction
from itertools import product

from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion
from covenant_rules._engine.compiled.dated_criteria import changes_its_table, scored_tables
from covenant_rules._engine.model.terms import Combine, NotApplicable
from covenant_rules._engine.model.values import Plain, Scalar

UNKNOWN_NODE = "E515"
UNKNOWN_POST = "E430"
UNKNOWN_PERIOD = "E431"
POINTS_ON_TOP = "E305"

_ADDING = (NotApplicable.FULL, NotApplicable.RESCALE, NotApplicable.RESCALE_SHEET)


def check_posts(covenant: Covenant, problems: Problems) -> None:
    """Report criteria of a post that do not exist."""
    nodes = covenant.nodes
    for post, names in covenant.posts.items():
        for number, name in enumerate(names):
            path = ("posts", post, number)
            if name not in nodes:
                problems.add_unknown_name(UNKNOWN_NODE, path, node=name, nodes=nodes)


def check_points_for_other_posts(covenant: Covenant, problems: Problems) -> None:
    """Refuse full points or rescaling for another post's part, where a post's own parts fill the standard already.

    A clerk would get 170 of 100. A ward without forest, whose own criteria leave that room, may have the full points.
    """
    reported = set()
    tables = scored_tables(covenant) if changes_its_table(covenant) else [covenant]
    for table, (post, own) in product(tables, covenant.posts.items()):
        of_others = set[str]().union(*covenant.posts.values()) - set(own)
        own_points = {
            content.id: _own_points(content, of_others)
            for content in table.contents
            if content.id not in of_others
        }
        has_scale = covenant.scale is not None and covenant.combine is Combine.SUM
        fills_scale = has_scale and sum(own_points.values()) >= (covenant.scale or 0)
        for content in table.contents:
            parts: list[Content | Criterion] = [content] if fills_scale else []
            is_filled = fills_scale or own_points.get(content.id) == content.points
            if is_filled and content.combine is Combine.SUM and content.id not in of_others:
                parts += content.criteria
            for part in parts:
                adds_points = part.points > 0 and part.not_applicable in _ADDING
                if adds_points and part.id in of_others and part.id not in reported:
                    reported.add(part.id)
                    path = (*problems.places.nodes[part.id], "not_applicable")
                    problems.add(POINTS_ON_TOP, path, node=part.id, post=post)


def _own_points(content: Content, of_others: Container[str]) -> Fraction:
    """Return how many of the points of *content* a post has without the criteria *of_others*."""
    own = [criterion.points for criterion in content.criteria if criterion.id not in of_others]
    if content.combine is not Combine.SUM:
        return content.points if any(own) else Fraction(0)
    return min(sum(own, Fraction(0)), content.points)


def read_posts(
    written: Plain | None, covenant: Covenant, path: PathKey, problems: Problems
) -> dict[str | None, str]:
    """Return a person's post in each period, from one post or from a mapping of the periods in which posts begin.

    With `{q1: clerk, q3: head}`, the person is a clerk in q1 and q2, and the head from q3 on.
    """
    if written is None:
        return {}
    if not isinstance(written, dict):
        return dict.fromkeys(covenant.period_ids, _read_post(written, covenant, path, problems))
    periods = [str(period.id) for period in covenant.periods]
    for period in written:
        if period not in periods:
            problems.add_unknown_name(
                UNKNOWN_PERIOD, (*path, period), key=True, period=period, periods=periods
            )
    posts: dict[str | None, str] = {}
    current = None
    for period in periods:
        if period in written:
            current = _read_post(written[period], covenant, (*path, period), problems)
        if current is not None:
            posts[period] = current
    return posts


def _read_post(written: Plain, covenant: Covenant, path: PathKey, problems: Problems) -> str:
    post = written.text if isinstance(written, Scalar) else "…"
    if post not in covenant.posts:
        problems.add_unknown_name(UNKNOWN_POST, path, post=post, posts=covenant.posts)
    return post
