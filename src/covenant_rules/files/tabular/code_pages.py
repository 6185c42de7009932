"""Decode a CSV file, and warn if its Vietnamese letters may not have survived being saved.

A file that is not in Unicode is in a *code page* of Windows: the Vietnamese one or the Western one. It does not say
which. Saving in a code page also turns each letter that this lacks into `?`.
"""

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
# The bytes of letters such as `ệ`, `đ` and `ư`.
_VIETNAMESE_UTF_8 = re.compile(rb"\xe1[\xba\xbb][\x80-\xbf]|\xc4[\x83\x90\x91]|\xc6[\xa1\xb0]")
# The two code pages differ in a few letters. These spellings are not Vietnamese, so they tell the wrong one.
_MISSPELT = {
    # A tone mark without its vowel, or `ă` at the end of a syllable: `Xă` for `Xã`.
    VIETNAMESE: re.compile(
        r"(?<![aăâeêioôơuưy])[\u0300\u0301\u0303\u0309\u0323]"
        r"|ă(?![\u0300\u0301\u0303\u0309\u0323]?[cmnpt])",
        re.IGNORECASE,
    ),
    # `Ðõn` for `Đơn`.
    WESTERN: re.compile(r"[þð]|[aãâeêoôõý][ìòõ]|ã[cpt]|ý[aciu]|(?<![qg])[ui][ìò]", re.IGNORECASE),
}
_DIFFERS_BY_CODE_PAGE = "[ĂăĐđƠơƯư₫\u0300-\u0323ÃãÌìÐðÒòÕõÝýÞþŠšŽž]"
# Text in the old Vietnamese fonts, TCVN3 and VNI, which no code page of Windows shows: `B¸o c¸o` for `Báo cáo`.
_OLD_FONT = re.compile(r"[a-z][¡-¬®-±µ¶¸¹»-¿×÷äåæçëîïñöøûü]|[¡-¬®µ¶¸¹×ñ][a-z]{2}", re.IGNORECASE)
# UTF-8 that was opened as Windows-1252 and saved again: `káº¿t` for `kết`.
_GARBLED = re.compile("\ufffd|á[º»]|Ä[‘ƒ]|Æ[°¡]")
_QUESTION_MARK = re.compile(r"(?<=[^\W\d_])\?|\?(?=[^\W\d_])")  # beside a letter: `k?t`
_LINK = re.compile(r"\?[\w-]{1,40}=")  # `?id=`
_MAX_QUESTION_MARKS = 200  # that are looked at
_MAX_WORD = 20


def decode(data: bytes, file_name: str) -> tuple[str, list[Diagnostic]]:
    """Return the text of a file with its lines ended by line feeds, and what is doubtful about its letters.

    Raises:
        ReportError: it is in no known encoding.
    """
    data = data.removeprefix(codecs.BOM_UTF8)
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        encoding = "utf-16"
    elif b"\0" in data[:2]:  # UTF-16 without a byte order mark
        encoding = "utf-16-be" if data[0] == 0 else "utf-16-le"
    else:
        encoding = "utf-8"
    try:
        text = _with_line_feeds(data.decode(encoding))
    except UnicodeDecodeError as error:
        # A file with Vietnamese letters in UTF-8 has a damaged byte, and is in no code page.
        if encoding != "utf-8" or _VIETNAMESE_UTF_8.search(data):
            raise ReportError(encoding_error(file_name, data, error.start)) from error
        return _decode_code_page(data, file_name)
    return text, list(_lost_letters(text, file_name))


def _with_line_feeds(text: str) -> str:
    return text.replace("\r\n", "\n").replace("\r", "\n")


def _decode_code_page(data: bytes, file_name: str) -> tuple[str, list[Diagnostic]]:
    """Return the text in the code page that gives fewer misspellings, and at most one warning about its letters."""
    texts = {}
    error_position = 0
    for code_page in (VIETNAMESE, WESTERN):
        try:
            texts[code_page] = _with_line_feeds(data.decode(code_page))
        except UnicodeDecodeError as error:
            error_position = error.start
    if not texts:
        raise ReportError(encoding_error(file_name, data, error_position))
    misspellings = {page: len(_MISSPELT[page].findall(texts[page], 0, _SAMPLE)) for page in texts}
    chosen = min(texts, key=misspellings.__getitem__)
    text = texts[chosen]
    warnings = list(_lost_letters(text, file_name))

    # A page that could not decode the file counts as misspelt.
    is_surely_vietnamese = misspellings.get(VIETNAMESE) == 0 and misspellings.get(WESTERN, 1) > 0
    do_pages_differ = texts.get(VIETNAMESE) != texts.get(WESTERN)
    is_choice_in_doubt = do_pages_differ and not is_surely_vietnamese
    # Look for a letter that may have been misread. Text in an old Vietnamese font is wrong in either code page.
    uncertain_letter = _OLD_FONT.search(text, 0, _SAMPLE)
    if uncertain_letter is None and is_choice_in_doubt:
        uncertain_letter = re.search(_DIFFERS_BY_CODE_PAGE, text)
    # A warning of lost letters already sends the reader to check the file.
    if uncertain_letter and not warnings:
        span, word = _word_at(text, uncertain_letter.start(), file_name)
        warnings.append(diagnostic(UNCERTAIN_CODE_PAGE, span, code_page=chosen, word=word))
    return text, warnings


def _lost_letters(text: str, file_name: str) -> Iterator[Diagnostic]:
    """Yield a warning if letters were replaced by question marks or garbled."""
    lost = _GARBLED.search(text, 0, _SAMPLE) if not text.isascii() else None
    if lost is None and "?" in text:
        matches = islice(_QUESTION_MARK.finditer(text, 0, _SAMPLE), _MAX_QUESTION_MARKS)
        lost = next((match for match in matches if _stands_for_letter(text, match.start())), None)
    if lost:
        span, word = _word_at(text, lost.start(), file_name)
        yield diagnostic(LOST_LETTERS, span, word=word)


def _stands_for_letter(text: str, position: int) -> bool:
    """Say whether the question mark at *position* stands for a letter that was lost in saving.

    It does inside a word, as in `k?t`, and after consonants alone, as in `s?`. It does not in a web address, or at
    the end of a real question.
    """
    if _LINK.match(text, position):
        return False
    before = re.search(r"\w*$", text[max(0, position - _MAX_WORD) : position])
    has_no_vowel = before is not None and re.fullmatch("(?i)[b-df-hj-np-tv-xđð]+", before[0])
    # `k` and `đc` are short for `không` and `được`, with which questions end.
    is_abbreviation = before is not None and before[0].casefold() in ("k", "đc", "dc")
    is_before_letter = text[position + 1 : position + 2].isalpha()
    return is_before_letter or bool(has_no_vowel and not is_abbreviation)


def _word_at(text: str, position: int, file_name: str) -> tuple[Span, str]:
    """Return the location of the character at *position*, and the word around it."""
    start = text.rfind("\n", 0, position) + 1
    line = text[start : position + _SAMPLE].partition("\n")[0]
    column = position - start
    before = re.split(r'[\s,;|"]', line[:column][-_MAX_WORD:])[-1]
    after = re.split(r'[\s,;|"]', line[column:][:_MAX_WORD])[0]
    return Span(file_name, text.count("\n", 0, position) + 1, column + 1, 1, line), before + after
