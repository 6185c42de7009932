"""One bloc's year as its Word papers see it, and the values that all their templates share.

A *decision* is a class, an award or an election. Those who could expect an award but do not get it are *passed over*.
"""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from functools import cached_property

from attrs import field, frozen

from covenant_rules._common.language import Language, Text, key_for_count, say, word
from covenant_rules._common.stages import is_half_year, stage_name
from covenant_rules._engine.awards.conclude import Conclusions, conclude_as_decided
from covenant_rules._engine.awards.evaluate import State
from covenant_rules._engine.compiled.bloc import Registration, fill
from covenant_rules._engine.compiled.covenant import Covenant, Effect, Line
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._engine.model.policy import AwardRule, ClassRule, Policy
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._explain.account.mid_year import mid_year_notice, title_at_stage
from covenant_rules._explain.results.awards import Explanations, is_illustrative, share_remark
from covenant_rules._explain.results.grounds import Grounds
from covenant_rules._explain.results.passed_over import PassedOver
from covenant_rules._explain.results.standings import check_code, period_for_stage, total_text
from covenant_rules._explain.results.tables import MAX_ACCOUNTS, sort_best_first, standings_by_bloc
from covenant_rules._explain.rules.methods import Method, span_text
from covenant_rules._load.links.movements import began_before, is_running
from covenant_rules._load.office import BLANK_OFFICE, Body, Member, Office
from covenant_rules._load.year_files import AWARDS
from covenant_rules._office.backups import occasion_of
from covenant_rules._office.docx.notices import Notices
from covenant_rules._office.docx.tables import MAX_KEPT_TOGETHER, Row, signature_grid, table
from covenant_rules._office.docx.template_builder import default_template
from covenant_rules._office.docx.template_renderer import fill_template, uses_field
from covenant_rules._office.narrative.half_year import (
    is_half_year_of_bloc,
    is_left_to_year_end,
    is_progress_review,
    printed_receivers,
    unreported,
)
from covenant_rules._office.narrative.letterhead import (
    body_of,
    cites_the_decree,
    letterhead,
    text_or,
)
from covenant_rules._office.narrative.officers import officers_text

MIN_REPEATS = 3  # cells with the same remark, for a general term to be shorter
_YEARS = re.compile(r"(?<!\d)(?:19|20)\d\d(?![\d/])")  # not that in the number of a decree
_BEFORE_NAME = re.compile(
    r"(?i)^(giao ước thi đua|emulation covenant)( (năm|of) \d{4})?,? (của )?(?=khối|cụm|bloc|cluster)"
)
# A title that says what it is: a covenant, or else a table, regulation, plan, list of criteria or assessment.
_NAMES_A_PAPER = re.compile(
    r"(?i)giao ước|covenant|^(bảng|biểu|phiếu|quy chế|quy định|kế hoạch|hướng dẫn|(bộ )?tiêu chí"
    r"|thang điểm|thi đua|phong trào|chấm điểm|đánh giá|xếp loại|thống kê)\b"
)


