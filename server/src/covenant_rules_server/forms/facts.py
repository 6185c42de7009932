"""The forms for counted ballots and the other facts of a year. What a form does not show, it keeps.

Each kind of fact has a *section* under `facts` in the policy, such as `violations`, which a page shows as a table of
rows. In the section `ballots`, a ballot has its totals, such as how many were `present`, and either the `votes` for
each candidate or a `stated` list of those who passed.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from typing import Any

import covenant_rules as cr
from attrs import frozen
from django import forms
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import new_id
from covenant_rules_server.forms.fields import AMOUNT, COUNT, DayField, ValueField, choices_of
from covenant_rules_server.state.ballots import ballot_candidates
from covenant_rules_server.state.closed_periods import periods_from
from covenant_rules_server.state.dated_lists import with_list_changed, without_idle_lists
from covenant_rules_server.state.differences import describe, titles_of
from covenant_rules_server.state.facts import (
    HEADS_BY_CLASS,
    TABLES,
    VIOLATION_WORDS,
    Row,
    candidates,
    limits_ranks,
    proposable,
    violation_kinds,
    without_people,
)
from covenant_rules_server.state.keys import period_of, split_period
from covenant_rules_server.state.rules import MOVE_UP, MOVING_KEYS, Rules, as_list, values_under
from covenant_rules_server.wording import spoken

TOTALS = {
    "present": _("Số người dự"),
    "written": _("Số phiếu gửi bằng văn bản"),
    "spoilt": _("Số phiếu không hợp lệ"),
    "source": _("Căn cứ, ghi chú"),
}
BELOW = {"": "", MOVE_UP: _("Được đôn hạng"), "stay": _("Giữ nguyên hạng")}
READERS = _("Sau khi công bố, ai được xem số liệu của cả khối cũng đọc được mọi điều ghi ở dòng này.")
YEAR_OF_OFFICE = _("Năm được tặng hoặc được bầu. Với Trưởng khối, Phó trưởng khối đương nhiệm, ghi năm trước.")
OF_UNITS_ONLY = ("reports", "staff", "people")  # sections whose column `unit` takes no person


@frozen
class BallotFields:
    """The fields of one ballot, in the parts of its page, with those whom a document says it *passed*."""

    ballot: Any
    passed: list[cr.Text]
    turnout: list[forms.BoundField]
    votes: list[forms.BoundField]
    note: forms.BoundField


class BallotsForm(forms.Form):
    """The counts of all ballots.

    Each ballot has a field `@TOTAL:BALLOT` for each of the `TOTALS`, and a field `CANDIDATE:BALLOT` for each
    candidate. So the ballot `flag` has `@present:flag` and `xa-a:flag`.
    """

    def __init__(self, data: Any, rules: Rules) -> None:
        """Add the fields of every ballot, filled in with the counts that are saved."""
        super().__init__(data, label_suffix="")
        self.ballots = rules.bloc.awards.ballots if rules.bloc.awards else ()
        self.units = len(rules.bloc.registrations)
        self.policy = rules.policy()
        self.counts = rules.facts().get("ballots") or {}
        self.candidates = candidates(rules)
        self.offered = {ballot.id: ballot_candidates(rules, ballot.id) for ballot in self.ballots}
        self.stated = rules.bloc.awards.year.ballots if rules.bloc.awards else {}
        for ballot in self.ballots:
            count = self.counts.get(ballot.id) or {}
            for name, label in TOTALS.items():
                if name != "written" or ballot.written:  # only some ballots allow votes sent in writing
                    self._add(f"@{name}", ballot, label, count.get(name))
            for candidate, title in self.offered[ballot.id].items():
                self._add(candidate, ballot, title, (count.get("votes") or {}).get(candidate))

    def groups(self) -> Iterator[BallotFields]:
        """Yield the fields of each ballot, sorted into the parts of its page: turnout, votes, and a note.

        A ballot without counted votes may only state who passed; their names are shown too.
        """
        for ballot in self.ballots:
            stated = self.stated[ballot.id].stated if ballot.id in self.stated else ()
            note = self[f"@source:{ballot.id}"]
            totals = [field for field in self._fields_of(ballot) if field.name.startswith("@")]
            yield BallotFields(
                ballot,
                passed=[self.candidates[candidate] for candidate in stated],
                turnout=[field for field in totals if field is not note],
                votes=[self[f"{candidate}:{ballot.id}"] for candidate in self.offered[ballot.id]],
                note=note,
            )

    def setup_pages(self) -> dict[str, tuple[str, str]]:
        """Return, by ballot, the name of the page that edits it and the id of its award or election."""
        pages = {}
        for section, page in (("awards", "edit_award"), ("elections", "edit_election")):
            for rule in self.policy.get(section) or []:
                # An award's page edits the ballots that it must pass, and the one that orders its candidates.
                must_pass = values_under("passed", rule) if section == "awards" else ()
                for ballot in (*must_pass, *values_under("ballot", rule)):
                    pages[ballot] = (page, rule["id"])
        return pages

    def clean(self) -> None:
        """Ask how many were present wherever a count has anything else, and does not state who passed."""
        if self.errors:
            return
        counts = self.section()
        for ballot, _sent in self._edited_ballots():
            if ballot.id in counts and counts[ballot.id].keys().isdisjoint(("present", "stated")):
                self.add_error(f"@present:{ballot.id}", _("Xin ghi số người dự của cuộc bỏ phiếu này."))

    def section(self) -> dict[str, Any]:
        """Return the section `ballots` with the counts that were edited. A ballot that is left blank is removed."""
        section = dict(self.counts)
        for ballot, sent in self._edited_ballots():
            # By the names of the fields without their ballot: `@present:flag` becomes `@present`.
            typed = {field.name.rpartition(":")[0]: self.cleaned_data[field.name] for field in sent}
            count = self._edited_count(section.pop(ballot.id, None) or {}, typed)
            is_blank = count.keys() <= {"illustrative"}  # that key only marks a count as made up
            if not is_blank:
                section[ballot.id] = count
        return section

    def _edited_count(self, stored: dict[str, Any], typed: dict[str, str]) -> dict[str, Any]:
        """Return the *stored* count of one ballot with what was *typed*, such as `{"@present": "9", "xa-a": "7"}`."""
        count = stored | {name: typed[f"@{name}"] for name in TOTALS if f"@{name}" in typed}
        count = {name: value for name, value in count.items() if value and name != "votes"}
        votes = {candidate: typed[candidate] for candidate in self.candidates if typed.get(candidate)}
        # Counted votes replace a stated outcome. With a turnout but neither of them, nobody got a vote.
        if votes or ("present" in count and "stated" not in count):
            count.pop("stated", None)
            count["votes"] = votes
        return count

    def carried_over(self, rules: Rules) -> BallotsForm:
        """Return the form for newer *rules*: edited ballots as they were typed, the others as they are saved.

        A typed field shows the saved value beside it if somebody has changed that, since saving would replace it.
        """
        saved = {field.name: field.value() for field in BallotsForm(None, rules)}
        typed = {field.name: field.data or "" for _ballot, sent in self._edited_ballots() for field in sent}
        form = BallotsForm(saved | typed, rules)
        for name in typed.keys() & saved.keys():
            is_changed_by_another = form[name].initial != self[name].initial
            if is_changed_by_another and name in form.changed_data:
                form[name].help_text = _("Người khác vừa ghi: {}").format(saved[name] or "—")
        return form

    def _edited_ballots(self) -> Iterator[tuple[Any, list[forms.BoundField]]]:
        """Yield each ballot in which something was changed, with its fields."""
        for ballot in self.ballots:
            fields = self._fields_of(ballot)
            if any(field.name in self.changed_data for field in fields):
                yield ballot, fields

    def _fields_of(self, ballot: Any) -> list[forms.BoundField]:
        return [field for field in self if field.name.endswith(f":{ballot.id}")]

    def _add(self, row: str, ballot: Any, label: object, value: str | None) -> None:
        """Add the field of one total or candidate, which *row* names. All are counts but `@source`, a note."""
        attributes = {"aria-label": f"{label}: {spoken(ballot.title)}"}
        initial = " ".join((value or "").split())
        field: ValueField
        if row == "@source":
            hint = _("Ví dụ: Bầu lần 2; lần 1 không ai quá nửa. Biên bản in lời này sau số phiếu.")
            widget = forms.Textarea(attributes | {"rows": "2"})
            field = SentenceField(label=label, initial=initial, help_text=hint, widget=widget)
        else:
            counter = forms.TextInput(attributes | {"inputmode": "numeric"})
            field = ValueField(COUNT, label=label, initial=initial, widget=counter)
        self.fields[f"{row}:{ballot.id}"] = field


class SentenceField(ValueField):
    """Free text that is kept on one line, though its box has several."""

    def to_python(self, value: Any) -> str:
        """Return the text with a space for each line break."""
        return " ".join(super().to_python(value).split())


class SuggestingInput(forms.TextInput):
    """Free text, for which the browser suggests the words that the rules know."""

    def __init__(self, suggestions: Iterable[str]) -> None:
        super().__init__({"list": "suggestions", "autocomplete": "off"})
        self.suggestions = [(suggestion,) for suggestion in suggestions]

    def render(self, *arguments: Any, **options: Any) -> SafeString:
        """Return the field with its list."""
        suggestions = format_html_join("", '<option value="{}"></option>', self.suggestions)
        return format_html(
            '{}<datalist id="suggestions">{}</datalist>', super().render(*arguments, **options), suggestions
        )


class FactForm(forms.Form):
    """A new row of one section of facts.

    It is entered in the round of some *periods*, or of none. A changed group counts from the period *counts_from*.
    """

    def __init__(
        self, data: Any, rules: Rules, name: str, periods: tuple[str, ...] = (), counts_from: str = ""
    ) -> None:
        """Add a field for each column of the section *name*, which is also kept as the form's `prefix`."""
        super().__init__(data, prefix=name, label_suffix="")
        self.table = TABLES[name]
        self.stored = rules.facts().get(name)
        fields = _fact_fields(rules, name)
        self.fields.update({column: fields[column] for column in self.table.columns})
        self.counts_from = counts_from
        if "period" in self.fields:
            self._fit_to_periods(rules, periods)
        if name == "decided":  # a decision names an award or a class, so neither field is required
            self.fields["award"].required = False
            self.fields["class"].required = False
        if name == "groups":
            self.fields["new_group"] = ValueField(label=_("Hoặc tên nhóm mới"), max_length=200)
            self.order_fields(["group", "new_group"])
        for field in self.fields.values():  # Django's own message quotes the id of a choice that is gone
            field.error_messages = {**field.error_messages, "invalid_choice": _("Xin chọn một mục.")}
        self.taken_ids = candidates(rules)
        self.rules = rules
        # When a unit withdraws or is disqualified, do those below it move up? Ask if the policy does not say, and
        # if some award depends on certain ranks.
        if name in MOVING_KEYS and not rules.policy().get(MOVING_KEYS[name]) and limits_ranks(rules.policy()):
            hint = _("Quy chế chưa nói điều này. Câu trả lời áp dụng cho mọi trường hợp ghi ở mục này.")
            self.fields["below"] = forms.ChoiceField(label=_("Các đơn vị xếp sau"), choices=BELOW, help_text=hint)

    def _fit_to_periods(self, rules: Rules, periods: tuple[str, ...]) -> None:
        """Give a row the period of its round. A decision is of the month or quarter that is classed, or of the year."""
        covenant = rules.bloc.covenant
        terms = [term for term in rules.terms if periods and set(periods) <= set(term.periods)]
        term = min(terms, key=lambda term: len(term.periods), default=None)
        if self.prefix == "violations" and covenant.periods:
            is_tested = any(violation_kinds(rules.policy().get("periods")))
            choices = choices_of({each.id: each.title for each in covenant.periods}, "" if is_tested else _("Cả năm"))
            initial = periods[-1] if periods else ""
            self.fields["period"] = forms.ChoiceField(
                label=_("Kỳ"), choices=choices, initial=initial, required=is_tested
            )
        elif term:
            self.fields["period"] = forms.ChoiceField(label=_("Kỳ"), choices=[(term.name, spoken(term.title))])
            classes = choices_of({rule.id: rule.title for rule in term.policy.classes})
            for name in self.fields.keys() & {"class", "quota"}:
                self.fields[name] = forms.ChoiceField(label=_("Xếp loại"), choices=classes)
            if "award" in self.fields:  # a period has no awards
                self.fields["award"] = forms.ChoiceField(label=_("Danh hiệu"), choices=choices_of({}))
        elif not rules.terms:
            del self.fields["period"]

    def below(self) -> str:
        """Return `move_up` or `stay` for the units below one that withdraws or is disqualified; else nothing.

        The policy decides if it can, and otherwise the answer in this form.
        """
        if not self.is_bound or self.prefix not in MOVING_KEYS:
            return ""
        stated = self.rules.policy().get(MOVING_KEYS[self.prefix])
        return str(stated or self.cleaned_data.get("below", MOVE_UP))

    def clean(self) -> None:
        """Refuse a violation, a proposal or a decision that would decide nothing."""
        typed = self.cleaned_data
        is_proposal = self.prefix == "proposed" and not self.errors
        # An award for people needs a person, and one for units a unit. The column `unit` holds either.
        if is_proposal and typed["unit"] not in proposable(self.rules)[typed["award"]]:
            self.add_error("unit", _("Danh hiệu cá nhân thì chọn một người; danh hiệu tập thể thì chọn một đơn vị."))
        # A meeting's decision is about either an award or a class.
        if self.prefix == "decided" and not self.errors and bool(typed["award"]) == bool(typed["class"]):
            self.add_error("award", _("Chọn một danh hiệu hoặc một mức xếp loại, không chọn cả hai."))
        if self.prefix == "groups" and not self.errors:
            self._clean_group()

    def _clean_group(self) -> None:
        """Take the chosen group or the new one, and refuse a head under two classes of the agency."""
        typed = self.cleaned_data
        new_group = typed.pop("new_group")
        if bool(typed["group"]) == bool(new_group):
            raise forms.ValidationError({"group": _("Chọn một nhóm, hoặc chỉ ghi tên nhóm mới.")})
        stored = self.stored or {}
        namesakes = (group for group in stored if self.rules.group_title(group).casefold() == new_group.casefold())
        typed["group"] = typed["group"] or next(namesakes, new_group)
        if typed["group"] in HEADS_BY_CLASS:
            for other in HEADS_BY_CLASS:
                if other != typed["group"] and typed["unit"] in as_list(stored.get(other)):
                    message = _("Người này đã ở nhóm “{}”. Cơ quan chỉ có một xếp loại: hãy gỡ dòng ấy trước.")
                    raise forms.ValidationError({"group": message.format(self.rules.group_title(other))})

    def columns(self) -> list[forms.BoundField]:
        """Return the fields that the table of stored rows has a column for."""
        return [field for field in self.visible_fields() if field.name in self.table.columns]

    def rows(self) -> Iterator[tuple[list[str], list[object]]]:
        """Yield the cells of each stored row, with titles in place of ids, and what its removal takes along."""
        facts = self.rules.facts()
        titles = {column: dict(getattr(field, "choices", ())) for column, field in self.fields.items()}
        for column in titles.keys() & {
            "unit",
            "award",
            "class",
            "quota",
            "period",
        }:  # a stored row may name what is not offered
            titles[column] = titles_of(self.rules) | titles[column]
        if "group" in titles:
            titles["group"] |= {key: _dated_title(self.rules, key) for key in self.stored or {} if period_of(key)}
        if "from" in titles:  # a row that names no award, or `all`, gets the title of the empty choice: “All”
            titles["from"] |= dict.fromkeys((describe(None), "all"), titles["from"][""])
        for row in self.table.rows(self.stored):
            texts = {field.name: describe(row.get(field.name)) for field in self.columns()}
            sections = without_people(facts, {row["person"]}) if "person" in row else {}
            taken_along = [TABLES[name].title if name in TABLES else _("Kết quả kiểm phiếu") for name in sections]
            yield [titles[column].get(text, text) for column, text in texts.items()], taken_along

    def with_new_row(self) -> Any:
        """Return the section with the row of this form added, unless it has that row already."""
        row: Row = {column: str(value) for column, value in self.cleaned_data.items() if value}
        row.pop("below", None)  # that answer belongs to the policy, and is no column
        rows = self.table.rows(self.stored)
        if "person" in self.fields and "person" not in row:  # a new person, whose id is made from the name
            if any(row.items() <= stored.items() for stored in rows):  # already listed with the same details
                return self.stored
            row = {"person": new_id(row["title"], self.taken_ids), **row}
        if self.prefix == "groups" and self._periods_read_groups():
            return self._with_group(row["group"], lambda members: list(dict.fromkeys([*members, row["unit"]])))
        return self.table.section(rows if row in rows else [*rows, row], self.stored)

    def _periods_read_groups(self) -> bool:
        of_periods = self.rules.policy().get("periods")
        has_quota_by_group = any(
            rule.quota and (rule.quota.within == "group" or (rule.quota.of and rule.quota.of.kind == "group"))
            for term in self.rules.terms
            for rule in term.policy.classes
        )
        return has_quota_by_group or any(values_under("group", of_periods))

    def _with_group(self, group: str, change: Callable[[list[str]], list[str]]) -> Any:
        """Return the groups with one of them changed for the year, and for the periods from `counts_from` on."""
        periods = periods_from(self.rules, self.counts_from)
        return without_idle_lists(with_list_changed(self.stored or {}, group, change, self.rules, periods), self.rules)

    def without_row(self, position: str) -> Any:
        """Return the section without one of its rows."""
        rows = {str(place): row for place, row in enumerate(self.table.rows(self.stored))}
        row = rows.pop(position, None)
        if row and self.prefix == "groups" and self._periods_read_groups() and not period_of(row["group"]):
            return self._with_group(row["group"], lambda members: [unit for unit in members if unit != row["unit"]])
        return self.table.section(list(rows.values()), self.stored)


