"""What an office does to its year. Each step changes the model, types the same, and names the codes that excuse it."""

from dataclasses import replace

import openpyxl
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
from tests.properties.edits.office import (
    COPIED_ROW,
    NUMBER_MOVED,
    OTHER_HEADING,
    OTHER_QUESTION,
    OUTDATED_BALLOT,
    STILL_LISTED,
    expect,
)
from tests.properties.edits.reports import type_figure
from tests.properties.edits.workbook import (
    AWARDS,
    CRITERIA,
    FIRST_ROW,
    MEASURES,
    UNITS,
    Workbook,
    WronglyRefusedError,
    command,
    question_of,
    rule_of,
    sentence_of,
    words_of,
)

import covenant_rules as cr

OLD_FORM = "E907"
REWORDED_FORM = "W621"
SHARED = "theo quy tắc chung."
EXEMPTION = " Đơn vị không áp dụng được đủ điểm."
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
    criterion = random.choice(office.year.without_heading())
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
def make_exceptions(office, random):
    """One or two rows get a rule of their own, typed without the question."""
    for criterion in random.sample(office.year.of_kind(ASSIGNED), random.choice([1, 2])):
        if criterion in office.book.corrected:
            office.book.rewrite()  # or the question in its yellow cell would be typed over
        criterion.in_proportion = not criterion.in_proportion
        office.book.type_rule(criterion, rule_of(criterion) + random.choice(["", EXEMPTION]))
    return office.settle()


@step
def follow_shared_rule(office, random):
    """An exception ends, or a row that follows the rule gets a further sentence."""
    member = _member_of_shared_rule(office)
    targets = office.year.of_kind(ASSIGNED)
    if member is not None:
        exceptions = [one for one in targets if one.in_proportion != member.in_proportion]
        criterion = random.choice(exceptions or targets)
        criterion.in_proportion = member.in_proportion
        office.book.type_rule(criterion, SHARED + random.choice(["", EXEMPTION]))
        office.settle()
        office.book.rewrite()
    return office.settle()


def _member_of_shared_rule(office):
    """Rewrite the workbook, and return a row that it shows as following the shared rule."""
    office.book.rewrite()
    shown = ("Theo quy tắc chung", "By the shared rule")
    targets = office.year.of_kind(ASSIGNED)
    return next((one for one in targets if office.book.review_cell(one, "review.correction") in shown), None)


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
    criterion = random.choice(office.year.without_heading(ASSIGNED))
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
    first, second = random.sample(office.year.without_heading(*kinds), 2)
    first.number, second.number = second.number, first.number
    office.book.type_numbers_and_points()
    return office.settle(*RENUMBERED)


@step
def exchange_numbers_and_targets(office, random):
    """The clerk moves the targets too, and leaves the headers as they are."""
    book = office.book
    candidates = office.year.without_heading(ASSIGNED)
    if len(candidates) < 2:
        return office.settle()
    first, second = random.sample(candidates, 2)
    first.number, second.number = second.number, first.number
    book.type_numbers_and_points()
    for row in book[UNITS].cells.iter_rows(min_row=FIRST_ROW):
        left, right = (row[book.headers[one].column - 1] for one in (first, second))
        left.value, right.value = right.value, left.value
    return office.settle(*RENUMBERED)


@step
def move_heading(office, _random):
    """The two parts change places and numbers, with all their rows."""
    book = office.book
    first, second = map(book.row_of_heading, office.year.headings)
    rows = book[CRITERIA].cut(second, book[CRITERIA].cells.max_row + 1 - second)
    book[CRITERIA].paste(first, [row for row in rows if any(row)])
    office.year.headings.reverse()
    office.year.number_in_order()
    book.type_numbers_and_points()
    return office.settle(*RENUMBERED)


@step
def exchange_headings(office, _random):
    """Only the two titles are exchanged, so the rules stay, and the targets and figures must move."""
    year = office.year
    first, second = year.headings
    _type_headings(office, {first: second.title, second: first.title})
    for one, other in zip(year.under(first), year.under(second), strict=True):
        one.targets, other.targets = other.targets, one.targets
        one.figures, other.figures = other.figures, one.figures
        one.last_year, other.last_year = other.last_year, one.last_year
        one.last_titles, other.last_titles = other.last_titles, one.last_titles
    return office.settle(OTHER_HEADING, OLD_FORM)