@frozen(eq=False)
class Year:
    """The standings that papers are about, and how they are to be written.

    Attributes:
        templates: the office's own, each with the name of its file.
        bloc: the name of this bloc, where it is one of several that *whole* holds.
        label: its name among blocs whose covenants have the same title.
        beside: for a movement, the year in whose papers it stands.
        remarks: the caller's further lines for the account of each unit.
    """

    standings: Standings
    language: Language
    office: Office = BLANK_OFFICE
    templates: Mapping[str, tuple[bytes, str]] = field(factory=dict)
    previous: Standings | None = None
    bloc: str = ""
    whole: Year | None = None
    label: str = ""
    notices: Notices = field(factory=Notices)
    beside: Standings | None = None
    remarks: Mapping[str, Sequence[str]] = field(factory=dict)

    @property
    def is_movement(self) -> bool:
        """Whether this is a themed movement, and no bloc's year."""
        return self.standings.covenant.themed

    @property
    def is_running(self) -> bool:
        """Whether this is a movement that goes on after the time that the papers cover."""
        return self.beside is not None and is_running(self.standings.covenant, self.beside)

    @property
    def began_earlier(self) -> bool:
        """Whether this is a movement that began before the year of the papers."""
        if self.beside is None:
            return False
        return began_before(self.standings.covenant, self.beside.covenant)

    @property
    def stage(self) -> str:
        """The name of the stage whose figures are printed."""
        return stage_name(self.standings.stage).in_(self.language)

    @property
    def dates(self) -> str:
        """The days that the covenant lasts, or "" where it names none."""
        days = self.standings.covenant.year
        return span_text(days, self.language) if days.first or days.last else ""

    @property
    def body(self) -> Body:
        """The kind of body that meets: a bloc, a cluster, a council, or an agency that rates its staff."""
        return body_of(self.office, self.standings.covenant, self.bloc)

    @property
    def has_decree_forms(self) -> bool:
        """Whether people get the forms of Decree 335, which would misname the parts of an office's own table."""
        covenant = self.standings.covenant
        return self.body is Body.STAFF and (cites_the_decree(covenant) or bool(covenant.tasks))

    @property
    def bloc_name(self) -> str:
        """The name of the bloc, as far as the title of its covenant gives it."""
        title = self.standings.covenant.title.in_(self.language)
        return self.bloc or self.label or upper_first(_BEFORE_NAME.sub("", title))

    @property
    def kind(self) -> str:
        """What the terms call this group of units."""
        return say("terms.cluster" if self.body is Body.CLUSTER else "terms.bloc", self.language)

    @property
    def covenant_name(self) -> str:
        """The title of the covenant, after “Giao ước thi đua” (emulation covenant) if it only names the bloc.

        The server takes the bloc's name as the title, and a Vietnamese heading needs the noun.
        """
        title = self.standings.covenant.title.in_(self.language)
        is_province = bool(self.standings.bloc.links.member_blocs)
        is_signed_by_bloc = not (self.is_movement or is_province or self.body is Body.STAFF)
        if self.language == "vi" and is_signed_by_bloc and not _NAMES_A_PAPER.search(title):
            return f"Giao ước thi đua {title}"
        return title

    @property
    def title(self) -> str:
        """The name of the covenant, with its year if it does not name that; a movement's has its dates."""
        title = self.covenant_name
        if self.is_movement and self.dates:
            return f"{title} ({self.dates})"
        if not self.years or any(year in self.years for year in _YEARS.findall(title)):
            return title
        return say("terms.title_of_year", self.language, title, self.years)

    @property
    def years(self) -> str:
        """The calendar years of the covenant, such as "2026" or "2025–2026"; "" where it names none.

        They come from its dates, or else from its edition or its title, or else from its periods.
        """
        covenant = self.standings.covenant
        dated = [str(day.year) for day in (covenant.year.first, covenant.year.last) if day]
        named = _YEARS.findall(covenant.edition) or _YEARS.findall(covenant.title.vi)
        days = (
            day for period in covenant.periods for day in (period.valid.first, period.valid.last)
        )
        of_periods = sorted(str(day.year) for day in days if day)
        years = "–".join(dict.fromkeys(dated or named or of_periods[:1] + of_periods[-1:]))
        if self.language == "vi" and "–" in years and "năm học" in covenant.title.vi.lower():
            return f"học {years}"  # "năm học" is a school year, and templates have the "năm"
        return years

    @cached_property
    def signed(self) -> Mapping[str, Covenant]:
        """The covenant with the slots of each unit filled."""
        return {unit.unit: fill(self.standings.covenant, unit) for unit in self.registrations}

    @cached_property
    def methods(self) -> list[Method]:
        """How each criterion is scored, in the covenant and in each unit's slots; one that units share comes once."""
        covenants = (self.standings.covenant, *self.signed.values())
        # What units share is the same object, so `id` finds it without comparing whole trees.
        distinct = {id(covenant): covenant for covenant in covenants}
        methods: dict[int, Method] = {}
        for signed in distinct.values():
            for criterion in signed.criteria:
                methods.setdefault(id(criterion), Method(criterion, signed, self.language))
        return list(methods.values())

    @cached_property
    def lines(self) -> list[Line]:
        """The lines of the covenant and of all fillings."""
        return [line for method in self.methods for line in method.criterion.lines]

    @cached_property
    def effects(self) -> set[Effect]:
        """The effects that some line has."""
        return {line.effect for line in self.lines}

    @cached_property
    def bonus_gate(self) -> str:
        """The words "only at full points" or the like, if every bonus has that condition; else "".

        The general terms then say it once, instead of each row. That is worth a sentence only if the condition
        makes a difference to at least two bonuses.
        """
        gates = set()
        affected = 0
        for method in self.methods:
            for line in method.criterion.lines:
                if line.effect is not Effect.BONUS:
                    continue
                # A bonus without this condition adds "", so that the set then has no single text.
                gates.add(method.gate(line) if line.only_if == "full" else "")
                if not method.has_redundant_gate:
                    affected += 1
        return gates.pop() if len(gates) == 1 and affected > 1 else ""

    @cached_property
    def usual_if_zero(self) -> Fraction | None:
        """What most rates count as where their whole is zero, if enough agree for the general terms to say it once."""
        counts = Counter(value for method in self.methods for value in method.values_at_zero())
        return next((value for value, count in counts.most_common(1) if count >= MIN_REPEATS), None)

    @property
    def is_partial(self) -> bool:
        """Whether only some periods are scored."""
        return any(not period.weight for period in self.standings.covenant.periods)

    @property
    def is_interim(self) -> bool:
        """Whether the year or the movement is not over."""
        return self.is_partial or is_half_year(self.standings.stage) or self.is_running

    @cached_property
    def is_review(self) -> bool:
        """Whether the papers only tell the progress of six months, and rank nobody."""
        return all(map(is_progress_review, standings_by_bloc(self.standings).values()))

    @property
    def is_illustrative(self) -> bool:
        """Whether figures, facts or ballots are made up."""
        bloc = self.standings.bloc
        return bloc.illustrative or (bloc.awards is not None and is_illustrative(bloc.awards))

    @property
    def deciding_policy(self) -> Policy | None:
        """The rules by which classes, awards and ballots are told, if there are any.

        The server scores and records a half-year without such rules. It adds them afterwards, so that the papers can
        name the officers and who registered. They are then not among the bloc's texts, and decide nothing,
        since no record could verify that.
        """
        bloc = self.standings.bloc
        is_added_later = bool(bloc.texts) and AWARDS not in bloc.texts
        return None if is_added_later and is_half_year_of_bloc(self.standings) else bloc.awards

    @cached_property
    def conclusions(self) -> Conclusions | None:
        """Classes and awards; quotas may span blocs, so they are concluded for all together."""
        if self.whole is not None:
            return self.whole.conclusions
        return None if self.deciding_policy is None else conclude_as_decided(self.standings)

    @cached_property
    def classes(self) -> Mapping[str, str | None]:
        """The class of each unit."""
        return {} if self.conclusions is None else self.conclusions.classes

    @cached_property
    def registrations(self) -> Sequence[Registration]:
        """The units of this bloc, in the order in which they registered."""
        return [unit for unit in self.standings.bloc.registrations if unit.unit in self.standings]

    @cached_property
    def names(self) -> Mapping[str, str]:
        """The names of this bloc's units and of their people."""
        names = {result.unit: result.title for result in self.standings}
        policy = self.standings.bloc.awards
        for person in policy.year.people if policy else ():
            if person.unit in self.standings:
                names[person.person] = person.title
        return {who: title.in_(self.language) for who, title in names.items()}

    @cached_property
    def explanations(self) -> Explanations:
        """What words the conclusions; without a policy of awards it has only ties to tell."""
        if self.whole is not None:
            return self.whole.explanations
        return Explanations(self.conclusions or conclude_as_decided(self.standings))

    @property
    def grounds(self) -> Grounds:
        """The reasons of the conclusions, in words."""
        return self.explanations.grounds

    def say(self, key: str, *values: object) -> str:
        """Return a word of the papers."""
        return say(f"minutes.{key}", self.language, *values)

    def receivers(self, rule: ClassRule | AwardRule) -> tuple[list[str], list[str]]:
        """Return who of this bloc gets a class or an award, and of whom it is not decided."""
        assert self.conclusions is not None
        reviewed = self.names if self.is_review else {}
        winners, undecided = printed_receivers(self.conclusions, rule, reviewed)
        own_winners = [who for who in winners if who in self.names]
        own_undecided = [who for who in undecided if who in self.names]
        return own_winners, own_undecided

    def has_line(self, rule: ClassRule | AwardRule) -> bool:
        """Say whether the papers mention a decision; those of a half-year leave some to the year's end."""
        return not is_left_to_year_end(self.standings, rule, *self.receivers(rule))

    def decision_title(self, rule: ClassRule | AwardRule) -> str:
        """Return the title of a decision, such as "Class “Good”".

        Before the year's end, that of a class or an award says "provisional", so an office's own template does too.
        """
        title = rule.title
        if isinstance(rule, ClassRule):
            title = word("minutes.class").filled(title)
        elif rule.elected:
            return title.in_(self.language)
        if self.is_running:
            return self.say("while_running", title)
        return title_at_stage(title, self.standings.stage).in_(self.language)

    def decisions(self, kind: str) -> list[str]:
        """Return the lines of the minutes on one *kind* of decision: `class`, `award` or `election`.

        The classes are followed by why some units got a lower one than expected, and the awards by any
        required share of non-leaders that they miss.
        """
        lines: list[str] = []
        for rule in self.conclusions.policy.decisions if self.conclusions else ():
            # The policy holds an election as an award that is `elected`.
            is_election = isinstance(rule, AwardRule) and rule.elected
            if kind == ("election" if is_election else rule.sort) and self.has_line(rule):
                lines += self._decision(rule, self._passed_over)
        if kind == "class":
            lines += self._class_remarks()
        elif kind == "award":
            lines += self.missed_shares()
        return lines

    def awards_in_brief(self) -> Iterator[str]:
        """Yield the lines of each award for a report. Units are named, but people are only counted."""
        if not self.conclusions:
            return
        # A report tells only of withdrawals and lost ties; the minutes have all other reasons.
        passed_over = self._sentences_of(PassedOver(self.grounds, is_brief=True))
        for rule in self.conclusions.policy.awards:
            if rule.elected or not self.has_line(rule):
                continue
            if not rule.to_people:
                yield from self._decision(rule, passed_over)
                continue
            winners, undecided = self.receivers(rule)
            text = self._people(len(winners))
            if undecided:  # "3 people; not decided (2 people)"
                text += f"; {self.say('open', self._people(len(undecided)))}"
            yield f"{self.decision_title(rule)}: {text}"

    def _people(self, count: int) -> str:
        return say(key_for_count("minutes.people", Fraction(count)), self.language, count)

    def _decision(
        self, rule: ClassRule | AwardRule, passed_over: Mapping[str, list[Text]]
    ) -> Iterator[str]:
        """Yield "TITLE: A; B; not decided (C)". An award adds who settled a tie, its grounds, and who is passed over.

        A class that nobody has gets no line, but such an award says "nobody".
        """
        winners, undecided = self.receivers(rule)
        names = [self.names[who] for who in winners]
        is_award = isinstance(rule, AwardRule)
        is_for_people = isinstance(rule, AwardRule) and rule.to_people
        if not is_for_people and len(undecided) == len(self.standings):
            names.append(say("awards.open", self.language))  # for all units, so none is named
        elif undecided:
            names.append(self.say("open", "; ".join(self.names[who] for who in undecided)))
        if names or is_award:
            yield f"{self.decision_title(rule)}: {'; '.join(names) or self.say('nobody')}"
        if not is_award:
            return
        yield from self._choices(rule)
        if len(self.standings) <= MAX_ACCOUNTS:  # in a large bloc, they would fill pages
            yield from self._grounds_of_people(rule)
        if not self.is_review:  # in a review, nobody is passed over yet
            yield from (text.in_(self.language) for text in passed_over[rule.id])

    def _choices(self, rule: ClassRule | AwardRule) -> Iterator[str]:
        """Yield, for each winner of an award whom a meeting or an authority chose, who decided and why."""
        conclusions = self.grounds.conclusions
        for decided in conclusions.policy.year.decided:
            if decided.award != rule.id:
                continue
            winners, _ = self.receivers(rule)
            if decided.unit in winners:
                for text in self.grounds.decisions(conclusions.verdict(rule.id, decided.unit)):
                    yield f"{self.names[decided.unit]}: {text.in_(self.language)}"

    def _grounds_of_people(self, rule: ClassRule | AwardRule) -> Iterator[str]:
        """Yield why each person gets an award; no table of the paper shows it."""
        conclusions = self.grounds.conclusions
        winners, _ = self.receivers(rule)
        if len(winners) > MAX_ACCOUNTS:  # too many for a line each
            return
        for person in conclusions.policy.year.people:
            if person.person in winners:
                facts = self.grounds.of(conclusions.verdict(rule.id, person.person))
                grounds = Text.joined("; ", facts.values())
                unit = self.names[person.unit]
                yield self.say("person_grounds", person.title, unit, rule.title, grounds)

    def _sentences_of(self, refusals: PassedOver) -> Mapping[str, list[Text]]:
        """Return for each award why those of this bloc who could expect it do not get it."""
        return refusals.by_award(self.names, is_large=len(self.standings) > MAX_ACCOUNTS)

    @cached_property
    def _passed_over(self) -> Mapping[str, list[Text]]:
        return self._sentences_of(self._refusals)

    @cached_property
    def _refusals(self) -> PassedOver:
        return PassedOver(self.grounds) if self.whole is None else self.whole._refusals  # noqa: SLF001

    def own_reasons(self, unit: str, *, is_personal: bool = False) -> list[str]:
        """Return what a unit gets, and why it got no more; a person's paper names no colleague."""
        return self.explanations.sentences_for_paper(unit, self.language, is_personal=is_personal)

    def _class_remarks(self) -> Iterator[str]:
        """Yield "A; B: REASON" for each reason why units do not have the class that their totals suggest.

        A large bloc explains only the units without a class, and those about which somebody decided.
        """
        if self.conclusions is None or self.is_review:
            return
        decided = {entry.unit for entry in self.conclusions.policy.year.decided}
        names_by_reason = defaultdict[str, list[str]](list)
        for unit, class_id in self.classes.items():
            is_unusual = class_id is None or unit in decided
            if unit in self.standings and (is_unusual or len(self.standings) <= MAX_ACCOUNTS):
                for reason in self._refusals.class_reasons(unit, is_shared=True):
                    names_by_reason[reason.in_(self.language)].append(self.names[unit])
        for text, names in names_by_reason.items():
            yield f"{'; '.join(names)}: {text}"

    def missed_shares(self) -> Iterator[str]:
        """Yield a line for each required share of people without a leading post that the proposals do not reach.

        A share is of all blocs of a covenant together, and says so in the paper of one of them.
        """
        if not self.conclusions or self.is_review:
            return
        for share in self.conclusions.shares:
            if share.state is not State.REFUSED:
                continue
            text = share_remark(share).in_(self.language)
            if self.bloc and self.whole is not None:
                text = self.say("over_blocs", text, len(standings_by_bloc(self.whole.standings)))
            yield text

    def registered_awards(self) -> Iterator[tuple[str, list[str]]]:
        """Yield each award that somebody of this bloc registered for, with their names."""
        policy = self.standings.bloc.awards
        if policy is None:
            return
        for award, units in (policy.year.registered or {}).items():
            names = [self.names[who] for who in units if who in self.names]
            if names:
                yield policy.title(award, "award").in_(self.language), names

    def member(self, unit: str) -> Member:
        """Return what the office says of a unit."""
        return self.office.members.get(unit, Member())

    def signatures(self, max_under_text: int = MAX_KEPT_TOGETHER) -> dict[str, str]:
        """Return room for every unit to sign: under the text, or in a list where that would fill pages."""
        units = [registration.unit for registration in self.registrations]
        signers = [
            (self.names[unit], text_or(self.member(unit).name, "", self.language)) for unit in units
        ]
        if len(signers) <= max_under_text:
            return {"signatures": signature_grid(signers), "signature_list": ""}
        # The line breaks make the last cell tall enough to sign in.
        rows = [Row([str(number), *signer, "\n\n"]) for number, signer in enumerate(signers, 1)]
        heads = [self.say(key) for key in ("no", "unit", "person", "signature")]
        return {"signatures": "", "signature_list": table(heads, rows, [12, 0, 50, 40], "cllc")}

    def provenance(self, blocs: Sequence[Year]) -> dict[str, str]:
        """Return the template's fields on the figures of *blocs*: whether provisional or made up, and their digests."""
        codes = dict.fromkeys(check_code(bloc.standings) for bloc in blocs)
        is_made_up = any(bloc.is_illustrative for bloc in blocs)
        # A movement that is still running does not make the year's results provisional.
        deciding = [bloc for bloc in blocs if not bloc.is_movement] or blocs
        return {
            "mid_year": next(filter(None, (bloc.interim_notice for bloc in deciding)), ""),
            "illustrative": self.say("made_up") if is_made_up else "",
            "receipt": self.say("computed", self.standings.receipt.engine, ", ".join(codes)),
        }

    @property
    def interim_notice(self) -> str:
        """The sentence that calls the results provisional, or ""."""
        if self.is_running:
            return self.say("movement_running")
        if self.is_review:
            return say("standings.progress_review", self.language)
        notice = mid_year_notice(self.standings.stage, themed=self.is_movement)
        if notice is None:
            return ""
        return notice.in_(self.language)

    def prints(self, template: str, name: str) -> bool:
        """Say whether a template has the field *name*; an office's own may be older than that field."""
        return template not in self.templates or uses_field(*self.templates[template], name)

    def write(self, template: str, **values: object) -> bytes:
        """Return a paper: its template filled with *values* and those that all papers have."""
        if template in self.templates:  # the office's own
            data, name = self.templates[template]
        else:
            data, name = default_template(template, self.language), template
        values = self._common_values | values
        # On the paper of one unit or person, the footer names them, so that the signed page says whose it is.
        if "name" in values:
            values["receipt"] = f"{values['name']}. {values['receipt']}"
        # The covenant to sign holds no results, and is the same at every stage.
        occasion = "" if template == "giao-uoc" else occasion_of(self.standings)
        return fill_template(data, name, values, occasion)

    @cached_property
    def _common_values(self) -> dict[str, object]:
        """The fields that every template may use."""
        standings = self.standings
        covenant = standings.covenant
        units = [
            {
                "name": self.names[result.unit],
                "rank": result.position.shown,
                "total": total_text(result.card, covenant.rounding, self.language),
            }
            for result in sort_best_first(standings)
        ]
        return {
            "office": letterhead(self.office, self.body, self.language, self.bloc),
            "officers": officers_text(standings.bloc, self.names, self.language),
            "title": covenant.title.in_(self.language),
            "title_with_year": self.title,
            "year": self.years or "………",
            "stage": self.stage,
            "period": period_for_stage(standings, self.language),
            "interim": self.is_interim,
            "half_year": is_half_year_of_bloc(standings),
            "ranked": not self.is_review,
            "unreported": Text.joined("; ", unreported(standings)).in_(self.language),
            "themed": self.is_movement,
            "staff": self.body is Body.STAFF,
            **self.provenance([self]),
            "units": units,
        }
