"""Draw a scoring table, fill it in as a unit might, and know the total that its writer meant.

The layouts are awkward on purpose. The meant total comes from what was drawn, never from the product.
"""

from dataclasses import dataclass, field
from fractions import Fraction
from random import Random

PENALTY, BONUS = -1, 1
BONUS_CAP = 6
TASKS = ["Chế độ báo cáo", "Tiếp công dân", "Thu ngân sách", "Văn thư lưu trữ", "Công tác dân vận", "Quản lý tài sản"]
# The rows from which a criterion starts, with their shares of its standard in tenths.
BASES = {"part": {"Có kế hoạch": 6, "Có phân công": 4}, "level": {"Loại tốt": 10, "Loại khá": 7}}
CAUSES = {
    PENALTY: ["Nộp chậm", "Sai mẫu", "Vắng họp", "Thiếu hồ sơ"],
    BONUS: ["Có sáng kiến", "Có mô hình mới", "Được biểu dương", "Xong trước hạn"],
}
HEADINGS = {
    PENALTY: ["Điểm trừ", "Các trường hợp bị trừ điểm:", "Trừ điểm như sau:", "Điểm trừ về tiến độ", "Các lỗi vi phạm"],
    BONUS: ["Điểm thưởng", "Điểm cộng", "Cộng điểm như sau:", "Điểm thưởng về thành tích", "Khuyến khích"],
}
VERBS = {PENALTY: "trừ", BONUS: "cộng"}
# The style of the labels right under a criterion, and that of the labels in its lists.
LABELS = [("a", "-"), ("a", "-"), ("1.1", "a"), ("1.1", "1.1.1"), ("-", "+"), ("", "-"), ("*", "-"), ("-", "-")]
SHARES_EARNED = [1, 1, Fraction(4, 5), Fraction(3, 5)]


@dataclass(eq=False)
class Row:
    """A content, criterion, level, part, heading or change, which is a bonus or a penalty.

    Its *amount* is negative for a penalty, and *earned* is None if the row does not apply to the unit.
    """

    role: str
    title: str
    printed: object = ""
    amount: int = 0
    below: list = field(default_factory=list)
    label: str = ""
    earned: Fraction | None = None
    written: Fraction | None = None


@dataclass
class Habits:
    """How a unit fills in a table."""

    deepest: str  # the rows on which it stops: "content", "criterion" or "detail"
    sum_of_list: str  # "none", "beside" the list's own scores, or "instead" of them
    writes_subtotals: bool
    writes_total: bool
    writes_minus: bool
    writes_standard: bool  # above the bonuses and penalties of a criterion


@dataclass
class Filling:
    """The rows of a filled table, each with its label, title, printed points and score."""

    rows: list
    meant: Fraction
    has_sums: bool


def draw_filling(seed):
    dice = Random(seed)
    contents = draw_contents(dice)
    habits = draw_habits(dice)
    for content in contents:
        for criterion in content.below:
            earn(criterion, dice)
        content.earned = sum(criterion.earned for criterion in content.below)
        write(content, habits)
    meant = sum(content.earned for content in contents)
    standard = sum(content.printed for content in contents)
    total = Row("total", "Tổng cộng", standard, written=meant if habits.writes_total else None)
    rows = [(row.label, row.title, row.printed, as_typed(row.written)) for row in walk([*contents, total])]
    return Filling(rows, meant, has_sums=habits.writes_total or habits.writes_subtotals)


def walk(rows):
    for row in rows:
        yield row
        yield from walk(row.below)


def as_typed(score):
    return "" if score is None else f"{float(score):g}".replace(".", ",")


# The empty table


def draw_contents(dice):
    """Return two contents of two criteria each. Only criteria of the first have rows under them."""
    criteria = []
    for number, title in zip("1212", dice.sample(TASKS, 4), strict=True):
        standard = dice.choice([10, 20, 30])
        criteria.append(Row("criterion", title, standard, standard, label=number))
    for criterion in criteria[: dice.choice([1, 2])]:
        criterion.below = draw_details(criterion.amount, dice)
        set_labels(criterion, *dice.choice(LABELS))
    return [
        Row("content", title, sum(criterion.amount for criterion in below), below=below, label=label)
        for label, title, below in [("I", "Nhiệm vụ chuyên môn", criteria[:2]), ("II", "Nhiệm vụ khác", criteria[2:])]
    ]


