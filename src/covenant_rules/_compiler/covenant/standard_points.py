"""Stated standard points beside those under them: whether they are one post's, and warnings where they differ.

A covenant's `scale` is the total that it states, such as 100 points. It may or may not include the bonuses.
The *fullest* post is the one that has the most points in a content, or in the total.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from fractions import Fraction

from attrs import evolve

from covenant_rules._common.diagnostics import NumberError
from covenant_rules._common.frozen import FrozenDict
from covenant_rules._common.semantics import undone
from covenant_rules._engine.compiled.covenant import (
    Averaging,
    Content,
    Covenant,
    Criterion,
    Effect,
    Item,
    Line,
    averaging_of,
)
from covenant_rules._engine.compiled.dated_criteria import (
    in_force_together,
    periods_in_force,
    scored_tables,
)
from covenant_rules._engine.compiled.posts import Posts, parts_of_post, sum_of_contents, surplus_of
from covenant_rules._engine.compiled.unscored import scored_among
from covenant_rules._engine.formula import rationals
from covenant_rules._engine.formula.quantity import ANY
from covenant_rules._engine.formula.tree import ZERO
from covenant_rules._engine.model.terms import Combine
from covenant_rules._engine.scoring.spare_points import spare_of_criteria
lazy from covenant_rules._compiler.documents.problems import PathKey, Problems

SUM_MISSES_CONTENT = "W302"
SUM_MISSES_SCALE = "W303"
MEAN_MISSES_POINTS = "E301"

_NOTHING = Fraction(0)
_MOST = "most"  # the setting that limits the bonus for exceeding a target


def with_standards_of_posts(covenant: Covenant) -> Covenant:
    """Return *covenant* with each content's surplus and share in the total; see `_engine/compiled/posts.py`."""
    if undone("standard-of-the-post"):
        return covenant
    fullest = max(_covenants_by_post(covenant), key=_standard_of_total)
    counted = covenant if _is_scale_of_all_posts(covenant, fullest) else fullest
    counted_points = {content.id: content.points for content in counted.contents}
    contents = []
    for content in covenant.contents:
        share = _share(counted_points.get(content.id, _NOTHING), content.points)
        contents.append(evolve(content, surplus=_surplus(content, covenant.posts), share=share))
    return evolve(covenant, contents=tuple(contents))


def _surplus(content: Content, posts: Posts) -> Fraction:
    """Return what all posts have in *content* beyond the fullest; nothing if its points are nearer to their sum."""
    of_all = _standard(content.criteria, content)
    of_fullest = max(_standards_by_post(content, posts))
    is_sum_of_all = abs(content.points - of_all) < abs(content.points - of_fullest)
    return _NOTHING if is_sum_of_all else of_all - of_fullest


def _is_scale_of_all_posts(covenant: Covenant, fullest: Covenant) -> bool:
    """Say whether the `scale`, with or without bonuses, is nearer to all posts together than to the *fullest*."""
    scale = covenant.scale
    if scale is None:
        return False

    def distance(reading: Covenant) -> Fraction:
        beyond = scale - _standard_of_total(reading)
        return min(abs(beyond - bonus) for bonus in (_NOTHING, *_possible_bonus_totals(reading)))

    return distance(covenant) < distance(fullest)


def has_scale_beyond_any_post(covenant: Covenant) -> bool:
    """Say whether the `scale` counts the criteria of all posts, although the contents state those of one."""
    scale = covenant.scale
    if scale is None or covenant.combine is not Combine.SUM:
        return False
    covenant = scored_tables(covenant)[0]
    surplus = sum(surplus_of(each) for each in covenant.contents if each.combine is Combine.SUM)
    beyond = scale - sum_of_contents(covenant)
    bonuses = [
        bonus for own in _covenants_by_post(covenant) for bonus in _possible_bonus_totals(own)
    ]
    rests = [beyond - bonus for bonus in (_NOTHING, *bonuses)]
    return min(abs(rest - surplus) for rest in rests) < min(map(abs, rests))