@step
def reword_heading(office, random):
    heading = random.choice(office.year.headings)
    _type_headings(office, {heading: office.year.new_name("Vùng chuyên canh")})
    return office.settle(OTHER_HEADING, REWORDED_FORM)


@step
def replace_heading(office, random):
    heading = random.choice(office.year.headings)
    _type_headings(office, {heading: office.year.new_name("Nuôi tôm vùng")})
    for criterion in office.year.under(heading):
        criterion.targets = {}
        criterion.figures = {}
        criterion.last_year = {}
    office.complete()
    return office.settle(OTHER_HEADING, REWORDED_FORM)


def _type_headings(office, titles):
    rows = {heading: office.book.row_of_heading(heading) for heading in titles}
    for heading, title in titles.items():
        office.book[CRITERIA].type(rows[heading], {"title.vi": title})
        heading.title = title


@step
def move_criterion(office, random):
    criteria = office.year.criteria
    moved, following = random.sample(office.year.without_heading(), 2)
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
    new = _new_criterion(office.year, random.choice([ASSIGNED, DEDUCTION]))
    office.book.insert_criterion(_make_room(office, new, random), new, sentence_of(new))
    return _take_up(office, new)


@step
def insert_under_shared_rule(office, random):
    member = _member_of_shared_rule(office)
    if member is None:
        return office.settle()
    new = _new_criterion(office.year, ASSIGNED)
    new.in_proportion = member.in_proportion
    rule = f"{question_of(new)}: {SHARED}"
    office.book.insert_criterion(_make_room(office, new, random), new, rule)
    return _take_up(office, new)


@step
def copy_criterion(office, random):
    """The clerk copies a criterion's rows, and changes only its number and title."""
    book = office.book
    model = random.choice(office.year.without_heading(ASSIGNED, DEDUCTION, JUDGED))
    if model in book.corrected:
        book.rewrite()  # so that its rows show its rule
    new = replace(_new_criterion(office.year, model.kind), points=model.points, each=model.each)
    row = book.row_of(model)
    rows = book.cut_criterion(model)
    book[CRITERIA].paste(row, rows)
    row = _make_room(office, new, random)
    book[CRITERIA].paste(row, rows)
    book[CRITERIA].type(row, {"title.vi": new.title})
    book.type_numbers_and_points()
    return _take_up(office, new, COPIED_ROW)


def _new_criterion(year, kind):
    new = Criterion(kind, year.new_name("Việc mới"))
    if kind == ASSIGNED:
        new.question = year.new_name("Tỷ lệ của đề án")
        new.counted_in = PERCENT
    return new


def _make_room(office, new, random):
    """Put a criterion into the model, and return its row."""
    year = office.year
    following = random.choice(year.without_heading())
    year.criteria.insert(year.criteria.index(following), new)
    year.number_in_order()
    office.complete()
    return office.book.row_of(following)


def _take_up(office, new, *excuses):
    book = office.book
    _, outcome = office.follow_messages(*RENUMBERED, *excuses)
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
        for criterion in year.without_heading()
        if len(year.without_heading(criterion.kind)) > 1 and criterion.counted_in not in (MILLIONS, BILLIONS)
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
    """A unit was forgotten, in the ballot too."""
    _register(office, {})
    office.book.type_award()
    office.report()
    return office.settle()


@step
def join_bloc(office, _random):
    """A unit joins in July, and nobody thinks of the ballot. Half of the bloc votes for the flag."""
    year = office.year
    _register(office, {"active.from": f"{year.edition}-07-01"})
    year.votes = len(year.units) // 2
    office.book.type_votes()
    office.report()
    return office.settle(OUTDATED_BALLOT)


@step
def merge_units(office, random):
    """The old rows stay until a message asks for their deletion. The new unit reports for the whole year."""
    year = office.year
    if len(year.units) < 2:
        return office.settle()
    year.merged = random.sample(year.units, 2)
    year.units = [unit for unit in year.units if unit not in year.merged]
    _register(office, {"merged_from": ", ".join(unit.id for unit in year.merged)})
    for criterion in year.criteria:
        figures = [criterion.last_year.get(unit) for unit in year.merged]
        if criterion.adds_up and None not in figures:
            criterion.last_year[year.units[-1]] = sum(figures)
    year.votes = len(year.units) // 2 + 1
    office.book.type_votes()
    office.withdraw_reports()
    _, outcome = office.follow_messages(STILL_LISTED, OUTDATED_BALLOT)
    office.report()
    office.settle()
    return outcome


