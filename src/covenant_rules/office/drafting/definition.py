"""An outline becomes the contents, criteria and measures of a covenant."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Sequence
from enum import StrEnum
from fractions import Fraction
from textwrap import shorten

from attrs import define, field, frozen

from covenant_rules.compiled.covenant import MAX_HEADINGS
from covenant_rules.compiler.covenant.builder import MAX_LINES
from covenant_rules.model.terms import NO_MAXIMUM
from covenant_rules.office.drafting.arithmetic import is_group, nodes_under
from covenant_rules.office.drafting.criteria import CriterionReader, RuleState
from covenant_rules.office.drafting.guesses import points_in_words
from covenant_rules.office.drafting.items import Item, Question, ask
from covenant_rules.office.drafting.reviews import Drafted, add_reviews
from covenant_rules.office.drafting.rule_text import MAX_WORDING, printed_words, wording_of
from covenant_rules.office.drafting.words import Effect, number, says
from covenant_rules.office.drafting.writing import Noted
from covenant_rules.office.rule_text.composer import only_states_standard_points
from covenant_rules.office.rule_text.parser import parse_rule_text
from covenant_rules.office.rule_text.reading import reading_of
from covenant_rules.office.rule_text.statements import (
    Cap,
    Clause,
    Exemption,
    Origin,
    Requirement,
    Unread,
)
from covenant_rules.office.rule_text.writer import NOTHING_ASKED, Body, Writer, WrittenLine
from covenant_rules.text.language import Text, number_text, say

MAX_NAME = 50  # letters of an id, its end
MAX_QUOTE = 80  # of a row whose whole words stand with its measure
FURTHER = "quy-dinh-khac"  # the id of the content for words outside the outline


class Role(StrEnum):
    """What became of a row."""

    HEADING = "heading"
    ENTERED = "entered"  # a criterion whose points a person enters
    CRITERION = "criterion"  # one that is scored by rules
    DETAIL = "detail"  # a level or rule of the criterion above it
    TOTAL = "total"
    NOTE = "note"  # no points
    UNUSED = "unused"


@frozen
class Passage:
    """Words of the file that are not applied, why, and the points that a person enters for them."""

    text: str
    reason: Text
    effects: tuple[Effect, ...] = ()


@define
class DefinitionBuilder:
    """Gathers what the criteria of one covenant share.

    Attributes:
        loads: says whether a criterion loads with its measures; one that does not is left to a person.
        ceilings: the sections that were held to their points, although their rows give more.
        marks: by row, the ids of the criteria that its questions mark.
        last_criterion: the body of the latest criterion, which stores the remarks after it.
        waiting_words: the rules of headings, which the next criterion stores.
    """

    root: Item
    title: str
    reads_rules: bool
    questions: list[Question]
    loads: Callable[[Body, Body], bool] | None = None
    rules: dict[str, RuleState] = field(factory=dict)
    ceilings: list[Item] = field(factory=list)
    marks: dict[str, list[str]] = field(factory=dict)
    last_criterion: dict[str, object] | None = None
    drafted: list[Drafted] = field(factory=list)
    waiting_words: list[str] = field(factory=list)
    measures: dict[str, Body] = field(factory=dict)
    limits: dict[str, Fraction] = field(factory=dict)
    roles: dict[str, Role] = field(factory=dict)
    line_count: int = 0
    once: list[str] = field(factory=list)
    notes: list[str] = field(factory=list)  # they wait for the next entry to stand beside
    names: dict[Item, str] = field(factory=dict)
    taken: set[str] = field(factory=set)
    repeated: set[Item | None] = field(factory=set)  # what is under these is numbered with them

    def contents(self) -> list[Noted]:
        """Return a content for each printed section; a table without sections is one content."""
        nodes = [node for node in nodes_under(self.root) if node.label.id]
        counts = Counter(node.label.id for node in nodes)
        self.repeated = {node.under for node in nodes if counts[node.label.id] > 1}
        self.notes += map(_open_note, self.questions)
        sections = self.root.items
        contents = []
        if not any(is_group(section) for section in sections if section.worth):
            plain = [section for section in sections if not is_group(section)]
            contents += self._plain_content(plain, self.title)
            sections = [section for section in sections if is_group(section)]
        for section in sections:
            if is_group(section):
                contents += self._group(section)
            else:
                contents += self._plain_content([section], section.title)
        if contents:
            contents[-1] = Noted(contents[-1].body, [*contents[-1].notes, *self._take_notes()])
        return contents

    @property
    def asks_anything(self) -> bool:
        """Whether some criterion scores a figure."""
        return bool(self.measures) or bool(self.root.parts_sum)

    def further_content(self, passages: Sequence[Passage]) -> list[Noted]:
        """Return a content with an open criterion for each passage that no row of the outline holds."""
        if not passages:
            return []
        content = self._free(FURTHER)
        criteria = []
        for position, passage in enumerate(passages, 1):
            title = shorten(passage.text, MAX_QUOTE, placeholder="…")
            item = Item(f"{content}-{position}", title)
            writer = Writer(self._free(item.row), item.title, Fraction(), self.measures)
            lines: list[Body] = [
                writer.entered(
                    effect, NO_MAXIMUM, writer.id, _entered_title(passage, effect, title)
                )
                for effect in passage.effects
            ]
            writer.lines = [WrittenLine(line) for line in lines or [NOTHING_ASKED]]
            body = _body(item, writer)
            if title != passage.text:
                body["wording"] = passage.text[:MAX_WORDING]
            self.measures |= writer.measures
            self.line_count += len(writer.lines)
            self.drafted.append(Drafted(item, body))
            self.questions.append(Question(item, passage.reason))
            note = f"{say('drafting.open', 'vi')}: {passage.reason.vi}."
            criteria.append(Noted(body, [note]))
        title = say("drafting.further", "vi")
        return [Noted({"id": content, "title": title, "points": Fraction(), "criteria": criteria})]

    def mark_criteria(self, column_doubts: Sequence[tuple[str, Text]]) -> None:
        """Give each criterion its review, with the doubts about columns that are not read, by row."""
        items = {item.row: item for item in reversed(list(self.root.walk()))}
        questions = [
            Question(items[row], reason, items[row] if is_group(items[row]) else None)
            for row, reason in column_doubts
            if row in items
        ]
        self.marks = add_reviews(self.drafted, [*self.questions, *questions])

    def _plain_content(self, items: Sequence[Item], title: str) -> list[Noted]:
        criteria = self._criteria(items, self.limits)
        if not criteria:
            return []
        name = self._free(f"muc-{items[0].label.id or len(self.taken)}")
        points = sum((item.worth for item in items), Fraction())
        limits = (
            {"bonus": items[0].limit}
            if len(items) == 1 and items[0].sign == "bonus" and items[0].limit
            else {}
        )
        body = {"id": name, "title": title, "points": points, "limits": limits}
        return [Noted({**body, "criteria": criteria})]

    def _group(self, item: Item) -> list[Noted]:
        """Return a content or heading, unless its rows only remark something."""
        depth = len(item.ancestry())
        name = self._name(item)
        limits = self._printed_limits(item)
        if item.worth != item.parts_sum:
            self._ask(ask(item, "sum", item.worth, item.parts_sum))
        if item.unread and not item.unread.startswith("="):  # a sum that Excel did not save
            self._ask(ask(item, "unread", item.unread, governs=item))
        self._account_for_heading(item)
        notes = self._take_notes()
        criteria = self._criteria(item.items, limits)
        if depth > 1 and limits:
            self._ask(ask(item, "heading_limit", governs=item))
            limits = {}
        if not criteria:
            self.notes += notes
            return []
        self.roles.setdefault(item.row, Role.HEADING)
        if depth > MAX_HEADINGS + 1:
            self.notes += notes
            return criteria
        # Unless the total contradicts them, the points of a section are the most that its rows can give.
        if depth == 1 and self.root.worth == self.root.parts_sum and leaves_sum(item) > item.worth:
            limits["ceiling"] = item.worth
            self.ceilings.append(item)
        body = {"id": name, "title": item.title, "points": item.worth, "limits": limits}
        return [Noted({**body, "criteria": criteria}, [*notes, *self._take_notes()])]

    def _printed_limits(self, item: Item) -> dict[str, Fraction]:
        """Return what a heading prints as the most that the rows under it give or take."""
        limits: dict[str, Fraction] = {}
        if item.sign and item.limit:
            limits[item.sign] = item.limit
        for effect, cell in item.cells:
            points = number(cell)
            inside = [row for child in item.items for row in child.walk()]
            if points and any(effect in (row.sign, *dict(row.cells)) for row in inside):
                limits[effect] = points
            else:
                self._ask(ask(item, "more", governs=item))
        return limits

    def _account_for_heading(self, item: Item) -> None:
        """List each rule that a heading states: lines belong to criteria."""
        points = item.worth or item.limit or Fraction()
        unapplied = [
            one
            for one in parse_rule_text(item.text, points, Origin(item.row, is_title=True))
            if isinstance(one, Unread | Exemption | Requirement)
            or (isinstance(one, Cap) and one.points != points)
            or (isinstance(one, Clause) and not only_states_standard_points(one, points))
        ]
        for words in [statement.text for statement in unapplied] or points_in_words(item):
            self._ask(ask(item, "requirement", words, governs=item))
        if not unapplied and says("not_for_all", item.text):
            self._ask(ask(item, "exempt", governs=item))
        has_words_in_cell = item.unread and not item.unread.startswith("=")
        if (unapplied and item.text != item.title) or has_words_in_cell:
            self.waiting_words.append(printed_words(item))

    def _criteria(self, items: Sequence[Item], limits: dict[str, Fraction]) -> list[Noted]:
        criteria = []
        caps: list[tuple[Item, Cap]] = []
        for item in items:
            if self.line_count > MAX_LINES:  # the table will be refused
                break
            if is_group(item):
                criteria += self._group(item)
                continue
            reader = CriterionReader(item, self._name(item), self.measures, self.reads_rules)
            writer, state = reader.read()
            if writer.lines and self.loads and not self.loads(_body(item, writer), writer.measures):
                writer, state = reader.entered(), RuleState.LEFT
                writer.note(Origin(item.row), "by_person")
            self._ask_notes(item, writer)
            caps += [(item, cap) for cap in reader.outer_caps]
            if writer.lines:
                body = self._criterion(reader, writer, state)
                criteria.append(Noted(body, self._take_notes()))
            elif writer.notes or reader.outer_caps:
                self._store_remark(item)
            elif item.is_how and item.under:
                self._account_for_method(item, item.under)
        for item, cap in caps:
            if cap.sign and _has_lines(criteria, cap.sign):
                limits[cap.sign] = cap.points
            elif cap.points != (item.under.points if item.under else None):
                self._ask(ask(item, "requirement", cap.text, governs=item.under))
        return criteria

    def _account_for_method(self, method: Item, heading: Item) -> None:
        """Keep the words beside a heading that gave no line, and list the rule that they state."""
        self._store_remark(method)
        # They have no points of their own, so a share shows only against those of the heading.
        points = heading.worth or heading.limit or Fraction()
        for statement in parse_rule_text(method.text, points):
            if isinstance(statement, Clause | Unread):
                self._ask(ask(method, "requirement", statement.text, governs=heading))

    def _ask_notes(self, item: Item, writer: Writer) -> None:
        rows = {row.row: row for row in reversed(list(item.walk()))}
        governs = item.under if item.is_how else None  # it stands in the row of its heading
        for row, reason in dict.fromkeys((note.origin.row, note.reason) for note in writer.notes):
            self._ask(Question(rows.get(row, item), reason, governs))

    def _store_remark(self, item: Item) -> None:
        """Keep the words of a row that has no lines with the criterion next to it."""
        words = "\n".join(map(printed_words, item.walk()))
        if self.last_criterion is None or item.is_how:
            self.waiting_words.append(words)
        else:
            wording = f"{self.last_criterion['wording'] or ''}\n{words}".strip()
            self.last_criterion["wording"] = wording[:MAX_WORDING]

    def _criterion(self, reader: CriterionReader, writer: Writer, state: RuleState) -> Body:
        item = reader.item
        has_rule = _has_rule(writer, is_left=reader.is_left)
        if not writer.measures and not item.worth:
            self.roles[item.row] = Role.UNUSED if item.has_figure else Role.NOTE
        elif not item.is_how:
            self.roles[item.row] = Role.CRITERION if has_rule else Role.ENTERED
            self.rules[item.row] = state
        for row in item.walk():
            if not row.is_how or row.row != item.row:
                self.roles.setdefault(row.row, Role.DETAIL)
        self.measures |= writer.measures
        self.line_count += sum(len(line.members) for line in writer.lines)
        body = _body(item, writer)
        wording = "\n".join([*self.waiting_words, wording_of(item)]).strip()
        self.waiting_words.clear()
        body["wording"] = wording[:MAX_WORDING] or None
        body["lines"] = [self._line(line) for line in writer.lines]
        self.last_criterion = body
        guess = reader.proposed
        proposed = None if guess is None else reading_of(_body(item, guess), guess.measures)
        self.drafted.append(Drafted(item, body, reader.proposed_target or proposed))
        return body

    def _line(self, line: WrittenLine) -> Noted:
        """Return a line with the rows that it was read from."""
        if not line.clauses:
            return Noted(line.body)
        rows = ", ".join(dict.fromkeys(clause.origin.row for clause in line.clauses))
        is_once = line.body.get("penalty") == "core.if_any"
        if is_once:
            self.once.append(rows)
        origin = say("drafting.row_once" if is_once else "drafting.row", "vi", rows).capitalize()
        quote = shorten(line.clauses[0].text, MAX_QUOTE, placeholder="…")
        return Noted(line.body, [origin if len(line.clauses) > 1 else f"{origin}: {quote}"])

    def _ask(self, question: Question) -> None:
        self.questions.append(question)
        self.notes.append(_open_note(question))

    def _take_notes(self) -> list[str]:
        notes = self.notes
        self.notes = []
        return notes

    def _name(self, item: Item) -> str:
        """Return the id of a content or criterion: as the table numbers it, where it does so once."""
        parent = item.under
        if parent is None:
            return ""
        if item not in self.names:
            name = item.label.id or f"{self._name(parent) or 'muc'}-{parent.items.index(item) + 1}"
            if item.label.id and parent in self.repeated:
                name = f"{self._name(parent)}.{name}".strip(".")
            self.names[item] = self._free(name)
        return self.names[item]

    def _free(self, name: str) -> str:
        """Return *name*, or one like it where it is taken."""
        name = name[-MAX_NAME:].lstrip(".-")
        while name in self.taken:
            name = f"{name}-{len(self.taken)}"
        self.taken.add(name)
        return name


def _body(item: Item, writer: Writer) -> dict[str, object]:
    body = {"id": writer.id, "title": item.title, "points": item.worth, "wording": None}
    return {**body, **writer.keys(), "lines": [line.body for line in writer.lines]}


def _entered_title(passage: Passage, effect: Effect, title: str) -> str:
    if len(passage.effects) == 1:
        return title
    return say(f"drafting.entered_{effect}", "vi", title)


def _has_rule(writer: Writer, *, is_left: bool) -> bool:
    if is_left:  # the bonuses and penalties of its cells may still be rules
        return any(
            clause.sign and not clause.is_entered
            for line in writer.lines
            for clause in line.clauses
        )
    members = (member for line in writer.lines for member in line.members)
    return not all("core.graded" in member.values() for member in members)


def _has_lines(criteria: Sequence[Noted], effect: str) -> bool:
    """Say whether some criterion among these, or under them, has a line of *effect*."""
    for criterion in criteria:
        body: Body = criterion.body
        if any(
            effect in member
            for line in body.get("lines", ())
            for member in WrittenLine(line.body).members
        ):
            return True
        if _has_lines(body.get("criteria", ()), effect):
            return True
    return False


def leaves_sum(item: Item) -> Fraction:
    """Return the standard points of all criteria under *item*."""
    return sum((node.worth for node in nodes_under(item) if not is_group(node)), Fraction())


def _quote(item: Item) -> str:
    words = " ".join([item.label.number, *item.text.split()]).strip()
    points = item.limit if item.points is None else item.points
    figures = [cell for _, cell in item.cells]
    if points is not None:
        figures.insert(0, number_text(points, "vi"))
    return " ".join([f"{say('drafting.row', 'vi', item.row).capitalize()}: «{words}»", *figures])


def _open_note(question: Question) -> str:
    return f"{say('drafting.open', 'vi')}: {question.reason.vi}. {_quote(question.item)}"