def draw_details(standard, dice):
    """Return parts, levels or neither, with bonuses and penalties after them or between the parts."""
    role = dice.choice([None, None, "part", "level"])
    amounts = {title: standard * tenths // 10 for title, tenths in BASES.get(role, {}).items()}
    base = [Row(role, title, amount, amount) for title, amount in amounts.items()]
    signs = dice.choice([[PENALTY], [PENALTY], [BONUS], [PENALTY, BONUS]])
    changes = [row for sign in signs for row in draw_group(sign, dice)]
    place = dice.choice([1, 2, 2]) if role == "part" else len(base)
    return [*base[:place], *changes, *base[place:]]


def draw_group(sign, dice):
    """Return bonuses or penalties under a heading or without one, or a heading without a list."""
    (shape,) = dice.choices(["list", "no heading", "no list"], [14, 5, 1])
    if shape == "no heading":
        return draw_changes(sign, dice.choice(["signed", "words"]), dice)
    heading = Row("heading", dice.choice(HEADINGS[sign]))
    if shape == "list":
        heading.printed = dice.choice(["", "", f"{sign * BONUS_CAP:+}", BONUS_CAP])
        heading.below = draw_changes(sign, dice.choice(["signed", "signed", "words", "plain", "bare"]), dice)
    return [heading]


def draw_changes(sign, form, dice):
    """Return rows that print their amounts as `-2`, in words, as a plain `2`, or not at all."""
    count = dice.choice([1, 2, 2, 3])
    rows = []
    for cause in dice.sample(CAUSES[sign], count):
        size = dice.choice([1, 1, 2, 2, 3]) if count < 3 else 1
        title = f"{cause} {VERBS[sign]} {size} điểm" if form == "words" else cause
        printed = {"signed": f"{sign * size:+}", "plain": size}.get(form, "")
        rows.append(Row("change", title, printed, sign * size))
    return rows


def set_labels(criterion, outer_style, inner_style):
    for index, row in enumerate(criterion.below):
        row.label = label_in(outer_style, index, criterion)
        for inner_index, listed in enumerate(row.below):
            listed.label = label_in(inner_style, inner_index, row)


def label_in(style, index, parent):
    if style == "a":
        return f"{'abcdefghi'[index]})"
    if style in ("1.1", "1.1.1"):
        return f"{parent.label}.{index + 1}"
    return style


# What the unit earned


def earn(criterion, dice):
    """Set what a criterion and its rows have earned, within its floor of 0 and the cap on bonuses."""
    base = earn_base(criterion, dice)
    changes = [row for row in walk(criterion.below) if row.role == "change"]
    room = {PENALTY: base, BONUS: BONUS_CAP}
    for change in dice.sample(changes, min(len(changes), dice.randrange(4))):
        sign = PENALTY if change.amount < 0 else BONUS
        if abs(change.amount) <= room[sign]:
            room[sign] -= abs(change.amount)
            change.earned = change.amount
    for heading in criterion.below:
        if heading.role == "heading":
            heading.earned = sum(row.earned or 0 for row in heading.below) or None
    criterion.earned = base + sum(change.earned or 0 for change in changes)


def earn_base(criterion, dice):
    """Return a criterion's points before bonuses and penalties, and set those of its parts or of one level."""
    levels = [row for row in criterion.below if row.role == "level"]
    parts = [row for row in criterion.below if row.role == "part"]
    if levels:
        level = dice.choice(levels)
        level.earned = level.amount
        return level.earned
    if parts:
        for part in parts:
            part.earned = part.amount * dice.choice(SHARES_EARNED)
        return sum(part.earned for part in parts)
    if any(row.role == "change" for row in walk(criterion.below)):
        return criterion.amount
    return criterion.amount * dice.choice(SHARES_EARNED)


# What the unit wrote


def draw_habits(dice):
    return Habits(
        deepest=dice.choices(["detail", "criterion", "content"], [8, 1, 1])[0],
        sum_of_list=dice.choice(["none", "beside", "beside", "instead"]),
        writes_subtotals=dice.random() < 0.35,
        writes_total=dice.random() < 0.35,
        writes_minus=dice.random() < 0.5,
        writes_standard=dice.random() < 0.2,
    )


def write(row, habits):
    """Set what the unit writes on a row and on the rows under it."""
    is_list = row.role == "heading"
    stops_here = habits.sum_of_list == "instead" if is_list else habits.deepest == row.role
    if not stops_here:
        for inner in row.below:
            write(inner, habits)
    has_scores_below = any(inner.written is not None for inner in walk(row.below))
    writes_sum = habits.sum_of_list == "beside" if is_list else habits.writes_subtotals
    starts_from_standard = row.role == "criterion" and not any(inner.role in BASES for inner in row.below)
    if row.earned is not None and (writes_sum or not has_scores_below):
        row.written = row.earned if habits.writes_minus else abs(row.earned)
    elif starts_from_standard and habits.writes_standard:
        row.written = row.amount
