"""Cut a text into lines, sentences and pieces that have one outcome each."""

from __future__ import annotations

import re
from collections.abc import Iterator
from fractions import Fraction

from covenant_rules.office.rule_text.vocabulary import (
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
_BULLET = (
    r"(?P<bullet>[-–•*+](?!\d[\d.,]* ?(?:điểm|đ)\b)) ?|(?P<label>\(?(?:\d{1,2}|[a-zđ]\d?)[.)]) "
)
_DEPTHS = {"+": 3, "*": 1}
_SENTENCE_END = (
    r"(?<!\.)\.\)?\s+(?=[^\W\d]|[(≥≤<>]|\d)|(?<=[\d).]) (?=Tính điểm theo công thức|Trong đó\b)"
    r"|(?<=điểm) [-+] (?=[^\W\d])"
)
_RUN_ON = r"(?:(?<=điểm)|(?<=[.;])) (?=[b-h]\) [A-ZĐ])|(?<=\.) (?=[-+] [A-ZĐ])"
_OPEN_END = r"(?:[,/(≥≤<>]|\b(?:từ|đến|dưới|trên|quá|tối đa|ít nhất|trừ|cộng|thêm|được|là|mỗi|cứ|và|hoặc|của))$"
# Inside plain brackets, a semicolon or full stop ends nothing.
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
        if lines and len(lines[-1]) + len(line) < MAX_LINE and _goes_on(lines[-1], line):
            lines[-1] += f" {line}"
        else:
            lines.append(line)
    return [*title, *(part for line in lines for part in re.split(_RUN_ON, line))]


def _goes_on(before: str, line: str) -> bool:
    """Say whether *line* is the rest of the sentence in the line *before* it."""
    if re.match(_BULLET, line) or before.endswith((".", ";")):
        return False
    if before.endswith(":"):
        return re.fullmatch(rf"(?i)(?:{OUTCOME})[.;]?", line) is not None
    end = before[-_LONGEST_OUTCOME:]
    if search_pattern(_OPEN_END, end) and not search_pattern(
        r"điểm (?:tối đa|trừ|cộng)$|: ?\d+,$", end
    ):
        return True
    if line.startswith("("):
        return not outcomes_in(line) or not outcomes_in(end)
    if not line[0].islower():
        return False
    # In small letters, `có: 5 điểm` and `không: 0 điểm` are still two lines.
    is_complete = any(outcome.end() >= len(end.rstrip(")")) for outcome in outcomes_in(end))
    return not (is_complete and outcomes_in(line)) or line.startswith("điểm")


def split_bullet(line: str) -> tuple[int, bool, str]:
    """Return how deep a line stands, whether it is numbered, and its words."""
    match = re.match(_BULLET, line)
    if match is None:
        return 0, False, line
    if match["label"]:
        return 1, True, line[match.end() :]
    return _DEPTHS.get(match["bullet"], 2), False, line[match.end() :]


def sentences_of(line: str) -> Iterator[list[str]]:
    """Yield the pieces of each sentence of a line. Examples are left out."""
    line = re.sub(EXAMPLE, "", line, flags=re.IGNORECASE)
    line = re.sub(r"\([^()]*\)", _keep_together, line)
    for sentence in re.split(_SENTENCE_END, line):
        parts = (part.translate(_SHOWN).strip(" .") for part in re.split(r";| \| ", sentence))
        levels = (level for part in parts if part for level in _parted_by_dots(part))
        pieces = [piece for level in levels for piece in _one_outcome_each(level)]
        if pieces:
            yield pieces


def _parted_by_dots(part: str) -> Iterator[str]:
    """Part `Tốt: 5 · Khá: 3` after each amount. Before an amount, a dot only joins two words."""
    level, *rest = re.split(r"( ?[·•] | [·•])", part)
    for dot, words in zip(rest[::2], rest[1::2], strict=True):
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


def _keep_together(brackets: re.Match[str]) -> str:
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
    before = match.string[: match.start()].rstrip()
    after = match.string[match.end() :]
    has_verb = bool(match["take"] or match["add"] or match["give"])
    has_colon = before.endswith((":", "→", "=>"))
    if match["zero"]:
        return True
    is_level_name = (match["give"] or "").casefold() == "đạt" and ":" in match[0]  # `Không đạt: 0`
    is_denied = before.casefold().endswith(("không", "chưa")) and not is_level_name
    if is_denied or re.match(COMPARED_AFTER, after):
        return False
    if match["per"]:
        return bool(search_pattern(r"\b(?:trừ|cộng)\b", match[0]))
    if match["bare"]:
        is_count = search_pattern(r"^(?:giảm|thêm|đạt(?!:)|tương)", match[0]) and not has_colon
        return (has_verb or has_colon) and not is_count
    if match["full"]:
        is_condition = search_pattern(r"^[^,;.]*(?:\bthì\b|:)", after)
        return (has_verb or has_colon) and not is_condition
    return has_verb or not search_pattern(COMPARED_BEFORE, before[-20:])


def _one_outcome_each(part: str) -> Iterator[str]:
    while outcomes := outcomes_in(part):
        end = outcomes[0].end()
        if search_pattern(TIMES, part[:end]):
            break
        later = (
            outcomes[1] if len(outcomes) > 1 else search_pattern(f"{TIMES}|{IN_PROPORTION}", part)
        )
        if later is None or later.start() < end:
            break
        gap = part[end : later.start() + 1]
        joints = list(re.finditer(r", |\(| (?:và|còn|nhưng) (?!tối đa|không quá)", gap))
        if not joints:
            break
        # After `5 điểm nếu …` the words up to the last joint are still the first condition.
        joint = joints[-1] if search_pattern(r"^ (?:nếu|khi)\b", gap) else joints[0]
        cap = search_pattern(CAP, gap)
        if cap and not cap["cases"]:
            joint = next((one for one in joints if one.start() >= cap.end()), joint)
        yield part[: end + joint.start()]
        part = part[end + joint.end() :]
    yield part
