"""`covenant-rules audit`: checks whether the figures that a public document prints agree with each other."""

from __future__ import annotations

from pathlib import Path
from typing import Literal

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.options import Lang
from covenant_rules.cli.screen import CLEAN, ERRORS, fitted, language_of, output, show, write
from covenant_rules.compat.audit import output as audit_output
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
    language = language_of(lang)
    registry = installed_rules()
    paths = paths or (Path(),)
    files = [file for path in paths for file in audit_files(path)]
    if not files:
        raise SpecError(diagnostic("E101", file=paths[0] / "audit.yaml"))  # it cannot be read
    audits = [read_audit(file, registry) for file in files]
    problems = [problem for audit in audits for problem in audit.diagnostics]
    if problems:
        show(problems, language)
        return ERRORS
    if format == "json":
        write(audit_output.json_text(audits))
    elif format == "table":
        audit_output.print_tables(output(), audits, language)
    else:
        write(fitted(audit_output.text(audits, language)))
    figures = [figure for audit in audits for figure in audit.judged]
    has_failed = any(
        figure.verdict is Verdict.FAILS or not figure.as_expected for figure in figures
    )
    return ERRORS if has_failed else CLEAN
