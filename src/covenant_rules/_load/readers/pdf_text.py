"""The characters of a PDF as lines and paragraphs, and whether they spell anything.

A PDF only places letters, so spaces, lines and paragraphs are inferred from their positions.
A struck letter has no text, but still takes its room.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Sequence
from itertools import pairwise
from statistics import median

from attrs import frozen

from covenant_rules._common.language import fold_for_search
from covenant_rules._load.readers.pdf_letters import Letter

SPACE = 0.15  # of the size of the letters: a wider gap separates two words
SMALL = 0.8  # smaller digits are the signs of footnotes
PADDING = 12  # points, on both sides of a cell together
_RAISED = str.maketrans("0123456789", "⁰¹²³⁴⁵⁶⁷⁸⁹")
# What the fonts TCVN3 and VNI, or a lost table of letters, put in the place of Vietnamese letters: “§iÓm” for `Điểm`
# (points), or “(cid:12)”.
_FOREIGN = r"\(cid:\d+\)|[\ufffd¡¢£¤¥¦§¨©ª«¬®µ¶¸¹»ÆÇÎÏÑÖØÞßäåæçëîïñöøûüþ\u0180-\u019f\u01b1-\u02af\u0370-\u1cff]"
# “- Có sổ” or “a) Có sổ” (has a register).
_BEGINS_ITEM = r"[-–+•*] |\(?(?:\d{1,2}|[a-zđ])[.)] "
_SYMBOL_BULLET = "^[\uf02d\uf0b7]"  # the dash and the dot of the font Symbol


@frozen
class Line:
    """A line of text, its width, and the width of its first word."""

    text: str
    width: float
    first_word: float


def lines_of(letters: Sequence[Letter]) -> list[Line]:
    """Return the lines that upright *letters* make, from the top."""
    rows: list[list[Letter]] = []
    for letter in sorted(letters, key=lambda letter: letter.bounds.middle_y):
        # A letter is in the last row while its middle is above the foot of that row's first letter.
        if rows and letter.bounds.middle_y < rows[-1][0].bounds.bottom:
            rows[-1].append(letter)
        else:
            rows.append([letter])
    lines = (_line(sorted(row, key=lambda letter: letter.bounds.left)) for row in rows)
    return [line for line in lines if line is not None]


def _line(letters: Sequence[Letter]) -> Line | None:
    """Return the line of *letters*, which are sorted from the left; None if they show nothing.

    A gap becomes a space, and small digits, which mark footnotes, become superscripts.
    """
    if not any(letter.text.strip() for letter in letters):
        return None
    visible = [letter for letter in letters if not letter.text.isspace()]  # struck ones too
    size = median(letter.size for letter in visible)
    largest = max(letter.size for letter in visible)
    text = ""
    first_word_end = None
    before = None
    for letter in letters:
        left = letter.bounds.left
        is_gap = False
        if before is not None:
            if letter.text.isspace() and left < before.bounds.right - 1:
                continue  # the space of an empty paragraph, which lies over the text
            if letter.text == before.text and left - before.bounds.left < 1:
                continue  # bold that is made by printing twice
            is_gap = left - before.bounds.right > SPACE * size
        ends_word = is_gap or letter.text.isspace()
        # The first word's width later shows whether it would have fitted on the line above.
        if first_word_end is None and ends_word and text.strip():
            first_word_end = left
        is_raised = letter.size < SMALL * largest
        if is_gap:
            text += " "
        text += letter.text.translate(_RAISED) if is_raised else letter.text
        before = letter
    start = visible[0].bounds.left
    end = visible[-1].bounds.right
    words = unicodedata.normalize("NFC", " ".join(text.split()))
    return Line(re.sub(_SYMBOL_BULLET, "-", words), end - start, (first_word_end or end) - start)


def paragraphs_of(lines: Sequence[Line], left: float, right: float) -> str:
    """Return the text of a cell from *left* to *right*, with a new line only where the author began one."""
    cell_width = right - left
    text = lines[0].text if lines else ""
    for before, line in pairwise(lines):
        # `12,2` above `5` is one number, if the column is too narrow for it.
        is_number = re.fullmatch(r"\d+[.,]\d* \d+", f"{text} {line.text}")
        if is_number and before.width + line.width + 2 * PADDING > cell_width:
            text += line.text
        elif _begins_paragraph(before, line, cell_width):
            text += f"\n{line.text}"
        else:
            text += f" {line.text}"
    return text


def _begins_paragraph(before: Line, line: Line, cell_width: float) -> bool:
    """Say whether the author broke the line before *line*, and not the edge of the cell."""
    # “2 điểm” (2 points) under “Có sổ:” (has a register) is its amount.
    if before.text.endswith((":", "%")) and re.fullmatch(r"[\d.,]+(?: điểm)?", line.text):
        return False
    if re.match(_BEGINS_ITEM, line.text):
        return True
    is_capital = line.text[0].isupper() or line.text[0].isdigit()
    # If the first word had room on the line above, the text did not wrap by itself.
    first_word_would_fit = before.width + line.first_word + 2 * PADDING < cell_width
    # A stop, or an amount as in “Có sổ: 2 điểm”, ends a sentence.
    has_ended = re.search(r"[.;]$|: ?\d[\d.,]*(?: điểm)?$", before.text) is not None
    return is_capital and (first_word_would_fit or has_ended)


def is_garbled(text: str) -> bool:
    """Say whether *text* came from a font whose letters are not those that it shows.

    It did if over a tenth of its words have foreign letters, or well over a quarter of the lower-case ones no vowel.

    >>> is_garbled("Điểm tối đa của tiêu chí"), is_garbled("§iÓm tèi ®a cña tiªu chÝ")
    (False, True)
    """
    words = re.findall(r"\S+", text)
    foreign = sum(bool(re.search(_FOREIGN, word)) for word in words)
    lower_case = [word for word in words if word.isalpha() and word.islower()]
    without_vowel = sum(not re.search("[aeiouy]", fold_for_search(word)) for word in lower_case)
    return 10 * foreign > len(words) or 4 * without_vowel > len(lower_case) + 20
