"""The results of several blocs together, for a summary: each target with its sum, or with how many units met it.

A *target* is here a criterion that has something to meet. Units of any bloc share it if its title and question agree.
It is a list of *entries*, each with the outcomes of one unit. A unit's *key* is the same in every bloc where it sits.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence

from attrs import evolve, frozen

from covenant_rules._common.language import Language, say
from covenant_rules._common.names import name_key
from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.compiled.printed_numbers import format_figure
from covenant_rules._engine.compiled.titles import (
    bare_title,
    upper_first,
    without_number_and_points,
)
from covenant_rules._engine.compiled.unscored import is_for_information
from covenant_rules._engine.formula.quantity import Measure, Unit
from covenant_rules._engine.formula.units_of_measure import split_unit
from covenant_rules._engine.scoring.scorecard import Scorecard, Status
from covenant_rules._explain.account.outcomes import GoalVerdict, Outcome
from covenant_rules._explain.account.phrases import lower_first
from covenant_rules._office.narrative.bloc_sums import Sum, Topic, UnitFigures, add_up
from covenant_rules._office.narrative.half_year import is_half_year_of_bloc
from covenant_rules._office.narrative.last_year import is_of_plan
from covenant_rules._office.narrative.namesakes import Origin, label_of
from covenant_rules._office.narrative.overview import Overview, goals_of, verdict_of
from covenant_rules._office.narrative.ranges import UnitOutcomes, range_of_results
from covenant_rules._office.narrative.report_phrases import title_before
from covenant_rules._office.narrative.shared_figures import (
    Question,
    Questions,
    key_without_own_unit,
    measures_behind,
    shared_questions,
)

# A bloc, and for each of its units a key that is the same in every bloc in which the unit sits.
KeyedBloc = tuple[Overview, Mapping[str, str]]
Position = tuple[int, int]  # of a bloc among those of the paper, and of a criterion in its covenant


@frozen(eq=False)
class JointResult:
    """A result of *units*: as a *sentence*, and as the *title* and the *cell* of a table's row.

    It *is_blank* if it is of a review of progress, and no unit has a figure for it.
    A figure for information has the *headings* above its criterion, by which the text groups it.
    A result that shares its title with another has a label there, which tells its *origin*.
    *blocs* are the positions of the blocs that it is of; *bloc_names* lists them, unless they are all of the paper.
    """

    units: Sequence[str]
    sentence: str
    title: str
    cell: str
    has_target: bool
    is_for_information: bool
    position: Position
    origin: Origin
    blocs: tuple[int, ...]
    total: Sum | None = None
    is_blank: bool = False
    headings: str = ""
    bloc_names: str = ""

    @property
    def label(self) -> str:
        """What stands before its sentence, such as "Cluster 1 – Blood donors"."""
        return " – ".join(filter(None, (self.bloc_names, self.headings)))

    @property
    def full_title(self) -> str:
        """The title after its headings, for a table."""
        return f"{self.headings}: {self.title}" if self.headings else self.title


@frozen(eq=False)
class _Entry:
    """The *outcomes* that decide a criterion for the unit *key*, which has these *questions*."""

    key: str
    overview: Overview
    card: Scorecard
    criterion: Criterion
    outcomes: Sequence[Outcome]
    position: Position
    questions: Mapping[frozenset[str], Question]

    @property
    def bloc(self) -> int:
        return self.position[0]

    @property
    def question(self) -> Question:
        return self.questions[frozenset(measure.id for measure in self.measures)]

    @property
    def title(self) -> str:
        title = self.card.filled.nodes[self.criterion.id].title
        return bare_title(title.in_(self.overview.language))

    @property
    def headings(self) -> str:
        if not is_for_information(self.criterion):
            return ""
        language = self.overview.language
        # The top heading of an imported table is a content, which the criterion's own headings leave out.
        above = [heading.title for heading in self.criterion.headings] or self.question.above
        titles = (title.in_(language) for title in above)
        return " – ".join(map(without_number_and_points, titles))

    @property
    def measures(self) -> list[Measure]:
        return measures_behind(self.overview.standings, self.card.unit, self.outcomes)

    @property
    def figures(self) -> str:
        """The titles of its measures, as a sorted list inside a sentence."""
        language = self.overview.language
        titles = {lower_first(measure.title.in_(language)) for measure in self.measures}
        return ", ".join(sorted(titles))

    @property
    def has_goal(self) -> bool:
        return self.outcomes[0].has_goal

    @property
    def is_blank(self) -> bool:
        return self.overview.is_review and not self.overview.has_figures(self.card, self.criterion)

    @property
    def topics(self) -> list[Topic]:
        """What its figures are added to, such as revenue beside its plan."""
        if self.card.filled.periods:
            return []  # each period has sums of its own, and none is of the whole year
        figures = UnitFigures(self.overview.last_year, self.card.unit, period=None)
        return [
            _shared_topic(addend.topic, self.questions)
            for outcome in self.outcomes
            for addend in figures.of_outcome(outcome, earlier={})
        ]

    @property
    def verdict(self) -> GoalVerdict | None:
        """Whether the unit met the target, or None while that is open. Without a goal, the standard points meet it."""
        if self.has_goal:
            return verdict_of(self.outcomes)
        if self.overview.reaches(self.card, self.criterion):
            return GoalVerdict.JUST_MET
        return GoalVerdict.MISSED if self.overview.misses(self.card, self.criterion) else None


def joint_results(blocs: Sequence[KeyedBloc]) -> list[JointResult]:
    """Return the results of several blocs for the same months, each told once.

    Those of the most blocs come first, and those of the same blocs follow the order of their covenants.
    Where the units' figures can be added, a target is told with its sum: "Revenue in 3 units came to …".
    Any other target is told by how many units met it.
    """
    overviews = [overview for overview, _ in blocs]
    # Any of them will do for the words, since all have one language and the same months.
    overview = overviews[0]
    questions = shared_questions(overviews)
    sums, origins = _sums_over_blocs(blocs, questions)

    # Word the targets that have no sum.
    targets = _targets(blocs, questions)
    entries_by_sum, without_sum = _assign_to_sums(targets, sums)
    title_counts = Counter(target[0].title for target in targets)
    results = [
        _counted(target, is_ambiguous=title_counts[target[0].title] > 1) for target in without_sum
    ]

    # Word the sums. A target that only one unit has was worded above with all its figures.
    lone_entries = [target[0] for target in without_sum if len(target) == 1]
    worded_above = {topic for entry in lone_entries for topic in entry.topics}
    positions = _positions(blocs, targets)
    for topic, total in sums.items():
        entries = list(entries_by_sum[topic].values())
        # Such a figure is told again only with something new: a target, further units or an earlier year.
        says_more = entries or len(total.addends) > 1 or any(total.with_earlier_sums())
        if topic in worded_above and not says_more:
            continue
        position = _position_of_sum(total, positions)
        results.append(_summed(overview, total, entries, position, origins[topic]))
    results.sort(key=lambda result: (-len(result.blocs), result.blocs, result.position))
    return list(_with_labels(results, overview.language))


def _with_labels(results: Sequence[JointResult], language: Language) -> Iterator[JointResult]:
    """Yield *results*, where those with one title say to which headings they belong."""
    by_title = defaultdict[object, list[JointResult]](list)
    for result in results:
        by_title[_printed_name(result)].append(result)
    for result in results:
        namesakes = by_title[_printed_name(result)]
        if len(result.units) == 1:  # it stands beside its unit's name
            namesakes = [other for other in namesakes if other.units == result.units]
        origins = [other.origin for other in namesakes]
        label = label_of(result.title, result.origin, origins, language)
        yield evolve(result, headings=label or result.headings)


def _printed_name(result: JointResult) -> tuple[str, str]:
    """Return the words by which a reader knows a result: its title, and for a rate that of its whole."""
    title, _unit = split_unit(result.title)
    whole = result.total.topic.whole if result.total else None
    return name_key(title), whole.folded_title if whole else ""


def _question_of(topic: Topic, questions: Mapping[frozenset[str], Question]) -> Question:
    figures = [topic.figure] if topic.whole is None else [topic.figure, topic.whole]
    return questions[frozenset(figure.measure for figure in figures)]


def _shared_topic(topic: Topic, questions: Mapping[frozenset[str], Question]) -> Topic:
    """Return a unit's *topic* so that it equals that of every unit that answers the same question."""
    question = _question_of(topic, questions)
    whole = None if topic.whole is None else evolve(topic.whole, identity=question)
    return evolve(topic, figure=evolve(topic.figure, identity=question), whole=whole)


