"""The text of a CSV file, and whether its Vietnamese letters have survived being saved."""

from __future__ import annotations

import codecs
import re
from collections.abc import Iterator
from itertools import islice

from covenant_rules.compiler.documents.problems import encoding_error
from covenant_rules.text.diagnostics import Diagnostic, ReportError, Span, diagnostic

UNCERTAIN_CODE_PAGE = "W631"
LOST_LETTERS = "W632"

VIETNAMESE = "Windows-1258"
WESTERN = "Windows-1252"
_SAMPLE = 1_000_000  # characters that are judged
_VIETNAMESE_UTF_8 = re.compile(rb"\xe1[\xba\xbb][\x80-\xbf]|\xc4[\x83\x90\x91]|\xc6[\xa1\xb0]")
# The two code pages differ in a few letters. These spellings are not Vietnamese, so they tell the wrong one.
_MISSPELT = {
    VIETNAMESE: re.compile(
        r"(?<![aăâeêioôơuưy])[\u0300\u0301\u0303\u0309\u0323]"
        r"|ă(?![\u0300\u0301\u0303\u0309\u0323]?[cmnpt])",
        re.IGNORECASE,
    ),
    WESTERN: re.compile(r"[þð]|[aãâeêoôõý][ìòõ]|ã[cpt]|ý[aciu]|(?<![qg])[ui][ìò]", re.IGNORECASE),
}
# Of the old Vietnamese fonts, TCVN3 and VNI, which no code page of Windows shows.
_OLD_FONT = re.compile(r"[a-z][¡-¬®-±µ¶¸¹»-¿×÷äåæçëîïñöøûü]|[¡-¬®µ¶¸¹×ñ][a-z]{2}", re.IGNORECASE)
# UTF-8 that was opened as Windows-1252 and saved again.
_GARBLED = re.compile("\ufffd|á[º»]|Ä[‘ƒ]|Æ[°¡]")
_QUESTION_MARK = re.compile(r"(?<=[^\W\d_])\?|\?(?=[^\W\d_])")
_LINK = re.compile(r"\?[\w-]{1,40}=")
_MAX_QUESTION_MARKS = 200  # that are looked at
_MAX_WORD = 20


def decode(data: bytes, shown: str) -> tuple[str, list[Diagnostic]]:
    """Return the text of a file with its lines ended by line feeds, and what is doubtful about its letters.

    Raises:
        ReportError: it is in no known encoding.
    """
    data = data.removeprefix(codecs.BOM_UTF8)
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        encoding = "utf-16"
    elif b"\0" in data[:2]:
        encoding = "utf-16-be" if data[0] == 0 else "utf-16-le"
    else:
        encoding = "utf-8"
    try:
        text = _with_line_feeds(data.decode(encoding))
    except UnicodeDecodeError as error:
        # One damaged byte does not make it a file of Windows.
        if encoding != "utf-8" or _VIETNAMESE_UTF_8.search(data):
            raise ReportError(encoding_error(shown, data, error.start)) from error
        return _decode_code_page(data, shown)
    return text, list(_lost_letters(text, shown))


def _with_line_feeds(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _decode_code_page(data: bytes, shown: str) -> tuple[str, list[Diagnostic]]:
    texts = {}
    position = 0
    for code_page in (VIETNAMESE, WESTERN):
        try:
            texts[code_page] = _with_line_feeds(data.decode(code_page))
        except UnicodeDecodeError as error:
            position = error.start
    if not texts:
        raise ReportError(encoding_error(shown, data, position))
    faults = {page: len(_MISSPELT[page].findall(texts[page], 0, _SAMPLE)) for page in texts}
    chosen = min(texts, key=faults.__getitem__)
    text = texts[chosen]
    warnings = list(_lost_letters(text, shown))
    doubt = _OLD_FONT.search(text, 0, _SAMPLE)
    is_vietnamese = faults.get(VIETNAMESE) == 0 and faults.get(WESTERN, 1) > 0
    if not doubt and not is_vietnamese and texts.get(VIETNAMESE) != texts.get(WESTERN):
        doubt = re.search("[ĂăĐđƠơƯư₫\u0300-\u0323ÃãÌìÐðÒòÕõÝýÞþŠšŽž]", text)
    if doubt and not warnings:
        span, word = _word_at(text, doubt.start(), shown)
        warnings.append(diagnostic(UNCERTAIN_CODE_PAGE, span, code_page=chosen, word=word))
    return text, warnings


def _lost_letters(text: str, shown: str) -> Iterator[Diagnostic]:
    """Yield a warning if letters were replaced by question marks or garbled."""
    lost = _GARBLED.search(text, 0, _SAMPLE) if not text.isascii() else None
    if lost is None and "?" in text:
        marks = islice(_QUESTION_MARK.finditer(text, 0, _SAMPLE), _MAX_QUESTION_MARKS)
        lost = next((mark for mark in marks if _stands_for_letter(text, mark.start())), None)
    if lost:
        span, word = _word_at(text, lost.start(), shown)
        yield diagnostic(LOST_LETTERS, span, word=word)


def _stands_for_letter(text: str, position: int) -> bool:
    """Say whether a question mark ends no question and begins no query of a link."""
    if _LINK.match(text, position):
        return False
    before = re.search(r"\w*$", text[max(0, position - _MAX_WORD) : position])
    has_no_vowel = before is not None and re.fullmatch("(?i)[b-df-hj-np-tv-xđð]+", before[0])
    is_short_word = before is not None and before[0].casefold() in ("k", "đc", "dc")  # không, được
    return text[position + 1 : position + 2].isalpha() or bool(has_no_vowel and not is_short_word)


def _word_at(text: str, position: int, shown: str) -> tuple[Span, str]:
    start = text.rfind("\n", 0, position) + 1
    line = text[start : position + _SAMPLE].partition("\n")[0]
    column = position - start
    before = re.split(r'[\s,;|"]', line[:column][-_MAX_WORD:])[-1]
    after = re.split(r'[\s,;|"]', line[column:][:_MAX_WORD])[0]
    return Span(shown, text.count("\n", 0, position) + 1, column + 1, 1, line), before + after