def _covenants_by_post(covenant: Covenant) -> list[Covenant]:
    """Return for each post the covenant with only its contents and criteria; without posts, the covenant itself."""
    posts = covenant.posts
    covenants = []
    for post in posts:
        contents = parts_of_post(covenant.contents, post, posts)
        own = tuple(_content_of_post(content, post, posts) for content in contents)
        covenants.append(evolve(covenant, contents=own))
    return covenants or [covenant]


def _content_of_post(content: Content, post: str, posts: Posts) -> Content:
    """Return *content* with only the criteria of *post*, and with as much of its points as those make up."""
    criteria = tuple(parts_of_post(content.criteria, post, posts))
    surplus = _surplus(content, posts)
    own = _standard(criteria, content)
    if spare_of_criteria(evolve(content, surplus=surplus)) != ZERO:
        return evolve(content, criteria=criteria, points=min(own, content.points))
    share = _share(own, _standard(content.criteria, content) - surplus)
    return evolve(content, criteria=criteria, points=content.points * share)


def _share(part: Fraction, whole: Fraction) -> Fraction:
    return part / whole if whole else Fraction(1)


def _standards_by_post(content: Content, posts: Posts) -> list[Fraction]:
    by_post = [parts_of_post(content.criteria, post, posts) for post in posts]
    return [_standard(own, content) for own in by_post or [list(content.criteria)]]


def _standard_of_total(covenant: Covenant) -> Fraction:
    return _standard(covenant.contents, covenant)


def _standard[Child: (Content, Criterion)](
    children: Sequence[Child], parent: Content | Covenant
) -> Fraction:
    """Return the sum, the weighted mean or the best of the standard points of some *children* of *parent*."""
    if parent.combine is Combine.BEST_OF:
        return max((child.points for child in children), default=_NOTHING)
    averaging = averaging_of(parent)
    counted = [child for child in children if child.id not in averaging.outside_divisor]
    return _combined(
        counted, parent.combine, lambda child: child.points * averaging.factors.get(child.id, 1)
    )


def check_standard_points(covenant: Covenant, problems: Problems) -> None:
    """Warn where the criteria of a content, or the contents of the covenant, do not add up to its points."""
    for content in covenant.contents:
        if content.criteria and content.combine is Combine.SUM:
            _check_content(content, covenant, problems)
    if covenant.contents and covenant.combine is Combine.SUM:
        _check_scale(scored_tables(covenant)[0], problems)  # all tables have the same total


def points_of_criteria(content: Content, posts: Posts) -> Fraction:
    """Return the standard points that the criteria of *content* give it, for the fullest post."""
    reached = max(_standards_by_post(content, posts))
    if content.limits.ceiling == content.points:  # its criteria may offer more than it is worth
        return min(reached, content.points)
    return reached


def totals_by_post(covenant: Covenant) -> list[Fraction]:
    """Return the standard points of the total for each post; without posts, just one number."""
    return [_standard_of_total(own) for own in _covenants_by_post(covenant)]


def _check_content(content: Content, covenant: Covenant, problems: Problems) -> None:
    of_this_year = [each for each in content.criteria if periods_in_force(each, covenant)]
    reached = max(
        points_of_criteria(evolve(content, criteria=tuple(criteria)), covenant.posts)
        for criteria in in_force_together(of_this_year)
    )
    if reached != content.points and not _has_points_of_all_posts(content, covenant):
        path = (*problems.places.nodes[content.id], "points")
        problems.add(SUM_MISSES_CONTENT, path, node=content.id, sum=reached, points=content.points)


def _has_points_of_all_posts(content: Content, covenant: Covenant) -> bool:
    """Say whether *content* is like the sole one that `covenant_of` made for bare criteria up to 0.24.0."""
    return len(covenant.contents) == 1 and content.points == _standard(content.criteria, content)