def _sums_over_blocs(
    blocs: Sequence[KeyedBloc], questions: Questions
) -> tuple[dict[Topic, Sum], dict[Topic, Origin]]:
    """Return the sums and their origins. Units go by their keys, so that one that sits in two blocs counts once."""
    addends = []
    origins: dict[Topic, Origin] = {}
    for number, (overview, keys) in enumerate(blocs):
        for addend in overview.addends(overview.standings.covenant.criteria):
            of_unit = questions[number, addend.unit]
            topic = _shared_topic(addend.topic, of_unit)
            addends.append(evolve(addend, topic=topic, unit=keys[addend.unit]))
            origin = origins.get(topic, Origin(_question_of(topic, of_unit), blocs=()))
            if number not in origin.blocs:
                origins[topic] = evolve(origin, blocs=(*origin.blocs, number))
    return {total.topic: total for total in add_up(addends)}, origins


def _position_of_sum(total: Sum, positions: Mapping[tuple[str, str | None], Position]) -> Position:
    """Return where a sum is told: with the first target that uses its figure, or else at the end of that bloc."""
    measure = total.topic.figure.measure
    first_unit = total.addends[0].unit
    end_of_bloc = positions[first_unit, None]
    return positions.get((first_unit, measure), end_of_bloc)


def _assign_to_sums(
    targets: Sequence[Sequence[_Entry]], sums: Mapping[Topic, Sum]
) -> tuple[defaultdict[Topic, dict[str, _Entry]], list[Sequence[_Entry]]]:
    """Return for each sum the entries that are reported with it, by unit; and the targets that have no sum.

    A target is reported with the sum of its only figure, unless that sum has another target of the same unit already.
    """
    entries_by_sum = defaultdict[Topic, dict[str, _Entry]](dict)
    without_sum = []
    for entries in targets:
        units = {entry.key: entry for entry in entries}
        topic = _only_topic(entries)
        if topic is not None and topic in sums and entries_by_sum[topic].keys().isdisjoint(units):
            entries_by_sum[topic] |= units
        else:
            without_sum.append(entries)
    return entries_by_sum, without_sum


