"""`covenant-rules recode`: turn a text file in a code page of Windows into UTF-8, which the readers take."""

from __future__ import annotations

import unicodedata
from pathlib import Path
from typing import Literal

from covenant_rules._common.diagnostics import ReportError, diagnostic
from covenant_rules._common.language import say, word
from covenant_rules._compiler.documents.problems import read_data, unicode_text
from covenant_rules._load.readers.formats import is_csv
from covenant_rules._office.backups import write_keeping_old
from covenant_rules._office.cli import options, screen

NOT_IN_CODE_PAGE = "E117"


def recode_command(
    file: Path, code_page: Literal["windows-1258", "windows-1252"], *, lang: options.Lang = None
) -> int:
    """Convert a CSV or YAML file from a code page of Windows to UTF-8.

    Example: covenant-rules recode reports.csv windows-1258

    Parameters
    ----------
    file
        The file to convert; the original is kept in the folder ban-cu beside it.
    code_page
        The code page in which it was saved: windows-1258 is Vietnamese, and windows-1252 is Western.
    """
    language = screen.language_of(lang)
    data = read_data(file, str(file))
    if not is_csv(data, str(file)) or _is_unicode(data):  # a second run would garble the text
        screen.write(say("outputs.needs_no_recoding", language, file) + "\n")
        return screen.CLEAN
    try:
        # Windows-1258 writes the tones apart from their vowels.
        text = unicodedata.normalize("NFC", data.decode(code_page))
    except UnicodeDecodeError as error:
        raise ReportError(diagnostic(NOT_IN_CODE_PAGE, file=file, code_page=code_page)) from error
    with screen.backing_up(language, advice=word("outputs.check_names")) as backups:
        # Excel needs the byte order mark.
        write_keeping_old(file, text.encode("utf-8-sig"), backups)
    screen.write(say("commands.written_2", language, file) + "\n")
    return screen.CLEAN


def _is_unicode(data: bytes) -> bool:
    try:
        unicode_text(data, "", ReportError)
    except ReportError:
        return False
    return True
