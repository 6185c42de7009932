"""The form that takes something from a publication: its awards as history, or a result as a figure or a group.

The publication becomes the source `self.name` in `self.links`. `self.records` has the sources that the year already
uses. The field `take` says which result is taken, as `KIND:ID` (`rank:`, `points:1.2`), and `into` where it goes, as
`figures:MEASURE` or `groups:GROUP`.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

import covenant_rules as cr
from django import forms
from django.http import Http404
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import new_id, put
from covenant_rules_server.forms.links import LinkingForm
from covenant_rules_server.forms.pasted_names import name_key
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.answers import FINAL, SELF
from covenant_rules_server.state.failed_records import LAST_YEAR
from covenant_rules_server.state.rules import as_list, recorded_standings
from covenant_rules_server.state.sources import is_year_end, publication_title, source_rounds
from covenant_rules_server.wording import printed_number, spoken

NEW_GROUP = "groups:"
ALL_UNITS = "all"
UNCHANGED = "="
OVER = {"": "", "sum": _("Cộng lại"), "mean": _("Lấy trung bình"), "percent": _("Tỷ lệ phần trăm")}


class NewLinkForm(LinkingForm):
    """One link to the publication *number*, and which unit there is which unit here."""

    title = _("Lấy thêm kết quả")

    earlier = forms.BooleanField(label=_("Tính xếp loại, khen thưởng ở đó là thành tích các năm trước"), required=False)

    def __init__(self, *arguments: Any, number: str, **options: Any) -> None:
        if number not in options["publications"]:
            raise Http404
        self.publication = options["publications"][number]
        self.source = recorded_standings(bytes(self.publication.record)).bloc
        super().__init__(*arguments, **options)

    def add_fields(self) -> None:
        """Offer the results of the source, and the figures and groups of this year."""
        rules = self.draft.rules
        self.intro = publication_title(self.publication)
        # If the year already draws on that round, the source keeps its name.
        self.name = source_rounds(self.year, rules).get(self.publication.round_id) or self._new_name()
        self.results = _results_of(self.source)
        groups = {f"groups:{name}": rules.group_title(name) for name in rules.facts().get("groups") or {}}
        measures = {f"figures:{name}": spoken(measure.title) for name, measure in rules.bloc.covenant.measures.items()}
        # Where the result can go, under two headings: a new or existing group of units, or a figure.
        targets: dict[Any, Any] = {
            "": "",
            _("Nhóm"): {NEW_GROUP: _("Nhóm mới, dùng làm điều kiện khen thưởng"), **groups},
            _("Số liệu"): measures,
        }
        self.fields["take"] = forms.ChoiceField(label=_("Lấy gì ở đó"), choices=self.results, required=False)
        self.fields["into"] = forms.ChoiceField(label=_("Ghi vào đâu ở năm này"), choices=targets, required=False)
        self.fields["over"] = forms.ChoiceField(
            label=_("Khi một đơn vị ứng với nhiều đơn vị ở đó"), choices=OVER, required=False
        )
        self.fields["rounds"] = forms.BooleanField(label=_("Làm tròn nếu số lấy về có nhiều số lẻ hơn"), required=False)
        self._add_matches()

    def edit(self) -> Draft:
        """Add the source and the link."""
        typed = self.cleaned_data
        if bool(typed["take"]) != bool(typed["into"]):  # each needs the other
            raise forms.ValidationError({"into" if typed["take"] else "take": _("Xin chọn một mục.")})
        if not (typed["take"] or typed["earlier"] or self.name in self.records):  # nothing would use a new source
            raise forms.ValidationError({"take": _("Xin chọn một mục.")})
        put(self.use_publication(self.name, self.publication), "match", self._typed_matches())
        if typed["earlier"]:  # its classes and awards count as those of past years
            self.links["earlier"] = list(dict.fromkeys([*as_list(self.links.get("earlier")), self.name]))
        if not typed["take"]:  # only the past years or the matches were edited
            return self.with_links()

        section, _colon, target = typed["into"].partition(":")
        if not target:  # a new group, named after the result that is taken
            target = new_id(self.results[typed["take"]], self.draft.rules.facts().get("groups") or ())
        self.links.setdefault(section, {})[target] = self._link(is_group=section == "groups")
        if section == "groups":  # the awards must declare the group, so that their conditions can name it
            title = cr.Text.same(self.results[typed["take"]])
            return self.with_links(awards=self.draft.rules.policy_with_group(target, title))
        return self.with_links()

    def _new_name(self) -> str:
        """Return a name for a new source, made from its title.

        The bloc's own last year gets the name that "Copy to next year" uses, so that its links are carried on.
        """
        theirs = self.publication.round.year
        is_before = theirs.edition.isdecimal() and str(int(theirs.edition) + 1) == self.year.edition
        is_last_year = is_before and theirs.title == self.year.title and is_year_end(self.publication)
        return new_id(LAST_YEAR if is_last_year else theirs.title, self.links["sources"])

    def _link(self, *, is_group: bool) -> dict[str, Any]:
        """Return the typed link as the file has it, such as `{"from": NAME, "take": "points", "of": "1.2"}`."""
        typed = self.cleaned_data
        take, _colon, result_id = typed["take"].partition(":")
        link: dict[str, Any] = {"from": self.name, "take": take}
        if take == "first":  # the file has no such kind, and writes it as “its rank is 1”
            link |= {"take": "rank", "is": "1"}
        elif is_group and take not in ("class", "award"):  # a group needs a yes or no, and the others are numbers
            raise forms.ValidationError({"into": _("Nhóm chỉ lập được từ hạng nhất, xếp loại hoặc khen thưởng.")})
        put(link, "of", result_id)
        put(link, "over", typed["over"])  # how several units there make one value here
        if typed["rounds"] and not is_group:
            link["rounding"] = "half_up"
        if take == "figure" and is_year_end(self.publication):
            # It counts here only at the year's end, since half a year is not compared with a whole one.
            link["stages"] = [SELF, FINAL]
        return link

    def _add_matches(self) -> None:
        """Work out which units of the source stand for each unit here, and ask the head where that is not obvious.

        The result goes into `self.matches`. It is obvious if just one unit there has the same name. A new source is
        matched by names and not by ids, since Tân Thạnh and Tân Thành get the same id.
        """
        their_titles = {registration.unit: registration.title for registration in self.source.registrations}
        by_name = _units_by_unique_name(their_titles)
        stored = (self.links["sources"].get(self.name) or {}).get("match") or {}
        free_ids = their_titles.keys() - _claimed_ids(stored)  # these stand for the unit here with the same id

        choices: dict[str, Any] = {"": _("Không có"), ALL_UNITS: _("Tất cả")}
        choices |= {unit: spoken(title) for unit, title in their_titles.items()}
        self.matches: dict[str, list[str]] = {}
        fields = {}
        for registration in self.draft.rules.bloc.registrations:
            unit = registration.unit
            namesake = by_name.get(name_key(registration.title.vi), [])
            matched = namesake
            if self.name in self.records:  # a source that is already in use keeps its matches
                matched = as_list(stored.get(unit, unit if unit in free_ids else None))
            self.matches[unit] = matched
            if not matched or matched != namesake:  # it has no partner, or one of another name: ask
                fields[f"match:{unit}"] = _match_field(registration.title, choices, matched)
        self.add_section(_("Các đơn vị không trùng tên ứng với đơn vị nào ở đó"), fields)

    def _typed_matches(self) -> dict[str, list[str]]:
        """Return the source's `match`: for each unit here, the units there that the head chose or left as they were.

        A unit that is matched to its own id needs no entry, unless another unit is matched to that id too.
        """
        matches = dict(self.matches)
        for unit in matches:
            chosen = self.cleaned_data.get(f"match:{unit}", UNCHANGED)
            if chosen != UNCHANGED:
                matches[unit] = [chosen] if chosen else []
        times = Counter(name for names in matches.values() for name in names)
        return {unit: names for unit, names in matches.items() if names != [unit] or times[unit] > 1}


def _units_by_unique_name(titles: dict[str, cr.Text]) -> dict[str, list[str]]:
    """Return each unit, as a list of one, under its name. A name that two units share identifies neither."""
    times = Counter(name_key(title.vi) for title in titles.values())
    return {name_key(title.vi): [unit] for unit, title in titles.items() if times[name_key(title.vi)] == 1}


def _claimed_ids(match: dict[str, Any]) -> set[str]:
    """Return the ids of the source's units that a stored *match* names as the only partner of some unit here."""
    return {partners[0] for partners in map(as_list, match.values()) if len(partners) == 1}