def _positions(
    blocs: Sequence[KeyedBloc], targets: Sequence[Sequence[_Entry]]
) -> dict[tuple[str, str | None], Position]:
    """Return the position of the first target that uses each measure, by a unit's key and the measure's id.

    It is kept for each unit, since blocs may use one id for different things.
    The id None stands for the measures of no target, which come at the end of the unit's bloc.
    """
    positions: dict[tuple[str, str | None], Position] = {}
    for bloc_number, (overview, key_by_unit) in enumerate(blocs):
        contents = overview.standings.covenant.contents
        after_last_criterion = sum(len(content.criteria) for content in contents)
        for unit_key in key_by_unit.values():
            positions.setdefault((unit_key, None), (bloc_number, after_last_criterion))
    for target in targets:
        position = target[0].position  # a target is told once, where its first unit has it
        for entry in target:
            for measure in entry.measures:
                positions.setdefault((entry.key, measure.id), position)
    return positions


def _targets(blocs: Sequence[KeyedBloc], questions: Questions) -> list[list[_Entry]]:
    """Return the entries of each target. Units share one if its title and its question are the same."""
    targets = defaultdict[object, dict[str, _Entry]](dict)
    for number, (overview, keys) in enumerate(blocs):
        # A unit may have two targets of one title for one figure. Its second joins the second of other units.
        repeats = Counter[object]()
        for entry in _entries(overview, keys, number, questions):
            # Equal names make one question under any headings, but those of a figure for information are printed.
            headings = name_key(entry.headings) if entry.question.has_several_headings else ""
            title = key_without_own_unit(entry.title, entry.measures, overview.language)
            name = (title, entry.question, entry.has_goal, headings)
            repeats[entry.key, name] += 1
            occurrence = repeats[entry.key, name]
            targets[name, occurrence].setdefault(entry.key, entry)
    return [list(entries.values()) for entries in targets.values()]


