"""What an office does to its year. Each step changes the model, types the same, and names the codes that excuse it."""

from tests.properties.edits.model import (
    ASSIGNED,
    BILLIONS,
    DEDUCTION,
    FINAL,
    JUDGED,
    MILLIONS,
    PERCENT,
    SLOT,
    Criterion,
    Unit,
)
from tests.properties.edits.office import NUMBER_MOVED, OTHER_QUESTION, expect
from tests.properties.edits.workbook import (
    CRITERIA,
    FIRST_ROW,
    MEASURES,
    UNITS,
    Workbook,
    command,
    sentence_of,
    words_of,
)

import covenant_rules as cr

OLD_FORM = "E907"
UNKNOWN_FIGURE = ("E513",)
UNKNOWN_UNIT = ("E510", "E216")
UNKNOWN_NUMBER = ("E216", "E254", "E516", "E870")
RENUMBERED = (NUMBER_MOVED, OLD_FORM, *UNKNOWN_NUMBER, *UNKNOWN_FIGURE)
STEPS = []


def step(function):
    STEPS.append(function)
    return function


@step
def change_points(office, random):
    random.choice(office.year.of_kind(ASSIGNED, DEDUCTION, SLOT)).points += 5
    office.book.type_numbers_and_points()
    return office.settle(OLD_FORM)


@step
def change_title(office, random):
    criterion = random.choice(office.year.criteria)
    title = office.year.new_name("Nhiệm vụ")
    office.book.type_criterion(criterion, {"title.vi": title})
    criterion.title = title
    office.retitled.add(criterion)
    return office.settle()


@step
def change_words(office, random):
    criterion = random.choice(office.year.of_kind(ASSIGNED, DEDUCTION))
    if random.choice([True, False]):
        office.book.type_review(criterion, {"review.wording": f"{words_of(criterion)}."})
    else:
        office.book.type_criterion(criterion, {"wording": f"{words_of(criterion)}."})
    return office.settle()


@step
def change_deduction(office, random):
    criterion = random.choice(office.year.of_kind(DEDUCTION))
    criterion.each = criterion.each % 3 + 1
    office.book.type_rule(criterion)
    return office.settle(*UNKNOWN_FIGURE)  # the table names this figure by its id


@step
def change_rule_of_target(office, random):
    criterion = random.choice(office.year.of_kind(ASSIGNED))
    _change_rule(criterion, random)
    office.book.type_rule(criterion)
    return office.settle()


@step
def change_shared_rule(office, random):
    if groups := office.book.shared_rules():
        row = random.choice(list(groups))
        for criterion in groups[row]:
            criterion.in_proportion = not criterion.in_proportion
        office.book.type_shared_rule(row, groups[row][0])
    return office.settle()


@step
def change_rule_of_slot(office, random):
    _change_rule(random.choice(office.year.of_kind(SLOT)), random)
    office.book.type_slot_rules()
    office.book.type_slot_targets()
    return office.settle()


def _change_rule(criterion, random):
    if random.choice([True, False]):
        criterion.more_is_better = not criterion.more_is_better
    else:
        criterion.in_proportion = not criterion.in_proportion


@step
def change_scale(office, random):
    book = office.book
    criterion = next(one for one in office.year.criteria if one.counted_in in (MILLIONS, BILLIONS))
    former = f"{criterion.question} ({criterion.counted_in})"
    criterion.counted_in = BILLIONS if criterion.counted_in == MILLIONS else MILLIONS
    if criterion in book.corrected or random.choice([True, False]):
        book.type_rule(criterion)
    else:
        title = f"{criterion.question} ({criterion.counted_in})"
        book[MEASURES].type(book[MEASURES].row("title.vi", former), {"title.vi": title})
    year = office.year
    if office.way == "forms":
        office.unanswered |= {(criterion, at, unit) for at in year.stages for unit in year.units}
    return office.settle(OTHER_QUESTION, OLD_FORM, *UNKNOWN_FIGURE)


@step
def replace_indicator(office, random):
    criterion = random.choice(office.year.of_kind(ASSIGNED))
    criterion.question = office.year.new_name("Kết quả đề án")
    criterion.targets = {}
    criterion.figures = {}
    criterion.last_year = {}
    office.complete()
    office.book.type_rule(criterion)
    return office.settle(OTHER_QUESTION, OLD_FORM, *UNKNOWN_FIGURE)


@step
def adjust_target(office, random):
    criterion = random.choice(office.year.of_kind(ASSIGNED, SLOT))
    criterion.targets[random.choice(office.year.units)] = office.year.new_amount(criterion)
    if criterion.kind == SLOT:
        office.book.type_slot_targets()
    else:
        office.book.type_targets(criterion)
    return office.settle()


@step
def exchange_numbers(office, random, kinds=(ASSIGNED, DEDUCTION, JUDGED, SLOT)):
    first, second = random.sample(office.year.of_kind(*kinds), 2)
    first.number, second.number = second.number, first.number
    office.book.type_numbers_and_points()
    return office.settle(*RENUMBERED)


@step
def move_criterion(office, random):
    criteria = office.year.criteria
    moved, following = random.sample(criteria, 2)
    criteria.remove(moved)
    criteria.insert(criteria.index(following), moved)
    rows = office.book.cut_criterion(moved)
    office.book[CRITERIA].paste(office.book.row_of(following), rows)
    return office.settle()