def _check_scale(covenant: Covenant, problems: Problems) -> None:
    """Warn if the contents do not add up to the covenant's `scale`, with or without its bonuses."""
    scale = covenant.scale
    if scale is None:
        return
    of_posts = _covenants_by_post(covenant)
    reached = max(map(_standard_of_total, of_posts))
    bonus_totals = [bonus for own in of_posts for bonus in _possible_bonus_totals(own)]
    if scale != reached and scale - reached not in bonus_totals:
        largest_bonus = max(bonus_totals)
        problems.add(SUM_MISSES_SCALE, ("scale",), sum=reached, bonus=largest_bonus, scale=scale)


def with_full_means(covenant: Covenant, problems: Problems) -> Covenant:
    """Return *covenant* with the `averaging` by which a perfect unit fills each mean; refuse one that has none."""
    if undone("parts-count-as-stated"):
        return covenant
    if any(content.combine is Combine.MEAN for content in covenant.contents):
        contents = (_content_with_full_mean(each, covenant, problems) for each in covenant.contents)
        covenant = evolve(covenant, contents=tuple(contents))
    if covenant.combine is not Combine.MEAN or not covenant.contents:
        return covenant
    path = ("combine",) if covenant.scale is None else ("scale",)
    return _with_full_mean(
        covenant, covenant.contents, _accepted_totals, totals_by_post, path, problems
    )


def _accepted_totals(covenant: Covenant) -> list[Fraction]:
    """Return what the mean of the contents may come to: the points of the largest, or the scale less any bonuses."""
    if covenant.scale is None:
        return [max((each.points for each in covenant.contents if each.weight), default=_NOTHING)]
    of_posts = _covenants_by_post(covenant)
    bonuses = [bonus for own in of_posts for bonus in _possible_bonus_totals(own)]
    return [covenant.scale - bonus for bonus in (_NOTHING, *bonuses)]


def _content_with_full_mean(content: Content, covenant: Covenant, problems: Problems) -> Content:
    if content.combine is not Combine.MEAN or not content.criteria:
        return content
    if _has_points_of_all_posts(content, covenant):
        return content
    return _with_full_mean(
        content,
        content.criteria,
        lambda mean: [mean.points],
        lambda mean: _standards_by_post(mean, covenant.posts),
        (*problems.places.nodes[content.id], "points"),
        problems,
    )


def _with_full_mean[Parent: (Covenant, Content), Child: (Content, Criterion)](
    parent: Parent,
    children: Sequence[Child],
    accepted: Callable[[Parent], list[Fraction]],
    standards_by_post: Callable[[Parent], list[Fraction]],
    path: PathKey,
    problems: Problems,
) -> Parent:
    """Return *parent* such that the mean of its *children* comes to one of the *accepted* points, by default the first.

    The ways are tried in this order:

    1. The plain mean of their points.
    2. The same without the parts of 0 points in the divisor.
    3. The mean of their shares of their own standards, if nothing else can be meant.
    """
    by_post = standards_by_post(parent)
    has_unequal_posts = min(by_post) != max(by_post)
    reached = _standard(children, parent) if has_unequal_posts else by_post[0]
    if reached in accepted(parent):
        return parent
    unscored = frozenset(child.id for child in scored_among(children) if not child.points)
    in_full = _added_in_full(children, problems)
    without_unscored = evolve(parent, averaging=Averaging(unscored, in_full))
    if set(standards_by_post(without_unscored)) <= set(accepted(without_unscored)):
        return without_unscored
    if has_unequal_posts:  # no one number suits them all
        return parent
    points = accepted(parent)[0]
    scored: list[Content | Criterion] = [child for child in children if child.points]
    # Without weights, the standard points may be meant as weights. A bonus may be meant to be scaled, or not.
    has_weights = all(_states_weight(part, problems) for part in scored)
    if points and scored and has_weights and not any(map(_has_bonus_or_penalty, scored)):
        factors = {part.id: points / part.points for part in scored if part.points != points}
        return evolve(parent, averaging=Averaging(unscored, in_full, FrozenDict(factors)))
    problems.add(MEAN_MISSES_POINTS, path, node=parent.id, mean=reached, points=points)
    return parent