def _entries(
    overview: Overview, keys: Mapping[str, str], bloc_number: int, questions: Questions
) -> Iterator[_Entry]:
    """Yield an entry for each ranked unit of a bloc in each criterion that has something to meet."""
    contents = overview.standings.covenant.contents
    criteria = [(content, criterion) for content in contents for criterion in content.criteria]
    for number, (content, criterion) in enumerate(criteria):
        position = (bloc_number, number)
        for card in overview.scored_in(content, criterion):
            outcomes = overview.outcomes(card, criterion)
            if card.status is not Status.EXCLUDED and _is_result(criterion, outcomes):
                # If some outcomes have a target, only those say whether the criterion is met.
                deciding = goals_of(outcomes) or outcomes
                of_unit = questions[bloc_number, card.unit]
                yield _Entry(
                    keys[card.unit], overview, card, criterion, deciding, position, of_unit
                )


def _is_result(criterion: Criterion, outcomes: Sequence[Outcome]) -> bool:
    """Say whether there is something to meet or to add up; a mark by judgement, a bonus or a penalty alone is not."""
    if goals_of(outcomes) or criterion.slot is not None or is_for_information(criterion):
        return bool(outcomes)
    has_figures = any(outcome.indicator.quantity.unit is not Unit.POINTS for outcome in outcomes)
    return has_figures and bool(criterion.points)


def _only_topic(entries: Sequence[_Entry]) -> Topic | None:
    """Return the one sum that holds all figures of a target, if there is one."""
    if any(len(entry.outcomes) > 1 for entry in entries):
        return None
    topics = {topic for entry in entries for topic in entry.topics}
    return topics.pop() if len(topics) == 1 else None


def _summed(
    overview: Overview, total: Sum, entries: Sequence[_Entry], position: Position, origin: Origin
) -> JointResult:
    """Return a sum as a result: "Revenue in 3 units came to …. 2/3 units met the target.".

    *entries* are those of the targets that are reported with this sum, if any. The `cell` is the text for a table,
    which has the title in a column of its own.
    """
    words = overview.sum_words(total)
    units = {addend.unit for addend in total.addends} | {entry.key for entry in entries}
    with_goal = [entry for entry in entries if entry.has_goal]
    title = upper_first(words.title)
    if len(units) > 1:  # a real sum, followed by how many units met their targets
        cell = words.without_title
        verdicts = [*_common_rate(with_goal), *_counts(with_goal)] if with_goal else []
        verdicts += _left_blank(entries)
    elif entries:  # the target of a single unit keeps its own title
        cell = words.under_heading(entries[0].title)
        title = title_before(cell, entries[0].title)
        verdicts = list(_own_verdict(entries[0]))
    else:  # a single unit's figure without a target
        cell = words.under_heading(title)
        verdicts = []
    return JointResult(
        units=sorted(units),
        sentence=" ".join([words.summary_sentence(), *verdicts]),
        title=title,
        cell=" ".join([cell, *verdicts]),
        has_target=bool(with_goal),
        is_for_information=any(addend.is_for_information for addend in total.addends),
        position=position,
        origin=origin,
        blocs=tuple(sorted({*origin.blocs, *(entry.bloc for entry in entries)})),
        total=total,
        headings=entries[0].headings if entries else "",
    )