@step
def renumber(office, _random):
    office.year.number_in_order()
    office.book.type_numbers_and_points()
    return office.settle(*RENUMBERED)


@step
def insert_criterion(office, random):
    year = office.year
    book = office.book
    new = Criterion(random.choice([ASSIGNED, DEDUCTION]), year.new_name("Việc mới"))
    if new.kind == ASSIGNED:
        new.question = year.new_name("Tỷ lệ của đề án")
        new.counted_in = PERCENT
    following = random.choice(year.criteria)
    year.criteria.insert(year.criteria.index(following), new)
    year.number_in_order()
    office.complete()
    row = book.row_of(following)
    book[CRITERIA].cells.insert_rows(row)
    book[CRITERIA].type(row, {"title.vi": new.title, "kind": "Tiêu chí", "rule": sentence_of(new)})
    book.type_numbers_and_points()
    _, outcome = office.follow_messages(*RENUMBERED)
    if new not in book.written:
        book.rewrite()
    if new.kind == ASSIGNED:
        book.type_targets(new)
    if office.unanswered:
        office.report()
    office.settle()
    return outcome


@step
def delete_criterion(office, random):
    """One criterion of each kind stays, and so does the one in money."""
    year = office.year
    spare = [
        criterion
        for criterion in year.criteria
        if len(year.of_kind(criterion.kind)) > 1
        and criterion.counted_in not in (MILLIONS, BILLIONS)
    ]
    if not spare:
        return office.settle()
    gone = random.choice(spare)
    year.criteria.remove(gone)
    if year.award_of is gone:
        year.award_of = year.of_kind(gone.kind)[0]
    if year.tie_breaker_of is gone:
        year.tie_breaker_of = year.of_kind(gone.kind)[0]
    if random.choice([True, False]):
        year.number_in_order()
    office.book.cut_criterion(gone)
    office.book.type_numbers_and_points()
    return office.settle(*RENUMBERED)


@step
def rename_unit(office, random):
    unit = random.choice(office.year.units)
    unit.title = office.year.new_name("Phường")
    units = office.book[UNITS]
    units.type(units.row("id", unit.id), {"title.vi": unit.title})
    return office.settle(*UNKNOWN_UNIT)


@step
def add_unit(office, _random):
    year = office.year
    unit = Unit(year.new_name("Xã Tân Lập"), f"xa-tan-lap-{year.serial}")
    year.units.append(unit)
    office.complete()
    office.book[UNITS].append({"title.vi": unit.title, "id": unit.id})
    office.book.type_targets(*year.of_kind(ASSIGNED))
    office.book.type_slot_targets()
    office.report()
    return office.settle()


@step
def remove_unit(office, random):
    if len(office.year.units) > 1:
        unit = random.choice(office.year.units)
        office.year.units.remove(unit)
        office.book[UNITS].cut(office.book[UNITS].row("id", unit.id), 1)
    return office.settle(OLD_FORM, *UNKNOWN_UNIT)


@step
def sort_units(office, _random):
    units = office.book[UNITS]
    units.paste(FIRST_ROW, units.cut(FIRST_ROW, len(office.year.units))[::-1])
    return office.settle()


@step
def rewrite(office, random):
    office.book.language = random.choice(["vi", "en"])
    office.book.rewrite()
    return office.settle()


@step
def report_again(office, _random):
    office.report()
    return office.settle()


@step
def report_mid_year(office, _random):
    office.year.stages = [FINAL, "half_year"]
    office.complete()
    office.report()
    return office.settle()


@step
def record(office, _random):
    """Publish the results. Whatever is edited afterwards, the record gives these totals."""
    year = office.year
    verify_record(office)
    totals = {
        unit.id: sum(year.points(criterion, FINAL, unit) for criterion in year.criteria)
        for unit in year.units
    }
    office.record = (cr.record(cr.load(office.book.folder), stage=FINAL), totals)
    return office.settle()


def verify_record(office):
    if office.record is not None:
        data, totals = office.record
        found = {one.unit: one.card.unrounded.exact for one in cr.verify(data).standings}
        expect(found, totals, "record")


@step
def copy_to_next_year(office, _random):
    old = office.book
    folder = _end_year(office)
    command(old.language, "next-year", old.folder, "--out", folder)
    office.book = Workbook(folder, office.year, old.language)
    office.book.type_targets(*office.year.of_kind(ASSIGNED))
    office.book.type_slot_targets()
    office.report()
    return office.settle()


@step
def import_next_years_table(office, _random):
    """The last row has become the first, so every criterion has the number of its neighbour."""
    folder = _end_year(office)
    office.year.criteria.insert(0, office.year.criteria.pop())
    office.year.number_in_order()
    office.book = Workbook.imported(folder, office.year, office.book.language)
    office.report()
    return office.settle()


def _end_year(office):
    """Keep this year's results, and return the folder of the next."""
    office.previous = cr.score(cr.load(office.book.folder), stage=FINAL)
    office.year.begin_next()
    office.complete()
    return office.book.folder.with_name(str(office.year.edition))
