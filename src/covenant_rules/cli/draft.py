"""`covenant-rules import`: the scoring table of an office becomes a bloc-year."""

from __future__ import annotations

from pathlib import Path

from covenant_rules.cli.blocs import installed_rules
from covenant_rules.cli.screen import CLEAN, Lang, document_language, language_of, write
from covenant_rules.drafting.draft import draft
from covenant_rules.drafting.writing import values
from covenant_rules.files.loader import AWARDS, COVENANT, REGISTRATIONS, WORKBOOK
from covenant_rules.output.atomic_write import create_whole, make_folder
from covenant_rules.text.diagnostics import CovenantError, diagnostic
from covenant_rules.text.language import say


def import_command(table: Path, *, out: Path, yaml: bool = False, lang: Lang = None) -> int:
    """Read a scoring table of Word or Excel into a folder that can be scored.

    Example: covenant-rules import bang-diem.docx --out khoi-1

    What the table does not say is marked `CHƯA RÕ` beside its row in covenant.xlsx, and listed here.

    Parameters
    ----------
    table
        A Word document or a workbook (.docx, .xlsx).
    out
        The folder to write; a sheet that is there already is left as it is.
    yaml
        Write covenant.yaml and registrations.yaml instead of the workbook.
    """
    language, found = language_of(lang), draft(table)
    if yaml:
        sheet, data = out / COVENANT, found.covenant.encode()
    else:
        from covenant_rules.output.xlsx.covenant import bloc_workbook  # noqa: PLC0415  (needs an extra)

        parts = {COVENANT: values(found.body), AWARDS: {"compare": "rounded"}}
        sheet, data = (
            out / WORKBOOK,
            bloc_workbook(parts, installed_rules(), document_language(lang)),
        )
    make_folder(out)
    if not create_whole(sheet, data):
        raise CovenantError(diagnostic("E942", file=sheet))
    if yaml:  # who has named the units keeps them
        create_whole(out / REGISTRATIONS, found.registrations.encode())
    rows = {one.item.row for one in found.questions}
    said = [say("drafting.rows", language, found.rows, found.rows - len(rows), len(rows))]
    said += [f"  {one.item.row}: {one.reason.in_(language)}" for one in found.questions]
    if found.once:
        said.append(say("drafting.once", language, ", ".join(found.once)))
    named = out / REGISTRATIONS if yaml else sheet
    said.append(say("drafting.next_yaml" if yaml else "drafting.next", language, named, out))
    write("\n".join(said) + "\n")
    return CLEAN
