"""Filters for titles and numbers, and the links of the menu."""

from __future__ import annotations

import re
from collections.abc import Mapping

from django import forms, template
from django.urls import reverse
from django.utils.html import escape, format_html
from django.utils.safestring import SafeString

from covenant_rules_server import wording
from covenant_rules_server.state.keys import Key, Prefix
from covenant_rules_server.state.meanings import question_id
from covenant_rules_server.state.questions import key_title
from covenant_rules_server.state.results import total_decimals
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.tasks import value_text

register = template.Library()
register.filter(wording.open_question)
register.filter(wording.points)
register.filter(wording.printed_number)
register.filter(wording.spoken)
register.filter(wording.written)
register.filter(key_title)
register.filter(question_id)
register.filter(total_decimals)
register.filter(value_text)


@register.filter
def criterion_id(rules: Rules, number: str) -> str:
    """Return the id by which a page's script knows the criterion *number*, and which stays if it is renumbered."""
    return question_id(rules, str(Key(Prefix.POINTS, number)))


@register.filter
def listed_lines(text: object) -> SafeString:
    """Return the lines of a rule's words as HTML, in which a list's item keeps its depth even where it wraps."""
    lines = []
    for line in str(text).splitlines():
        if item := re.fullmatch(r"( *)([+•◦] .*)", line):
            depth = len(item[1]) // 2  # the library indents by two spaces
            lines.append(format_html('<span class="listed" style="--depth: {}">{}</span>', depth, item[2]))
        else:
            lines.append(escape(line))
    return SafeString("<br>".join(lines))


@register.filter
def lookup(values: Mapping[str, object], key: str) -> object:
    """Return the value under *key*, or a dash."""
    return values.get(key, "—")


@register.filter
def field_errors(form: forms.BaseForm) -> list[tuple[str, object, str]]:
    """Return the id, label and error of each field that is wrong."""
    return [
        (field.id_for_label, field.label, str(field.errors[0]))
        for field in form
        if field.errors and not field.is_hidden
    ]


@register.simple_tag(takes_context=True)
def menu_link(context: template.Context, label: str, route: str, *arguments: object) -> str:
    """Return a link that is marked on its own page, and on the pages under it."""
    url = reverse(route, args=arguments)
    path = context["request"].path
    is_current = path == url or path.startswith(f"{url}/")
    return format_html('<a href="{}" aria-current="{}">{}</a>', url, "page" if is_current else "false", label)
