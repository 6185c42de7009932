"""How the documentation is built: `python -m sphinx -n -W docs build/site`."""
# ruff: noqa: INP001, D103  (Sphinx reads these names from a file of this name)

from __future__ import annotations

import sys
from pathlib import Path
from typing import Any

from pygments.lexers.special import TextLexer

HERE = Path(__file__).parent
sys.path[:0] = [str(HERE), str(HERE.parent)]  # The examples of diagnostics come from the tests.

project = "covenant_rules"
author = "covenant_rules"
html_theme = "furo"
html_title = "covenant_rules"
html_show_copyright = False
extensions = ["myst_parser", "sphinx.ext.autodoc", "sphinx.ext.napoleon", "api_names"]
exclude_patterns = ["build"]
myst_heading_anchors = 3
myst_enable_extensions = ["deflist"]
highlight_language = "text"
default_role = "code"  # docstrings quote code as Markdown does
napoleon_use_ivar = True
autodoc_member_order = "bysource"
maximum_signature_line_length = 100
python_use_unqualified_type_names = True
toc_object_entries_show_parents = "hide"
# Signatures name private and third-party types, which have no page here.
nitpick_ignore_regex = [("py:.*", ".*")]
html_static_path = ["static"]
html_css_files = ["tables.css"]


def set_language(_app: Any, page: str, _template: str, context: dict[str, Any], _tree: Any) -> None:
    if page.startswith("vi/"):
        context["language"] = "vi"


def setup(app: Any) -> None:
    import site_pages  # noqa: PLC0415  (needs the library, which the configuration does not)

    app.add_lexer("csv", TextLexer)
    app.connect("html-page-context", set_language)
    app.connect("builder-inited", lambda _: site_pages.write(HERE / "generated"))
