"""The standard points of a covenant with posts, in which nobody has the criteria of all posts.

A content, a heading and the total state the points of the *fullest* post, the one that has the most there. Loading
works out each content's surplus and its share in the total, in `_compiler/covenant/standard_points.py`.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.memo import once_per_value
from covenant_rules._engine.compiled.covenant import Content, Covenant, Criterion
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.model.terms import Combine, NotApplicable

Posts = Mapping[str, Sequence[str]]  # the ids of each post's own contents and criteria
# Under `full` and `zero`, another post's part has points of its own.
_REMOVING = (NotApplicable.DROP, NotApplicable.RESCALE, NotApplicable.RESCALE_SHEET)


def dropped_for_other_posts[Part: (Content, Criterion)](part: Part, posts: Posts) -> Part:
    """Return a content or criterion with `drop` if it is some post's own, and says nothing of the other posts."""
    if part.not_applicable is not None or not any(part.id in own for own in posts.values()):
        return part
    return evolve(part, not_applicable=NotApplicable.DROP, only_posts_drop=True)


def may_be_claimed(part: Content | Criterion) -> bool:
    """Say whether a report may exempt its unit from *part*, which the covenant must allow in so many words."""
    return part.not_applicable is not None and not part._only_posts_drop  # noqa: SLF001


def parts_of_post[Part: (Content, Criterion)](
    parts: Sequence[Part], post: str, posts: Posts
) -> list[Part]:
    """Return the contents or criteria that a *post* keeps: all but those of other posts that say `drop`."""
    of_others = set[str]().union(*posts.values()) - set(posts[post])
    dropped = {part.id for part in parts if part.not_applicable is NotApplicable.DROP} & of_others
    return [part for part in parts if part.id not in dropped]


@once_per_value
def parts_of_other_posts(
    covenant: Covenant, post: str, treatments: tuple[NotApplicable, ...] = tuple(NotApplicable)
) -> frozenset[str]:
    """Return the ids of the contents and criteria that *post* lacks, as far as they say one of the *treatments*.

    A criterion is lacking with its content, and a content with all its criteria. An unknown post lacks nothing.
    """
    if post not in covenant.posts:
        return frozenset()
    of_others = set[str]().union(*covenant.posts.values()) - set(covenant.posts[post])
    nodes = covenant.nodes
    lacking = {name for name in of_others if nodes[name].not_applicable in treatments}
    for content in covenant.contents:
        scored = scored_among(content.criteria)
        if content.id in lacking:
            lacking.update(criterion.id for criterion in content.criteria)
        elif all(criterion.id in lacking for criterion in scored):
            lacking.add(content.id)
    return frozenset(lacking)


def lacking_parts(covenant: Covenant, posts: Iterable[str]) -> frozenset[str]:
    """Return the contents and criteria of which somebody has nothing in any of these *posts*."""
    by_post = [parts_of_other_posts(covenant, post, _REMOVING) for post in set(posts)]
    return frozenset.intersection(*by_post) if by_post else frozenset()


def points_of_fullest_post(content: Content, posts: Posts) -> Fraction:
    """Return the most standard points that the criteria of one post add up to in *content*."""
    by_post = (parts_of_post(content.criteria, post, posts) for post in posts)
    return max(sum((criterion.points for criterion in own), Fraction(0)) for own in by_post)


def states_sum_of_posts(content: Content, posts: Posts) -> bool:
    """Say whether *content* states the points of all posts together, such as 140 where each has 70."""
    if not posts or content.combine is not Combine.SUM or surplus_of(content):
        return False
    return points_of_fullest_post(content, posts) < min(content.points, sum_of_criteria(content))


def subtotals(criteria: Iterable[Criterion]) -> defaultdict[str, Fraction]:
    """Return the standard points that *criteria* have under each heading, by its id."""
    points = defaultdict[str, Fraction](Fraction)
    for criterion in criteria:
        for heading in criterion.headings:
            points[heading.id] += criterion.points
    return points


def surplus_of(content: Content) -> Fraction:
    """Return what the criteria of all posts have together beyond those of the fullest post.

    A content of 70, with 70 for a clerk and 70 for a leader, has a surplus of 70. Without posts there is none.
    """
    return content._surplus  # noqa: SLF001  (programs reach a content, and must not rely on this)


def share_in_total(content: Content) -> Fraction:
    """Return the share of a content's points that the covenant's fullest post has: 0 if it is another post's."""
    return content._share  # noqa: SLF001


def sum_of_criteria(content: Content) -> Fraction:
    """Return the standard points of a content's criteria together; where it adds them up, those of the fullest post."""
    of_all_posts = sum((criterion.points for criterion in content.criteria), Fraction(0))
    return of_all_posts - surplus_of(content) if content.combine is Combine.SUM else of_all_posts


def sum_of_contents(covenant: Covenant) -> Fraction:
    """Return the standard points of the contents together; with posts, those of the fullest post."""
    points = (content.points * share_in_total(content) for content in covenant.contents)
    return sum(points, Fraction(0))
