"""Refuse the conditions that have two readings under a covenant with posts.

A *part* is a content or criterion. A condition on the leaders' part may mean "only leaders" or "more of leaders only",
and the author can say either with the post's name as a group.
Vetoes and floors skip a part that does not apply, and a rule that has a test for each post is clear: see
`post_tests.py`.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import partial

from covenant_rules._common.language import Text
from covenant_rules._compiler.documents.problems import PathKey
from covenant_rules._compiler.policy.candidates import Candidate, lists_by_member
from covenant_rules._compiler.policy.context import Context
from covenant_rules._compiler.policy.post_tests import PostTests
from covenant_rules._engine.compiled.bloc import Registration
from covenant_rules._engine.compiled.covenant import Content
from covenant_rules._engine.compiled.posts import (
    lacking_parts,
    points_of_fullest_post,
    states_sum_of_posts,
)
from covenant_rules._engine.model.conditions import AllOf, Measured, walk_condition
from covenant_rules._engine.model.policy import AwardRule

ASKED_OF_OTHER_POSTS = "E600"
READS_SUM_OF_POSTS = "E614"


def check_other_posts(context: Context) -> None:
    """Report each condition on a part that somebody lacks, unless lists decide the rule or it has their own test."""
    covenant = context.bloc.covenant
    if not covenant.posts:
        return
    names: dict[tuple[PathKey, str], Text] = {}  # of the first person who lacks each tested part
    for candidate, unit in _distinct_candidates(context):
        lacking = lacking_parts(covenant, unit.posts.values())
        for path, parts in _tested_parts(context, candidate):
            for part in sorted(parts & lacking):
                names.setdefault((path, part), unit.title)
    for (path, part), who in names.items():
        title = covenant.nodes[part].title
        own_posts = [post for post in covenant.posts if part not in lacking_parts(covenant, [post])]
        posts = json.dumps(own_posts, ensure_ascii=False)  # a list in YAML and in Python alike
        context.problems.add(
            ASKED_OF_OTHER_POSTS, path, title=title, node=part, who=who, posts=posts
        )
    _check_sums_of_posts(context)


def _check_sums_of_posts(context: Context) -> None:
    """Report each limit in points on a content that states the sum of all posts: it may be meant out of either."""
    covenant = context.bloc.covenant
    sums: dict[str | None, Content] = {
        content.id: content
        for content in covenant.contents
        if states_sum_of_posts(content, covenant.posts)
    }
    for path, _, rule in context.rules:
        for number, condition in enumerate(rule.when):
            for test in walk_condition(condition):
                if isinstance(test, Measured) and test.what == "points" and test.node in sums:
                    content = sums[test.node]
                    context.problems.add(
                        READS_SUM_OF_POSTS,
                        (*path, "when", number),
                        node=content.id,
                        points=content.points,
                        own=points_of_fullest_post(content, covenant.posts),
                    )


def _distinct_candidates(context: Context) -> Iterator[tuple[Candidate, Registration]]:
    """Yield each candidate with the registration that has their post; of those alike in both, only the first."""
    policy, covenant = context.policy, context.bloc.covenant
    lists = lists_by_member(context)
    tests = PostTests.of(policy, covenant)
    units = {unit.unit: unit for unit in context.bloc.registrations if unit.posts}
    entrants = [(name, name) for name in units]
    entrants += [
        (person.person, person.unit) for person in policy.year.people if person.unit in units
    ]
    seen = set()
    for who, name in entrants:
        posts = frozenset(units[name].posts.values())
        kind = (who == name, lists[who], lists[name], posts)
        if kind in seen:
            continue
        seen.add(kind)
        left_out = partial(tests.left_out, lacking=lacking_parts(covenant, posts))
        candidate = Candidate(policy, lists[name], left_out=left_out)
        if who != name:  # one of the people of that unit
            candidate = Candidate(policy, lists[who], candidate, left_out)
        yield candidate, units[name]


def _tested_parts(
    context: Context, candidate: Candidate
) -> Iterator[tuple[PathKey, frozenset[str]]]:
    """Yield the path and the parts of each condition in the rules that lists do not decide for *candidate*."""
    is_person = candidate.unit is not None
    for path, sort, rule in context.rules:
        # A named condition is looked at where it is used.
        if sort in ("veto", "condition"):
            continue
        is_for_people = isinstance(rule, AwardRule) and rule.to_people
        if is_for_people == is_person and candidate.outcome(AllOf(rule.when)).answer is None:
            left_out = candidate.left_out(AllOf(rule.when))
            for number, condition in enumerate(rule.when):
                if number not in left_out:
                    yield (*path, "when", number), candidate.outcome(condition).parts