def _dated_title(rules: Rules, key: str) -> str:
    """Return the name of a group's list for some periods: “Leaders (January – June)” for `leaders@t1..t6`."""
    group, span = split_period(key)
    titles = (spoken(rules.names.get(name, name)) for name in span.split(".."))
    return f"{rules.group_title(group)} ({' – '.join(titles)})"


def _who_field(rules: Rules, name: str) -> forms.ChoiceField:
    """Return the field that picks the unit or person whom a row of the section *name* is about.

    Its label says whether the list has units, persons or both.
    """
    titles = candidates(rules)
    units = {registration.unit for registration in rules.bloc.registrations}
    offered = set(titles)
    if name in OF_UNITS_ONLY:
        offered = units
    elif name == "proposed":  # only those who can be proposed for some award
        offered = {who for ids in proposable(rules).values() for who in ids}
    label = _("Đơn vị, cá nhân")
    hint: Any = ""
    if offered == units:
        label = _("Đơn vị")
    elif offered.isdisjoint(units):  # only persons
        label = _("Cá nhân")
        hint = _("Chưa có tên trong danh sách thì ghi vào “Cá nhân được xét” trước.")
    choices = choices_of({who: title for who, title in titles.items() if who in offered})
    return forms.ChoiceField(label=label, choices=choices, help_text=hint)