def _states_weight(part: Content | Criterion, problems: Problems) -> bool:
    places = problems.places
    return (*places.nodes[part.id], "weight") in places.keys


def _added_in_full[Child: (Content, Criterion)](
    children: Sequence[Child], problems: Problems
) -> frozenset[str]:
    """Return the parts of 0 points that state no weight. Their bonus must not depend on the scale of the weights."""
    if undone("bonus-beside-a-mean-counts") or not any(child.points for child in children):
        return frozenset()
    # A copy that is `like` another part may have its weight without stating it.
    return frozenset(
        child.id
        for child in scored_among(children)
        if not child.points and child.weight == 1 and not _states_weight(child, problems)
    )


def _has_bonus_or_penalty(node: Content | Criterion) -> bool:
    if isinstance(node, Content):
        return any(map(_has_bonus_or_penalty, node.criteria))
    has_line = any(line.effect in (Effect.BONUS, Effect.PENALTY) for line in node.lines)
    return has_line or bool(node.slot and (node.limits.bonus or node.limits.penalty))


def _combined[Child: (Content, Criterion)](
    children: Sequence[Child], combine: Combine, amount: Callable[[Child], Fraction]
) -> Fraction:
    """Return the weighted mean of an *amount* of *children* under `mean`, and otherwise its sum."""
    children = scored_among(children)
    weights = rationals.sum_fractions(child.weight for child in children)
    if combine is Combine.MEAN and weights:
        return rationals.sum_fractions(child.weight * amount(child) for child in children) / weights
    return rationals.sum_fractions(map(amount, children))


def _possible_bonus_totals(covenant: Covenant) -> list[Fraction]:
    """Return the whole bonus of a covenant, by each of the ways in which an office may count it into the `scale`."""
    if covenant.limits.bonus is not None:
        return [covenant.limits.bonus]
    caps_of_contents = _bonus_of_contents(covenant, of_criterion=lambda _: _NOTHING)
    with_caps_of_criteria = _bonus_of_contents(
        covenant, of_criterion=lambda criterion: criterion.limits.bonus or _NOTHING
    )
    with_caps_of_lines = _bonus_of_contents(covenant, of_criterion=_bonus_of_criterion)
    return [caps_of_contents, with_caps_of_criteria, with_caps_of_lines]


def _bonus_of_contents(
    covenant: Covenant, of_criterion: Callable[[Criterion], Fraction]
) -> Fraction:
    """Return the total bonus of the contents: each one's cap, or else what *of_criterion* gives for its criteria."""

    def of_content(content: Content) -> Fraction:
        if content.limits.bonus is not None:
            return content.limits.bonus
        return _bonus_in(content, content.criteria, of_criterion)

    return _bonus_in(covenant, covenant.contents, of_content)


def _bonus_in[Child: (Content, Criterion)](
    parent: Content | Covenant, children: Sequence[Child], bonus: Callable[[Child], Fraction]
) -> Fraction:
    """Return what each child's *bonus* comes to in *parent*."""
    in_full = averaging_of(parent).in_full
    combined = [child for child in children if child.id not in in_full]
    added = [bonus(child) for child in children if child.id in in_full]
    return _combined(combined, parent.combine, bonus) + sum(added)


def _bonus_of_criterion(criterion: Criterion) -> Fraction:
    """Return the largest bonus that a criterion states; one without a stated limit counts as 0."""
    if criterion.limits.bonus is not None:
        return criterion.limits.bonus
    # A slot has no lines, but its rule may cap the bonus.
    if criterion.slot and criterion.slot.with_:
        try:
            return ANY.read(criterion.slot.with_.get(_MOST, "0"))
        except NumberError:  # reported where the slot is compiled
            return _NOTHING
    return rationals.sum_fractions(
        _stated_limit(item) for item in criterion.items if item.effect is Effect.BONUS
    )


def _stated_limit(item: Item) -> Fraction:
    limits = [item.at_most]
    if isinstance(item, Line):
        limits.append(item.settings.get(_MOST))
    return min((limit for limit in limits if limit is not None), default=_NOTHING)
