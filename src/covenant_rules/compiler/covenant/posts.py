"""Posts: which criteria belong to each (`posts:` of a covenant), and who holds which when (`post:` of a unit)."""

from __future__ import annotations

from covenant_rules.compiled.covenant import Covenant
from covenant_rules.compiler.documents.problems import PathKey, Problems
from covenant_rules.model.values import Plain, Scalar

UNKNOWN_NODE = "E515"
NO_TREATMENT = "E518"
UNKNOWN_POST = "E430"
UNKNOWN_PERIOD = "E431"


def check_posts(covenant: Covenant, problems: Problems) -> None:
    """Report criteria of a post that do not exist, or do not say what becomes of them for other posts."""
    nodes = covenant.nodes
    for post, names in covenant.posts.items():
        for number, name in enumerate(names):
            path = ("posts", post, number)
            if name not in nodes:
                problems.add_unknown_name(UNKNOWN_NODE, path, node=name, nodes=nodes)
            elif nodes[name].not_applicable is None:
                problems.add(NO_TREATMENT, path, node=name)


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