def _register(office, cells):
    year = office.year
    unit = Unit(year.new_name("Xã Tân Lập"), f"xa-tan-lap-{year.serial}")
    year.units.append(unit)
    office.complete()
    office.book[UNITS].append({"title.vi": unit.title, "id": unit.id, **cells})
    office.book.type_targets(*year.of_kind(ASSIGNED))
    office.book.type_slot_targets()


@step
def remove_unit(office, random):
    if len(office.year.units) > 1:
        unit = random.choice(office.year.units)
        office.year.units.remove(unit)
        office.book[UNITS].cut(office.book[UNITS].row("id", unit.id), 1)
        office.book.type_award()
    return office.settle(OLD_FORM, *UNKNOWN_UNIT)


@step
def edit_awards(office, random):
    """The conditions change, and the flag is removed and added again, so that it comes last."""
    year = office.year
    year.award_of = random.choice(year.without_heading())
    year.award_from = random.randint(5, 20)
    year.flag_excludes_commendation = not year.flag_excludes_commendation
    year.votes = len(year.units)
    office.book.type_award()
    awards = office.book[AWARDS]
    awards.paste(FIRST_ROW + 1, awards.cut(FIRST_ROW, 1))
    return office.settle()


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
def send_form_of_before_an_edit(office, random):
    """A unit downloads its form, the covenant is edited, and then the form comes back with a new figure."""
    if office.way != "forms":
        return office.settle()
    office.report()
    criterion = random.choice(office.year.criteria)
    unit = random.choice(office.year.units)
    path = office.book.folder / "reports" / f"{FINAL}.xlsx"
    form = openpyxl.load_workbook(path)
    figures = criterion.figures
    corrected = {(FINAL, unit): office.year.new_amount(criterion)}
    type_figure(form, replace(criterion, figures=corrected), FINAL, unit)
    edits = [change_points, change_deduction, exchange_numbers, delete_criterion]
    random.choice([*edits, move_heading, exchange_headings, reword_heading])(office, random)
    figures |= corrected
    form.save(path)
    return office.settle(OLD_FORM)


@step
def change_nothing(office, random):
    """Typing again what is there brings no message, and the year keeps its digest."""
    book = office.book
    book.rewrite()
    before = _digest_and_messages(book)
    book.type_numbers_and_points()
    book.type_targets(*office.year.of_kind(ASSIGNED))
    book.type_tie_breaker()
    book.type_slot_rules()
    criterion = random.choice(office.year.of_kind(ASSIGNED, DEDUCTION, JUDGED))
    book.type_rule(criterion, book.review_cell(criterion, "review.reading"))
    for finish in (book.save, book.rewrite):
        finish()
        if changes := _digest_and_messages(book) - before:
            raise WronglyRefusedError(changes)
    return office.settle()


def _digest_and_messages(book):
    bloc = cr.load(book.folder)
    return {bloc.covenant.digest, *(warning.message("en") for warning in bloc.warnings)}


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
    totals = {unit.id: sum(year.points(criterion, FINAL, unit) for criterion in year.criteria) for unit in year.units}
    office.record = (cr.record(office.confirmed(), stage=FINAL), totals)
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
    office.book.type_votes()
    office.report()
    return office.settle()


@step
def import_next_years_table(office, _random):
    """The last row has become the first, so every criterion has the number of its neighbour."""
    folder = _end_year(office)
    last = office.year.without_heading()[-1]
    office.year.criteria.remove(last)
    office.year.criteria.insert(0, last)
    office.year.headings.reverse()
    office.year.number_in_order()
    office.book = Workbook.imported(folder, office.year, office.book.language)
    office.report()
    return office.settle()


def _end_year(office):
    """Keep this year's results, and return the folder of the next."""
    office.previous = cr.score(office.confirmed(), stage=FINAL)
    office.year.begin_next()
    office.complete()
    return office.book.folder.with_name(str(office.year.edition))
