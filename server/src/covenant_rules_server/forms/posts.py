"""The posts of a covenant: the field that gives a row of the table to some of them, and the list to choose from.

A *post* says which criteria apply to a person. One that the head types has its name as its key, such as `Lãnh đạo`.
One from a file usually has an id, such as `lanh-dao`, which no list prints.
"""

from __future__ import annotations

from itertools import groupby
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import new_id, put
from covenant_rules_server.forms.fields import ValueField
from covenant_rules_server.state.rules import Rules, as_list
from covenant_rules_server.state.tables import exact_totals, update_totals

OTHER_POST = "Vị trí khác"  # the key of the post that has only the rows of everybody


def posts_field(rules: Rules, node: str) -> forms.Field:
    """Return the field with the posts to which alone a criterion or content applies."""
    return ValueField(
        label=_("Chỉ áp dụng cho vị trí"),
        help_text=_("Ví dụ: Lãnh đạo. Nhiều vị trí thì cách nhau bằng dấu chấm phẩy. Để trống là mọi người."),
        initial="; ".join(post for post, own in rules.bloc.covenant.posts.items() if node in own),
    )


def set_posts(covenant: dict[str, Any], node: str, typed: str, rules: Rules) -> None:
    """Give a *node* to just the *typed* posts. A total then states the points of the post that has the most."""
    exact = exact_totals(covenant)
    stored = covenant.get("posts") or {}
    posts = {post: [name for name in as_list(own) if name != node] for post, own in stored.items()}
    for part in typed.split(";"):
        if name := " ".join(part.split()):
            known = (post for post in posts if post.casefold() in (name.casefold(), new_id(name)))
            own = posts.setdefault(next(known, name[0].upper() + name[1:]), [])
            if node not in own:
                own.append(node)
    held = {post for person in rules.bloc.registrations for post in person.posts.values()}
    emptied = {post for post, own in posts.items() if stored.get(post) and not own} - held
    put(covenant, "posts", {post: own for post, own in posts.items() if post not in emptied})
    update_totals(covenant, exact)


def post_choices(rules: Rules) -> list[tuple[str, str]]:
    """Return the posts to choose from, after an empty choice; nothing if the covenant has none.

    Where only leaders have rows of their own, the others need a post too. So one without any row is always offered.
    """
    titles = rules.post_titles()
    if not titles:
        return []
    if all(rules.bloc.covenant.posts.values()):
        titles.setdefault(OTHER_POST, str(_("Vị trí khác, không có dòng riêng")))
    return [("", ""), *titles.items()]


def covenant_with_post(rules: Rules, post: str | None) -> dict[str, Any]:
    """Return the covenant in which a *post* that was chosen from the list exists."""
    covenant = rules.definition("covenant")
    if post:
        covenant["posts"].setdefault(post, [])
    return covenant


def posts_held(rules: Rules) -> dict[str, list[str]]:
    """Return the names of the posts that each person holds during the year, in their order."""
    titles = rules.post_titles()
    return {
        person.unit: [titles[post] for post, _periods in groupby(person.posts.values())]
        for person in rules.bloc.registrations
    }
