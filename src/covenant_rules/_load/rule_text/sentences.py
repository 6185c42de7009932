"""Cut a text into lines, sentences and pieces that have one outcome each.

A match of `OUTCOME` has a verb in the group `take`, `add` or `give`, and its amount in `points`, `part`, `full` (all
the standard points), `zero` or `bare` (a number alone). A cap limits outcomes: “tối đa 5 điểm” (at most 5 points). One
with the group `cases` counts cases instead of points.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from fractions import Fraction

from covenant_rules._load.rule_text.vocabulary import (
    ABOUT_POINTS,
    CAP,
    COMPARED_AFTER,
    COMPARED_BEFORE,
    EXAMPLE,
    IN_PROPORTION,
    OUTCOME,
    POINTS_FIGURE,
    TIMES,
    read_number,
    search_pattern,
)

MAX_LINE = 4_000  # this bounds the time of the patterns
_LONGEST_OUTCOME = 100
# “- Có sổ” (has a register), or with the group `label` “a) Có sổ”. Not `-2 điểm`, which is an amount.
_BULLET = (
    r"(?P<bullet>[-–•*+](?!\d[\d.,]* ?(?:điểm|đ)\b)) ?|(?P<label>\(?(?:\d{1,2}|[a-zđ]\d?)[.)]) "
)
_DEPTHS = {"+": 3, "*": 1}  # a dash stands between them, at 2
# “2 điểm. Có sổ”, or a bullet that lost its line break: “2 điểm - Có sổ”.
_SENTENCE_END = (
    r"(?<!\.)\.\)?\s+(?=[^\W\d]|[(≥≤<>]|\d)|(?<=[\d).]) (?=Tính điểm theo công thức|Trong đó\b)"
    r"|(?<=điểm) [-+] (?=[^\W\d])"
)
# An item of a list that stands in the line of the one before: “2 điểm b) Có sổ”.
_RUN_ON = r"(?:(?<=điểm)|(?<=[.;])) (?=[b-h]\) [A-ZĐ])|(?<=\.) (?=[-+] [A-ZĐ])"
# A line that cannot end so: “mỗi vụ trừ” (for each case subtract).
_OPEN_END = r"(?:[,/(≥≤<>]|\b(?:từ|đến|dưới|trên|quá|tối đa|ít nhất|trừ|cộng|thêm|được|là|mỗi|cứ|và|hoặc|của))$"
# Inside plain brackets, a semicolon or full stop ends nothing. Characters of private use stand in for them.
_HIDDEN = str.maketrans(";.", "\ue000\ue001")
_SHOWN = str.maketrans("\ue000\ue001", ";.")


def lines_of(text: str, *, has_title: bool = False) -> list[str]:
    r"""Return the lines that the author meant. Text that was pasted from a PDF breaks anywhere.

    >>> lines_of("Mỗi vụ tồn\nđọng trừ 1\nđiểm. - Có sổ: 2 điểm")
    ['Mỗi vụ tồn đọng trừ 1 điểm.', '- Có sổ: 2 điểm']
    """
    printed = [" ".join(line.split()) for line in text.splitlines() if line.strip()]
    title = printed[:1] if has_title else []
    lines: list[str] = []
    for line in printed[len(title) :]:
        if lines and len(lines[-1]) + len(line) < MAX_LINE and _continues_sentence(lines[-1], line):
            lines[-1] += f" {line}"
        else:
            lines.append(line)
    return [*title, *(fragment for line in lines for fragment in re.split(_RUN_ON, line))]


def _continues_sentence(before: str, line: str) -> bool:
    """Say whether *line* is the rest of the sentence in the line *before* it, cut off by the edge of a page or cell."""
    if re.match(_BULLET, line) or before.endswith((".", ";")):
        return False
    if before.endswith(":"):  # “Có sổ:” (has a register) continues only with its amount
        return re.fullmatch(rf"(?i)(?:{OUTCOME})[.;]?", line) is not None
    end = before[-_LONGEST_OUTCOME:]
    # No sentence ends as “mỗi vụ trừ” (for each case subtract) does. But “điểm tối đa” (maximum points) and “Tốt: 5,”
    # (good: 5) only look unfinished.
    looks_unfinished = r"điểm (?:tối đa|trừ|cộng)$|: ?\d+,$"
    if search_pattern(_OPEN_END, end) and not search_pattern(looks_unfinished, end):
        return True
    if line.startswith("("):  # brackets belong to the line above, unless both state points
        return not outcomes_in(line) or not outcomes_in(end)
    if not line[0].islower():  # a capital or a digit begins a new sentence
        return False
    # In small letters, “có: 5 điểm” (yes: 5 points) and “không: 0 điểm” (no: 0) are still two lines.
    ends_with_outcome = any(outcome.end() >= len(end.rstrip(")")) for outcome in outcomes_in(end))
    return not (ends_with_outcome and outcomes_in(line)) or line.startswith("điểm")


def split_bullet(line: str) -> tuple[int, bool, str]:
    """Return how deep a line stands, whether it is numbered, and its words.

    >>> split_bullet("a) Có sổ"), split_bullet("- Có sổ")
    ((1, True, 'Có sổ'), (2, False, 'Có sổ'))
    """
    match = re.match(_BULLET, line)
    if match is None:
        return 0, False, line
    if match["label"]:
        return 1, True, line[match.end() :]
    return _DEPTHS.get(match["bullet"], 2), False, line[match.end() :]


def sentences_of(line: str) -> Iterator[list[str]]:
    """Yield the pieces of each sentence of a line. Examples are left out.

    >>> list(sentences_of("Tốt: 5 điểm, khá: 3 điểm. Mỗi lỗi trừ 1 điểm"))
    [['Tốt: 5 điểm', 'khá: 3 điểm'], ['Mỗi lỗi trừ 1 điểm']]
    """
    line = re.sub(EXAMPLE, "", line, flags=re.IGNORECASE)
    # A stop inside a remark in brackets ends nothing, so it is hidden while the line is cut, and then shown again.
    line = re.sub(r"\([^()]*\)", _hide_stops, line)
    for sentence in re.split(_SENTENCE_END, line):
        texts = (text.translate(_SHOWN).strip(" .") for text in re.split(r";| \| ", sentence))
        levels = (level for text in texts if text for level in _split_at_middle_dots(text))
        pieces = [piece for level in levels for piece in _split_between_outcomes(level)]
        if pieces:
            yield pieces


def _split_at_middle_dots(text: str) -> Iterator[str]:
    """Split “Tốt: 5 · Khá: 3” (good: 5, fair: 3) after each amount. Before an amount, a dot only joins two words."""
    level, *rest = re.split(r"( ?[·•] | [·•])", text)
    for dot, words in zip(rest[::2], rest[1::2], strict=True):
        # Before a number alone, the dot multiplies.
        is_factor = re.match(r"[\d.,]+(?: điểm)?$", words)
        if not is_factor and (
            outcomes_in(level) or search_pattern(f"{ABOUT_POINTS}|{IN_PROPORTION}", level)
        ):
            yield level.rstrip(" .,")
            level = words
        else:
            level += dot + words
    yield level


def figures_about_points(text: str) -> set[Fraction | None]:
    """Return the numbers that stand beside the word for points; examples are left out."""
    matches = re.finditer(
        POINTS_FIGURE, re.sub(EXAMPLE, "", text, flags=re.IGNORECASE), re.IGNORECASE
    )
    return {read_number(match["before"] or match["after"]) for match in matches}


def _hide_stops(brackets: re.Match[str]) -> str:
    """Return brackets with their semicolons and full stops hidden, unless they speak of points."""
    if search_pattern(ABOUT_POINTS, brackets[0]):
        return brackets[0]
    return brackets[0].translate(_HIDDEN)


def blank(text: str, match: re.Match[str]) -> str:
    """Return *text* with spaces in the place of *match*, so that positions stay."""
    return text[: match.start()] + " " * len(match[0]) + text[match.end() :]


def outcomes_in(text: str) -> list[re.Match[str]]:
    """Return the places where *text* gives, adds or takes points; caps are none."""
    for cap in re.finditer(CAP, text, re.IGNORECASE):
        if not cap["cases"]:
            text = blank(text, cap)
    matches = re.finditer(OUTCOME, text.rstrip(), re.IGNORECASE)
    return [match for match in matches if _is_outcome(match)]


def _is_outcome(match: re.Match[str]) -> bool:
    """Say whether an amount gives, adds or takes points, and is not a figure inside a condition."""
    if match["zero"]:  # “không được tính điểm” (gets no points)
        return True
    before = match.string[: match.start()].rstrip()
    after = match.string[match.end() :]
    # “80 điểm trở lên” (80 points or more) is a condition, as is an amount that is not reached.
    if _is_denied_amount(match, before) or re.match(COMPARED_AFTER, after):
        return False
    return _is_worded_as_outcome(match, before, after)


def _is_denied_amount(match: re.Match[str], before: str) -> bool:
    """Say whether the words *before* an amount deny it.

    “Không đạt 5 điểm” (does not reach 5 points) does, but “Không đạt: 0” (failed: 0) only names a level.
    """
    is_level_name = (match["give"] or "").casefold() == "đạt" and ":" in match[0]
    return before.casefold().endswith(("không", "chưa")) and not is_level_name


def _is_worded_as_outcome(match: re.Match[str], before: str, after: str) -> bool:
    """Say whether an amount has the verb or the colon that its form needs to be taken as points that are given.

    Its forms are a rate, a bare number, the full points, and a number of points. *before* and *after* surround it.
    """
    has_verb = bool(match["take"] or match["add"] or match["give"])
    has_colon = before.endswith((":", "→", "=>"))
    # “trừ 1/lần” (subtract 1 each time) needs its verb.
    if match["per"]:
        return bool(search_pattern(r"\b(?:trừ|cộng)\b", match[0]))
    # “Tốt: 5” (good: 5) gives points, but “đạt 5” (reaches 5) counts something.
    if match["bare"]:
        is_count = search_pattern(r"^(?:giảm|thêm|đạt(?!:)|tương)", match[0]) and not has_colon
        return (has_verb or has_colon) and not is_count
    # In “Đạt điểm tối đa thì cộng 1 điểm” (at full points, add 1), the full points are the condition.
    if match["full"]:
        is_condition = search_pattern(r"^[^,;.]*(?:\bthì\b|:)", after)
        return (has_verb or has_colon) and not is_condition
    # “5 điểm” is an outcome even without a verb, but “dưới 5 điểm” (below 5 points) is none.
    return has_verb or not search_pattern(COMPARED_BEFORE, before[-20:])


def _split_between_outcomes(text: str) -> Iterator[str]:
    """Split “Tốt: 5 điểm, khá: 3 điểm” (good: 5 points, fair: 3) at the comma, bracket or conjunction between them."""
    while outcomes := outcomes_in(text):
        end = outcomes[0].end()
        if search_pattern(TIMES, text[:end]):
            break  # the amount is a factor of a formula
        # The next piece has a second amount, or else a formula such as “tính theo tỷ lệ” (in proportion).
        following = (
            outcomes[1] if len(outcomes) > 1 else search_pattern(f"{TIMES}|{IN_PROPORTION}", text)
        )
        if following is None or following.start() < end:
            break
        separator = _separator_in(text[end : following.start() + 1])
        if separator is None:  # nothing shows where the first piece ends
            break
        yield text[: end + separator.start()]
        text = text[end + separator.end() :]
    yield text


def _separator_in(gap: str) -> re.Match[str] | None:
    """Return the comma, bracket or conjunction at which to split the *gap* between two outcomes."""
    separators = list(re.finditer(r", |\(| (?:và|còn|nhưng) (?!tối đa|không quá)", gap))
    if not separators:
        return None
    # After “5 điểm nếu …” (5 points if …), the words up to the last one are still the first condition.
    chosen = separators[-1] if search_pattern(r"^ (?:nếu|khi)\b", gap) else separators[0]
    cap = search_pattern(CAP, gap)
    if cap and not cap["cases"]:  # a cap stays with the outcome before it
        return next((later for later in separators if later.start() >= cap.end()), chosen)
    return chosen