def _from_field(rules: Rules) -> forms.ChoiceField:
    """Return the field that picks the award which a unit declines or is barred from.

    The empty choice means all awards, and also the elected offices, which its label then says.
    """
    awards = rules.bloc.awards.awards if rules.bloc.awards else ()
    everything: Any = _("Tất cả")
    hint: Any = ""
    if any(award.elected for award in awards):
        everything = _("Tất cả, kể cả chức danh được bầu")
        hint = _("Nếu vẫn được bầu thì chọn từng danh hiệu, mỗi danh hiệu một dòng.")
    choices = choices_of({award.id: award.title for award in awards}, everything)
    return forms.ChoiceField(label=_("Danh hiệu"), choices=choices, required=False, help_text=hint)


def _award_titles(rules: Rules, section: str) -> dict[str, cr.Text]:
    """Return the titles of the awards that a row of *section* can name, by their ids."""
    policy = rules.bloc.awards
    if policy and section == "earlier":  # past years: those already listed, and this year's classes and awards
        listed = {earlier.award: policy.title(earlier.award, "award") for earlier in policy.year.earlier or ()}
        return listed | {decision.id: decision.title for decision in policy.decisions}
    titles = {award.id: award.title for award in (policy.awards if policy else ())}
    if section == "proposed":  # only the awards for which somebody can be proposed
        return {award: titles[award] for award in proposable(rules)}
    return titles


