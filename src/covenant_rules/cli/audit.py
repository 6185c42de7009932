"""`covenant-rules audit`: printed figures against arithmetic."""

from __future__ import annotations

from pathlib import Path
from typing import Literal

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.options import Lang
from covenant_rules.cli.screen import CLEAN, ERRORS, fitted, language_of, output, show, write
from covenant_rules.compat.audit import output as shown
from covenant_rules.compat.audit.equations import Verdict
from covenant_rules.compat.audit.reader import audit_files, read_audit
from covenant_rules.text.diagnostics import SpecError, diagnostic


def audit_command(
    *paths: Path,
    lang: Lang = None,
    format: Literal["text", "table", "json"] = "text",  # noqa: A002
) -> int:
    """Check the arithmetic of figures printed in public documents.

    Example: covenant-rules audit audit.yaml

    The exit code is 1 if a figure is impossible or its verdict is not the expected one.

    Parameters
    ----------
    paths
        Folders with an audit.yaml, or such files; a folder of folders is searched.
    format
        text with a sentence for each figure, a table, or json for programs.
    """
    language, registry = language_of(lang), installed_rules()
    files = [file for path in paths or (Path(),) for file in audit_files(path)]
    if not files:
        missing = (paths or (Path(),))[0] / "audit.yaml"
        raise SpecError(diagnostic("E101", file=missing))
    audits = [read_audit(file, registry) for file in files]
    wrong = [found for one in audits for found in one.diagnostics]
    if wrong:
        show(wrong, language)
        return ERRORS
    if format == "json":
        write(shown.json_text(audits))
    elif format == "table":
        shown.print_tables(output(), audits, language)
    else:
        write(fitted(shown.text(audits, language)))
    judged = [one for audited in audits for one in audited.judged]
    bad = any(one.verdict is Verdict.FAILS or not one.as_expected for one in judged)
    return ERRORS if bad else CLEAN
