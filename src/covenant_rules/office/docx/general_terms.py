"""The general terms of the covenant to sign: what decides totals and ranks, beside the rule of each line.

A sentence is printed only where the covenant has something that it applies to.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator
from datetime import date
from fractions import Fraction
from functools import cached_property

from attrs import frozen

from covenant_rules.compiled.bloc import DAYS_LATE, Registration
from covenant_rules.compiled.covenant import (
    Content,
    Covenant,
    Criterion,
    Effect,
    Line,
    TieBreaker,
    underlying_measures,
)
from covenant_rules.compiled.printed_numbers import format_figure, format_number
from covenant_rules.compiled.switches import Role
from covenant_rules.compiled.titles import bare_title, line_title, measure_title, printed_number
from covenant_rules.files.links.history import conditions_of
from covenant_rules.formula.quantity import Quantity, Unit
from covenant_rules.model.caps import MEASURE_TIE_BREAKERS
from covenant_rules.model.conditions import Marked, Measured
from covenant_rules.model.terms import ALWAYS, Combine, NotApplicable, Unknown, rounds_total
from covenant_rules.office.docx.year import Year
from covenant_rules.output.wording.ties import LESS_IS_BETTER, breaker_title
from covenant_rules.text.language import Language, key_for_count, say, words
from covenant_rules.text.stages import stage_name
from covenant_rules.wording.figure_methods import figure_texts
from covenant_rules.wording.methods import span_text

DAY = Quantity(Unit.DATE)
PERCENT = Quantity(Unit.PERCENT)


def general_terms(year: Year) -> list[str]:
    """Return the paragraphs on sums, dates, missing figures, exemptions, registrations and ranks."""
    terms = _GeneralTerms(year, year.standings.covenant)
    subjects = (
        terms.sums(),
        terms.dates(),
        terms.gaps(),
        terms.figures(),
        terms.exemptions(),
        terms.scaling(),
        terms.exempt_parts(),
        terms.targets(),
        terms.members(),
        terms.ranks(),
        terms.definitions(),
    )
    paragraphs = (". ".join(sentences) for sentences in subjects)
    return [paragraph for paragraph in paragraphs if paragraph]


def total_name(covenant: Covenant, language: Language, *, is_rounded: bool) -> str:
    """Return which total is compared; there is only one where the covenant does not round it."""
    if not rounds_total(covenant.rounding):
        return say("terms.total", language)
    return say("terms.total_rounded" if is_rounded else "terms.total_exact", language)


def lacks_target(lines: Iterable[Line], registration: Registration) -> bool:
    """Say whether a unit has yet to register a target that one of *lines* needs."""
    needed = {key for line in lines for role, key in line.roles if role is Role.TARGET}
    return not needed.issubset(registration.targets)


def day_text(day: date, language: Language) -> str:
    """Return a day as figures print it."""
    return format_figure(Fraction(day.toordinal()), DAY, language)


@frozen(eq=False)
class _GeneralTerms:
    """The sentences of each subject."""

    year: Year
    covenant: Covenant

    @cached_property
    def caps(self) -> list[dict[str, Fraction]]:
        """The caps of the covenant, and of each content and criterion."""
        nodes = self.covenant.nodes.values()
        return [dict(self.covenant.limits), *(dict(node.limits) for node in nodes)]

    @cached_property
    def deciding_measures(self) -> set[str]:
        """The reported and built-in measures that a line, a tie-breaker or a condition reads."""
        policy = self.year.standings.bloc.awards
        names = [
            key[-1] for line in self.year.lines for role, key in line.roles if role is Role.BLOC
        ]
        names += [name for line in self.year.lines for name in line.measures]
        names += [breaker.node or "" for breaker in self.covenant.ranking.tie_breakers]
        names += policy.measures if policy else ()
        bare_names = {name.partition("@")[0] for name in names}
        return {
            behind for name in bare_names for behind in underlying_measures(name, self.covenant)
        }

    @cached_property
    def treatments(self) -> set[NotApplicable | None]:
        """The ways in which some part is treated where it does not apply."""
        return {node.not_applicable for node in self.covenant.nodes.values()} - {None}

    @cached_property
    def asked(self) -> list[Measured | Marked]:
        """What the conditions of classes and awards ask about."""
        policy = self.year.standings.bloc.awards
        conditions = conditions_of(policy) if policy else ()
        return [part for part in conditions if isinstance(part, Measured | Marked)]

    def say(self, key: str, *values: object) -> str:
        return say(f"terms.{key}", self.year.language, *values)

    def item(self, node: Content | Criterion) -> str:
        """Return the number of a content or criterion, or its title where it has none."""
        title = bare_title(node.title.in_(self.year.language))
        return printed_number(node.id) or f"“{title}”"

    def sums(self) -> Iterator[str]:
        covenant = self.covenant
        parents: list[Covenant | Content] = [covenant, *covenant.contents]
        is_summed = all(parent.combine is Combine.SUM for parent in parents)
        if covenant.scale is not None:
            yield self.say("scale", format_number(covenant.scale, self.year.language))
        yield self.say("sum", "" if is_summed else self.say("unless_combined"))
        if self._is_looked_at(Effect.BONUS) or self._is_looked_at(Effect.PENALTY):
            yield from self._sides()
        if self.year.bonus_gate:
            yield self.say("every_bonus", self.year.bonus_gate)
        has_mean = any(parent.combine is Combine.MEAN for parent in parents)
        if has_mean or any(node.weight != 1 for node in covenant.nodes.values()):
            yield self.say("weights")
        yield self.say("no_other_limits")
        if any(len(own) > 1 for own in self.caps):
            yield self.say("order_of_caps")
        if any("net_high" in own or "net_low" in own for own in self.caps):
            yield self.say("net")
        for cap, effect in (("ceiling", Effect.BONUS), ("floor", Effect.PENALTY)):
            if any(cap in own for own in self.caps) and self._is_looked_at(effect):
                yield self.say(f"{cap}_first")

    def _sides(self) -> Iterator[str]:
        """Yield which words of the table mark a bonus or a penalty, and which only seem to."""
        yield self.say("sides")
        if self.year.language != "vi":
            return  # "more" and "less" are not mistaken for them
        printed = " ".join(text for method in self.year.methods for text in method.texts()).lower()
        for key in ("less_word", "more_word"):
            if self.say(key) in printed:
                yield self.say("no_side", self.say(key))

    def _is_looked_at(self, effect: Effect) -> bool:
        """Say whether the amount of bonus or penalty can matter apart from the points that it is in."""
        covenant = self.covenant
        parents: list[Covenant | Content] = [covenant, *covenant.contents]
        names = {name for parent in parents for name, _ in parent.limits}
        names |= {breaker.what for breaker in covenant.ranking.tie_breakers}
        if any(part.what == "without_bonus" for part in self.asked):
            names.add(Effect.BONUS)
        return effect in self.year.effects and not names.isdisjoint({effect, "net_low", "net_high"})

    def definitions(self) -> Iterator[str]:
        """Yield how the figures come about that only a tie-breaker or a condition reads."""
        covenant = self.covenant
        policy = self.year.standings.bloc.awards
        names = [breaker.node or "" for breaker in covenant.ranking.tie_breakers if breaker.source]
        names += policy.measures if policy else ()
        figures = (covenant.computed.get(name.partition("@")[0]) for name in names)
        sources = [figure.source for figure in figures if figure is not None]
        of_lines = [source for line in covenant.lines for source in line.sources.values()]
        told = set(figure_texts(of_lines, covenant, self.year.language))
        yield from (
            text for text in figure_texts(sources, covenant, self.year.language) if text not in told
        )
        asked = {part.what for part in self.asked}
        if "months" in asked:
            yield self.say("months")
        if "violation" in asked:
            yield self.say("violations", self.year.kind)

    def dates(self) -> Iterator[str]:
        covenant = self.covenant
        language = self.year.language
        if covenant.year != ALWAYS:
            yield self.say("year", span_text(covenant.year, language))
        if covenant.periods:
            yield self.say("periods")
        if covenant.periods and not rounds_total(covenant.rounding):
            yield self.say("year_not_rounded")
        spans = [
            f"{period.title.in_(language)} {span_text(period.valid, language)}"
            for period in covenant.periods
            if period.valid != ALWAYS
        ]
        if spans:
            yield self.say("periods_dated", "; ".join(spans))
        if covenant.periods and (covenant.ranking.tie_breakers or self.year.standings.bloc.awards):
            yield self.say("means_of_periods")
        for stage, corrected in covenant.corrects.items():
            yield self.say("corrects", stage_name(stage), stage_name(corrected))

    def gaps(self) -> Iterator[str]:
        missing = self._gap_text(self._treatments(lambda line: line.when_missing))
        rejected = self._gap_text(
            self._treatments(lambda line: line.when_invalid or line.when_missing)
        )
        if missing != rejected:
            yield self.say("missing", missing)
            yield self.say("rejected", rejected)
        elif missing:
            yield self.say("missing_or_rejected", missing)
        if any(
            Unknown.PENDING in (line.when_missing, line.when_invalid) for line in self.year.lines
        ):
            yield self.say("ranks_wait")
        if Effect.VETO in self.year.effects:
            yield self.say("waivers_of_vetoes")
        elif Effect.PENALTY in self.year.effects:
            yield self.say("waivers")

    def _treatments(self, treatment_of: Callable[[Line], Unknown]) -> list[tuple[str, Unknown]]:
        """Return the treatment of each criterion; where its units or its lines differ, that of each."""
        treatments: list[tuple[str, Unknown]] = []
        for criterion in self.covenant.criteria:
            signers = self.year.signed if criterion.slot else {"": self.covenant}
            by_unit = {
                unit: self._line_treatments(signed, criterion.id, treatment_of)
                for unit, signed in signers.items()
            }
            distinct = {tuple(own) for own in by_unit.values() if own}
            if len(distinct) == 1:
                treatments += distinct.pop()
                continue
            for unit, own in by_unit.items():
                for place, treatment in own:
                    treatments.append(
                        (self.say("of_unit", place, self.year.names[unit]), treatment)
                    )
        return treatments

    def _line_treatments(
        self, signed: Covenant, criterion_id: str, treatment_of: Callable[[Line], Unknown]
    ) -> list[tuple[str, Unknown]]:
        criterion = signed.nodes[criterion_id]
        assert isinstance(criterion, Criterion)
        place = self.item(self.covenant.nodes[criterion_id])
        by_line = {line.id: treatment_of(line) for line in criterion.lines if line.measures}
        if len(set(by_line.values())) == 1:
            return [(place, by_line.popitem()[1])]
        return [
            (f"{place} ({line_title(signed, line).in_(self.year.language)})", treatment)
            for line, treatment in by_line.items()
        ]

    def _gap_text(self, treatments: Iterable[tuple[str, Unknown]]) -> str:
        """Return the commonest treatment, and then the places that have another."""
        places = defaultdict[Unknown, list[str]](list)
        for place, treatment in treatments:
            places[treatment].append(place)
        counts = Counter({treatment: len(own) for treatment, own in places.items()})
        clauses: list[str] = []
        for treatment, _ in counts.most_common():
            clause = self.say(f"gap_{treatment}")
            if clauses:
                clause = self.say("except", ", ".join(places[treatment]), clause)
            clauses.append(clause)
        return "; ".join(clauses)

    def figures(self) -> Iterator[str]:
        covenant = self.covenant
        language = self.year.language
        if self.year.usual_if_zero is not None:
            yield self.say("if_zero", format_figure(self.year.usual_if_zero, PERCENT, language))
        lines = self.year.lines
        statistics = {key[0] for line in lines for role, key in line.roles if role is Role.BLOC}
        if statistics:
            yield self.say("bloc_figures", self.year.kind)
        if statistics and {line.when_invalid or line.when_missing for line in lines} != {
            Unknown.PENDING
        }:
            yield self.say("bloc_rejected")
        if "mean" in statistics:
            yield self.say("bloc_mean")
        marks = []
        for measure, juror in covenant.jurors.items():
            mark = f"“{measure_title(covenant, measure).in_(language)}”"
            if juror in self.year.names:
                mark = self.say("of_unit", mark, self.year.names[juror])
            marks.append(mark)
        if marks:
            yield self.say("jurors", "; ".join(marks))
        for tasks in covenant.tasks.values():
            fault = format_figure(tasks.each_fault, PERCENT, language)
            idle = format_figure(tasks.none_assigned, PERCENT, language)
            yield self.say("tasks", tasks.title, fault, fault, idle)

    def exemptions(self) -> Iterator[str]:
        covenant = self.covenant
        if not self.treatments:
            return
        if self.year.effects - {Effect.AWARD}:
            yield self.say("exempt")
        if any(line.effect is Effect.AWARD and line.valid != ALWAYS for line in self.year.lines):
            yield self.say("out_of_force")
        if NotApplicable.DROP in self.treatments:
            yield self.say("dropped")
        posts = [
            f"{post} ({', '.join(self.item(covenant.nodes[node]) for node in nodes) or '—'})"
            for post, nodes in covenant.posts.items()
        ]
        if posts:
            yield self.say("posts", "; ".join(posts))

    def scaling(self) -> Iterator[str]:
        standard = self._rescaled_standard()
        if not standard:
            return
        if NotApplicable.DROP in self.treatments:
            standard = self.say("less_dropped", standard)
        yield self.say("rescaled", standard)
        rounding = self.covenant.rounding
        if len(self.treatments) > 1 or not rounds_total(rounding) or rounding.and_total:
            yield self.say("rescaled_in_order")

    def exempt_parts(self) -> Iterator[str]:
        """Yield how an exempt part counts, if a tie-breaker, a condition or a floor looks at parts."""
        if self.treatments <= {NotApplicable.FULL, NotApplicable.ZERO}:
            return
        policy = self.year.standings.bloc.awards
        asked = (
            [*self.asked, *(part for rule in policy.classes for part in rule.asks)]
            if policy
            else []
        )
        numbers = [part for part in asked if isinstance(part, Measured)]
        has_floors = any(part.what == "weakest" for part in numbers)
        has_parts = any(
            part.what == "percent" or part.node in self.covenant.nodes for part in numbers
        )
        has_ties = any(breaker.source is None for breaker in self.covenant.ranking.tie_breakers)
        if has_floors or has_parts or has_ties:
            yield self.say("exempt_compared")
        if has_parts or has_ties:
            yield self.say("exempt_stands_in")
        if has_floors:
            yield self.say("exempt_floors")

    def _rescaled_standard(self) -> str:
        """Return whose standard points the remaining parts are scaled up to, or "" if none ever are."""
        of_criteria = {criterion.not_applicable for criterion in self.covenant.criteria}
        of_contents = {content.not_applicable for content in self.covenant.contents}
        rescales_total = NotApplicable.RESCALE_SHEET in of_criteria | of_contents
        if NotApplicable.RESCALE in of_criteria:
            return self.say("rescaled_both" if rescales_total else "rescaled_content")
        if rescales_total or NotApplicable.RESCALE in of_contents:
            return self.say("rescaled_sheet")
        return ""

    def targets(self) -> Iterator[str]:
        language = self.year.language
        if self.covenant.registration_due is not None:
            yield self.say("registration_due", day_text(self.covenant.registration_due, language))
        slots = [(self.item(node), node.slot) for node in self.covenant.criteria if node.slot]
        criteria = (one for signed in self.year.signed.values() for one in signed.criteria)
        is_open = any(one.slot and not one.items for one in criteria)
        if is_open:
            unfilled = [(place, slot.unfilled) for place, slot in slots]
            yield self.say("unfilled", self._gap_text(unfilled))
        if any(
            lacks_target(self.year.signed[own.unit].lines, own) for own in self.year.registrations
        ):
            yield self.say("no_target")
        floors = defaultdict[tuple[str, Fraction], list[str]](list)
        for place, slot in slots:
            for floor in slot.floors.items():
                floors[floor].append(place)
        for (setting, least), places in floors.items():
            name = words("choices").get(f"with.{setting}") or self.say("setting", setting)
            yield self.say("floor", name, ", ".join(places), format_number(least, language))
        bounded = [place for place, slot in slots if slot.bounded]
        if bounded and is_open:
            yield self.say("bounded", ", ".join(bounded))

    def members(self) -> Iterator[str]:
        for registration in self.year.registrations:
            clauses = "; ".join(self._member(registration))
            if clauses:
                yield f"{self.year.names[registration.unit]}: {clauses}"
        if not any(registration.merged_from for registration in self.year.registrations):
            return
        yield self.say("mergers")
        titles = defaultdict[str, list[str]](list)
        for name, measure in self.covenant.measures.items():
            if measure.merge and name in self.deciding_measures:
                titles[measure.merge].append(f"“{measure.title.in_(self.year.language)}”")
        ways = [self.say(f"merge_{way}", ", ".join(own)) for way, own in titles.items()]
        if ways:
            yield self.say("merged_figures", "; ".join(ways))

    def _member(self, registration: Registration) -> Iterator[str]:
        language = self.year.language
        if not registration.ranked:
            yield self.say("unranked")
        if registration.active != ALWAYS:
            yield self.say("active", span_text(registration.active, language))
        if registration.signed is not None and DAYS_LATE in self.deciding_measures:
            yield self.say("signed", day_text(registration.signed, language))
        formers = []
        for former in registration.merged_from:
            title = registration.former_names.get(former)
            name = former if title is None else title.in_(language)
            if former in registration.shares:
                name += f" ({format_figure(registration.shares[former], PERCENT, language)})"
            formers.append(name)
        if formers:
            yield self.say("merged_from", ", ".join(formers))
        if registration.posts:
            yield self.say("post", self._posts(registration))

    def _posts(self, registration: Registration) -> str:
        periods = defaultdict[str, list[str]](list)
        for period in self.covenant.periods:
            if period.id in registration.posts:
                periods[registration.posts[period.id]].append(period.title.in_(self.year.language))
        posts = set(registration.posts.values())
        if len(posts) == 1 and len(registration.posts) == len(self.covenant.period_ids):
            return posts.pop()
        return ", ".join(f"{post} ({', '.join(titles)})" for post, titles in periods.items())

    def ranks(self) -> Iterator[str]:
        ranking = self.covenant.ranking
        total = total_name(self.covenant, self.year.language, is_rounded=ranking.rounded)
        if ranking.decimals is not None:
            total = self.say(key_for_count("total_at", ranking.decimals), ranking.decimals)
        yield self.say("rank_in_bloc" if self.year.bloc else "rank", total, self.year.kind)
        at_last = self.say("ties_listed" if ranking.listed_last else f"ties_{ranking.method}")
        if not ranking.tie_breakers:
            yield self.say("ties", at_last)
            return
        key = key_for_count("ties_broken", len(ranking.tie_breakers))
        yield self.say(key, "; ".join(map(self._breaker, ranking.tie_breakers)), at_last)

    def _breaker(self, breaker: TieBreaker) -> str:
        title = breaker_title(breaker.name, self.covenant).in_(self.year.language)
        if breaker.what in MEASURE_TIE_BREAKERS:  # its title gives the direction
            return title
        if breaker.what in (Effect.BONUS, Effect.PENALTY) and any(self.caps):
            title = self.say("after_caps", title)
        return self.say("less_wins" if breaker.what in LESS_IS_BETTER else "more_wins", title)