def _match_field(title: cr.Text, choices: dict[str, Any], matched: list[str]) -> forms.ChoiceField:
    """Return the list in which the head picks a unit's partner in the source, which is *matched* so far."""
    # The list picks one unit, so a match with several can only be kept.
    keep_choice = {UNCHANGED: _("Giữ nguyên")} if len(matched) > 1 else {}
    return forms.ChoiceField(
        label=spoken(title),
        choices=choices | keep_choice,
        initial=UNCHANGED if keep_choice else "".join(matched),
        required=False,
    )


def _results_of(source: cr.Bloc) -> dict[str, str]:
    """Return the choices of the field `take`: the title of each result of a source, by `KIND:ID`."""
    covenant = source.covenant
    results = {"": "", "points:": _("Tổng điểm"), "rank:": _("Hạng"), "first:": _("Xếp hạng nhất")}
    if covenant.scale:  # a per cent needs the total of the standard points
        results["percent:"] = _("Phần trăm của tổng điểm chuẩn")
    if policy := source.awards:
        results |= {f"class:{rule.id}": spoken(rule.title) for rule in policy.classes}
        results |= {f"award:{rule.id}": spoken(rule.title) for rule in policy.awards if not rule.to_people}
    for name, node in covenant.nodes.items():
        results[f"points:{name}"] = _("Điểm của {} {}").format(printed_number(name), spoken(node.title))
    # A figure is offered for each period, as in `figure:rate@q1`, or once if the covenant has no periods.
    periods = {f"@{period.id}": f", {spoken(period.title)}" for period in covenant.periods} or {"": ""}
    for name, measure in covenant.measures.items():
        for suffix, period in periods.items():
            results[f"figure:{name}{suffix}"] = f"{_('Số liệu')}: {spoken(measure.title)}{period}"
    return {key: str(title) for key, title in results.items()}