def _suggested_kinds(rules: Rules) -> list[str]:
    """Return the kinds of violation that the conditions of awards name, in words."""
    return sorted({VIOLATION_WORDS.get(kind, kind) for kind in violation_kinds(rules.policy())} - {"any"})


def _fact_fields(rules: Rules, name: str) -> dict[str, forms.Field]:
    """Return a field for every column that any section has, with the choices that fit the section *name*."""
    policy = rules.bloc.awards
    awards = _award_titles(rules, name)
    decisions = {decision.id: decision.title for decision in (policy.decisions if policy else ())}
    classes = {rule.id: rule.title for rule in (policy.classes if policy else ())}
    reports = {report.id: report.title for report in (policy.due if policy else ())}
    groups = {"": "", **{group: rules.group_title(group) for group in (policy.year.groups if policy else ())}}
    kinds = _suggested_kinds(rules) if name == "violations" else []
    return {
        "unit": _who_field(rules, name),
        "award": forms.ChoiceField(label=_("Danh hiệu"), choices=choices_of(awards)),
        "from": _from_field(rules),
        "quota": forms.ChoiceField(label=_("Danh hiệu"), choices=choices_of(decisions)),
        "class": forms.ChoiceField(label=_("Xếp loại"), choices=choices_of(classes)),
        "report": forms.ChoiceField(label=_("Báo cáo"), choices=choices_of(reports)),
        "leader": forms.ChoiceField(label=_("Là lãnh đạo"), choices=(("false", _("không")), ("true", _("có")))),
        "period": forms.ChoiceField(label=_("Kỳ"), choices=choices_of({}, _("Cả năm")), required=False),
        "day": DayField(label=_("Ngày")),
        "kind": ValueField(
            label=_("Loại vi phạm"), required=True, help_text=", ".join(kinds), widget=SuggestingInput(kinds)
        ),
        "group": forms.ChoiceField(label=_("Nhóm"), choices=groups, required=False),
        "person": forms.SlugField(required=False, widget=forms.HiddenInput),
        "title": ValueField(label=_("Họ và tên"), required=True),
        "because": ValueField(label=_("Lý do"), required=True, help_text=READERS),
        "authority": ValueField(label=_("Cấp quyết định"), required=True),
        "year": ValueField(COUNT, label=_("Năm"), required=True, help_text=YEAR_OF_OFFICE),
        "count": ValueField(COUNT, label=_("Số người"), required=True),
        "at_most": ValueField(COUNT, label=_("Số lượng tối đa")),
        "percent": ValueField(AMOUNT, label=_("Tỷ lệ phần trăm")),
        "note": ValueField(label=_("Ghi chú"), help_text=READERS),
        "source": ValueField(label=_("Căn cứ")),
    }
