"""Fills a Word template through docxtpl and Jinja.

An office may bring its own templates, so they run in a sandbox. A template may show values, loop and choose;
it can call and compute nothing.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import lru_cache
from html import unescape
from inspect import isroutine
from io import BytesIO
from typing import Any

from docx.oxml import parse_xml
from docxtpl import DocxTemplate
from jinja2 import StrictUndefined, Template, TemplateError, TemplateSyntaxError, nodes
from jinja2.sandbox import ImmutableSandboxedEnvironment
from markupsafe import Markup

from covenant_rules._common.atomic_write import DAY_ZERO, reproducible_zip
from covenant_rules._common.diagnostics import ReportError, Span, diagnostic
from covenant_rules._common.language import word
from covenant_rules._load.readers.ooxml import read_package
from covenant_rules._office.docx.tables import xml_text

BAD_TEMPLATE = "E563"
MAX_LOOP_DEPTH = 3
# A cell, text box, header or footer that ends without a paragraph: what comes last in it, and its closing tag.
_UNCLOSED = re.compile(
    r"(</w:tcPr>|<w:tcPr/>|</w:tbl>|<w:(?:tc|txbxContent|hdr|ftr)(?: [^<>]*[^<>/])?>)"
    r"((?:\s|<w:bookmark(?:Start|End)[^<>]*/>)*+</w:(?:tc|txbxContent|hdr|ftr)>)"
)
FILTERS = ("upper", "lower", "length", "first", "last")
_ALLOWED = (
    nodes.Template, nodes.Output, nodes.TemplateData, nodes.For, nodes.If, nodes.CondExpr, nodes.Name, nodes.Const,
    nodes.Getattr, nodes.Getitem, nodes.Filter, nodes.Compare, nodes.Operand, nodes.And, nodes.Or, nodes.Not,
)  # fmt: skip


def fill_template(
    template: bytes, name: str, values: Mapping[str, object], occasion: str = ""
) -> bytes:
    """Return the Word file that *template* gives with *values*, which are text, lists and dicts.

    An *occasion* becomes its keywords, so that the paper of another period does not simply replace it.

    Raises:
        ReportError: the template, which readers know as *name*, is no Word file or has a wrong field.
    """
    document = _Document(BytesIO(template))
    # Opened through `read_package`, so that a file that is no Word document gets a diagnostic.
    read_package(template, name, lambda _: document.init_docx())
    try:
        document.render(values, _Sandbox())
    except (TemplateError, TypeError, SyntaxError, RecursionError) as error:
        problem = diagnostic(
            BAD_TEMPLATE,
            Span(name, 1, 1),
            reason=_reason_of(error),
            fields=", ".join(sorted(values)),
        )
        raise ReportError(problem) from error
    # Word sets this date when it saves, so a fixed one tells a fresh paper from one that somebody edited.
    document.docx.core_properties.modified = DAY_ZERO
    if occasion:
        document.docx.core_properties.keywords = occasion
    stream = BytesIO()
    document.save(stream)
    return reproducible_zip(stream.getvalue())


def _reason_of(error: Exception) -> object:
    """Return what is wrong with a template, in terms of its text rather than of its XML."""
    if isinstance(error, SyntaxError):  # a tag in the wrong place has broken the XML
        return word("minutes.misplaced_field")
    if isinstance(error, TemplateSyntaxError) and error.source:
        line = error.source.split("\n")[error.lineno - 1]
        paragraph = unescape(re.sub("<[^>]*>", "", line))
        return f"“{paragraph[:120]}”: {error.message}"
    return error


def uses_field(template: bytes, name: str, field: str) -> bool:
    """Say whether the body of *template*, which readers know as *name*, mentions *field* in a tag."""
    document = _Document(BytesIO(template))
    read_package(template, name, lambda _: document.init_docx())
    in_tag = rf"\{{[{{%][^{{}}]*\b{field}\b"  # after "{{" or "{%", and before the next brace
    return re.search(in_tag, _patched(document.get_xml())) is not None


class _Document(DocxTemplate):  # type: ignore[misc]  # docxtpl has no types
    def patch_xml(self, src_xml: str) -> str:
        return _patched(src_xml)

    def fix_tables(self, xml: str) -> Any:
        # docxtpl repairs broken XML silently, and loses text by it.
        if parse_xml(xml).xpath("//w:t/*"):  # an element inside text, such as a table
            raise SyntaxError
        return super().fix_tables(xml)

    def render_xml_part(self, *arguments: Any, **options: Any) -> str:
        return _with_last_paragraphs(super().render_xml_part(*arguments, **options))


def _with_last_paragraphs(xml: str) -> str:
    """Close each cell, header and text box with a paragraph. Word refuses a file where a field has taken it."""
    return _UNCLOSED.sub(r"\1<w:p/>\2", xml)


@lru_cache(16)
def _patched(xml: str) -> str:
    """Return Word's XML as a Jinja source; thousands of forms have the same."""
    return str(DocxTemplate(None).patch_xml(xml))


class _Sandbox(ImmutableSandboxedEnvironment):
    def __init__(self) -> None:
        super().__init__(autoescape=True, undefined=StrictUndefined, finalize=_as_text)
        self.globals.clear()
        self.filters = {name: self.filters[name] for name in FILTERS}

    def getattr(self, obj: Any, attribute: str) -> Any:
        # A field is a key. Jinja prefers an attribute, and would print Python's method for `{{ units.count }}`.
        if isinstance(obj, Mapping) and attribute in obj:
            return obj[attribute]
        value = super().getattr(obj, attribute)
        return self.undefined(obj=obj, name=attribute) if isroutine(value) else value

    def getitem(self, obj: Any, argument: Any) -> Any:
        # `{{ units["count"] }}` falls back on the attribute too.
        is_name = isinstance(argument, str)
        return self.getattr(obj, argument) if is_name else super().getitem(obj, argument)

    def from_string(self, source: str | nodes.Template, *_: Any, **__: Any) -> Template:
        return _compiled(source)


@lru_cache(32)
def _compiled(source: str) -> Template:
    sandbox = _Sandbox()
    parsed = sandbox.parse(source)
    _check(parsed, source, 0)
    return ImmutableSandboxedEnvironment.from_string(sandbox, parsed)


def _check(node: nodes.Node, source: str, loop_depth: int) -> None:
    """Raise a syntax error if a parsed template has anything but the allowed nodes, or nests its loops too deeply."""
    if isinstance(node, nodes.For):
        loop_depth += 1
    if not isinstance(node, _ALLOWED) or loop_depth > MAX_LOOP_DEPTH:
        error = TemplateSyntaxError(f"{type(node).__name__} is not allowed here", node.lineno or 1)
        error.source = source
        raise error
    for child in node.iter_child_nodes():
        _check(child, source, loop_depth)


def _as_text(value: object) -> Markup:
    return value if isinstance(value, Markup) else xml_text(str(value))