def _common_rate(entries: Sequence[_Entry]) -> Iterator[str]:
    """Yield "The target is 60 %.", if all units have that one for a rate. An amount has its plans beside it already."""
    goals = [entry.outcomes[0] for entry in entries]
    target = goals[0].reference
    is_common = len({(goal.reference, goal.indicator.direction) for goal in goals}) == 1
    indicator = goals[0].indicator
    if target is not None and is_common and indicator.share and not is_of_plan(indicator):
        language = entries[0].overview.language
        key = "overview.common_ceiling" if indicator.less_is_better else "overview.common_target"
        yield say(key, language, format_figure(target, indicator.quantity, language))


def _left_blank(entries: Sequence[_Entry]) -> Iterator[str]:
    if entries and is_for_information(entries[0].criterion):
        yield from entries[0].overview.left_blank(
            [(entry.card, entry.outcomes) for entry in entries]
        )


def _counted(entries: Sequence[_Entry], *, is_ambiguous: bool) -> JointResult:
    """Return a target without a sum as a result: how many units met it, or the figures of its only unit.

    If it *is_ambiguous*, another target has the same title, so its figures are named in brackets.
    """
    first = entries[0]
    language = first.overview.language
    title = upper_first(first.title)
    if len(entries) == 1:
        cell = upper_first(first.overview.result_in_table(first.card, first.criterion)) + "."
        title = title_before(cell, title)
    elif is_for_information(first.criterion):  # such as a reported per cent
        cell = " ".join([*_range_of_results(entries), *_left_blank(entries)])
    else:
        cell = " ".join(_counts(entries)) or _progress(entries)
        if is_ambiguous and first.figures.casefold() != title.casefold():
            title = f"{title} ({first.figures})"
    blocs = tuple(sorted({entry.bloc for entry in entries}))
    return JointResult(
        units=[entry.key for entry in entries],
        sentence=say("overview.counted", language, title, lower_first(cell)),
        title=title,
        cell=cell,
        has_target=first.has_goal,
        is_for_information=is_for_information(first.criterion),
        position=first.position,
        origin=Origin(first.question, blocs),
        blocs=blocs,
        is_blank=all(entry.is_blank for entry in entries),
        headings=first.headings,
    )


def _progress(entries: Sequence[_Entry]) -> str:
    """Return how far the units have come, while it is too early to count those that met the target.

    That is their lowest and highest result, if each has one rate of six months; else just how many they are.
    """
    overview = entries[0].overview
    language = overview.language
    outcomes = [outcome for entry in entries for outcome in entry.outcomes]
    rates = [
        outcome.result
        for outcome in outcomes
        if outcome.result is not None and outcome.indicator.quantity.unit is Unit.PERCENT
    ]
    has_one_rate_each = len(rates) == len(outcomes) == len(entries)
    if not has_one_rate_each or not is_half_year_of_bloc(overview.standings):
        return say("overview.under_way", language, len(entries))
    return " ".join(_range_of_results(entries))


def _range_of_results(entries: Sequence[_Entry]) -> Iterator[str]:
    return range_of_results(
        [UnitOutcomes(entry.overview.phrases(entry.card), entry.outcomes) for entry in entries]
    )


def _counts(entries: Sequence[_Entry]) -> Iterator[str]:
    """Yield how many units met a target, as "2/3 units met the target.", and how many still lack the figures."""
    overview = entries[0].overview
    verdicts = [entry.verdict for entry in entries]
    undecided = verdicts.count(None)
    if entries[0].has_goal:
        yield from overview.how_many_met([entry.outcomes for entry in entries])
    elif undecided < len(entries):
        # There is no number to meet, so a unit has just met the target if it has the standard points.
        at_standard = verdicts.count(GoalVerdict.JUST_MET)
        yield say("overview.at_any_standard", overview.language, at_standard, len(entries))
    if undecided:
        yield say("overview.undecided", overview.language, undecided, len(entries))


def _own_verdict(entry: _Entry) -> Iterator[str]:
    """Yield whether a single body met its target, once the year is over."""
    if entry.has_goal and entry.verdict is not None and not entry.overview.is_interim:
        is_missed = entry.verdict is GoalVerdict.MISSED
        key = "overview.body_missed" if is_missed else "overview.body_met"
        yield say(key, entry.overview.language)
