"""The definition of next year, started from this one."""

from __future__ import annotations

import re
from calendar import monthrange
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from functools import partial
from typing import Any

from covenant_rules.compiled.baselines import BASELINE_SUFFIX
from covenant_rules.compiled.bloc import Bloc, shared_covenant, tie_and_award_figures
from covenant_rules.compiled.covenant import measures_needed_by
from covenant_rules.compiled.switches import id_at_period
from covenant_rules.compiler.structuring import IDENTIFIER, fields_by_key
from covenant_rules.files.definition import definition
from covenant_rules.files.links.meaning import whole_year_links
from covenant_rules.files.links.movements import (
    ended_movements,
    lasts_several_years,
    running_movements,
)
from covenant_rules.files.links.structuring import LAST_YEAR, THIS_YEAR, YEAR
from covenant_rules.formula.amounts import compound_amount, split_amount
from covenant_rules.formula.quantity import parse_date
from covenant_rules.model.converters import to_names
from covenant_rules.model.covenant import Registration
from covenant_rules.model.lifetimes import Lifetime, lifetime_of
from covenant_rules.model.links import Source
from covenant_rules.model.policy import Facts
from covenant_rules.model.terms import DEFAULT_EDITION, REGISTERED, Dates
from covenant_rules.rules.indicators import TARGET
from covenant_rules.rules.ready import Ready, common_setting_name, placeholders
from covenant_rules.text.diagnostics import Diagnostic, NumberError, SpecError, diagnostic
from covenant_rules.text.language import Text
from covenant_rules.text.names import distinct_ids
from covenant_rules.text.stages import FINAL, SELF, find_stage, stage_key, year_end_stages
from covenant_rules.text.unit_names import UnitNames
from covenant_rules.wording.methods import span_text

NO_YEAR_IN_EDITION = "E476"
PROLONGED = "W590"

DAY = r"\d{4}-\d\d-\d\d|\d{1,2}/\d{1,2}/\d{4}"
# Prose, and the days from which a line is in force.
UNDATED_KEYS = ("id", "title", "source", "because", "owner", "documents", "valid")
_CITED_YEAR = (
    r"\b(?:theo(?! khối| cụm)|luật|nghị định|nghị quyết|quyết định|thông tư|chỉ thị"
    r"|kế hoạch số|đề án|đến năm"
    rf"|under|law|act|decree|resolution|decision|circular|towards)\b.*{YEAR}"
)

Values = dict[str, Any]


def next_year(
    bloc: Bloc, edition: str | None = None, *, warnings: list[Diagnostic] | None = None
) -> dict[str, Any]:
    """Return the parts of the following year, as `definition` does.

    Dates move by a year, and so does the year in the title of an award, a ballot or a report.
    Targets, those in slots too, ballots, violations and units that have ended are left behind.
    A target in a slot becomes `registered`, unless a ready criterion needs its number, such as for a limit.
    The part `links` takes from the source `last-year` its awards, and for each measure `x_before`
    its figure `x`, at every stage but the mid-year review.
    If a stage corrects `final`, give its standings or record as that source; the bloc gives `final`, with a warning.
    A themed movement that is still running stays linked. One that has ended is dropped, so its figures are open.
    Other sources lose their paths, since those are of the old year.
    A movement of several years has no following year: *warnings* is told that the new dates would prolong it.

    Raises:
        SpecError: no *edition* is given, and the old one names no year. For the edition "1", the title may name it.

    >>> import covenant_rules as cr
    >>> old = cr.load("specs/kien-giang/cum-1/2017-illustration")
    >>> parts = cr.next_year(old)
    >>> new = cr.load(parts.pop("covenant"), **parts, sources={"last-year": old})
    >>> new.covenant.edition
    '2018'
    """
    parts = definition(bloc)
    old_edition = dated_edition(bloc, edition)
    old_years = [int(year) for year in re.findall(YEAR, old_edition)]
    if edition is None and not old_years:
        raise SpecError(diagnostic(NO_YEAR_IN_EDITION, edition=bloc.covenant.edition))
    if warnings is not None and lasts_several_years(bloc.covenant):
        days = Text.each(partial(span_text, bloc.covenant.year))
        warnings.append(diagnostic(PROLONGED, days=days))
    covenant = _move_dates(parts["covenant"])
    covenant["edition"] = edition or _move_years(old_edition, old_years)
    covenant["title"] = _move_years(covenant["title"], old_years)
    for period in covenant.get("periods", ()):
        period["title"] = _move_years(period["title"], old_years)
        if "valid" in period:
            period["valid"] = _move_dates(period["valid"])
    ended = _ended_units(bloc)
    new_ids = {}
    if parts["registrations"] is None and bloc.registrations and not bloc.links.member_blocs:
        # The reports named the units, and only registered ones can be linked.
        names = [unit.unit for unit in bloc.registrations if not IDENTIFIER.fullmatch(unit.unit)]
        new_ids = distinct_ids(names)
        units = [
            {"unit": new_ids.get(unit.unit, unit.unit), "title": unit.title.vi}
            for unit in bloc.registrations
        ]
        parts["registrations"] = {"covenant": bloc.covenant.id, "units": units}
    links = _next_links(parts, bloc, ended)
    if links and new_ids:
        links["sources"][LAST_YEAR]["match"] = {new: old for old, new in new_ids.items()}
    return {
        "covenant": covenant,
        "registrations": _next_registrations(parts["registrations"], bloc, ended),
        "awards": _next_awards(parts["awards"], old_years, ended),
        "links": links,
    }


def dated_edition(bloc: Bloc, following: str | None = None) -> str:
    """Return the covenant's edition; for the default one, the year or school year that its title names.

    The year of a cited law or goal does not count, nor one that the *following* edition does not follow.
    """
    covenant = bloc.covenant
    title = covenant.title.vi
    years = sorted(set(re.findall(YEAR, title)))
    if covenant.edition != DEFAULT_EDITION or not years or int(years[-1]) - int(years[0]) > 1:
        return covenant.edition
    if re.search(_CITED_YEAR, title.lower()):
        return covenant.edition
    if following and not all(str(int(year) + 1) in str(following) for year in years):
        return covenant.edition
    return "-".join(years)


def _move_years(title: Any, years: list[int]) -> Any:
    if isinstance(title, dict):
        return {language: _move_years(text, years) for language, text in title.items()}

    def move(match: re.Match[str]) -> str:
        year = int(match[0])
        return str(year + 1 if year in years else year)

    return re.sub(YEAR, move, title)


def _move_dates(value: Any, *, ends_a_span: bool = False) -> Any:
    if isinstance(value, dict):
        # A band of dates is a key.
        return {
            _move_dates(key): inner
            if key in UNDATED_KEYS
            else _move_dates(inner, ends_a_span=key == "to")
            for key, inner in value.items()
        }
    if isinstance(value, list):
        return [_move_dates(inner) for inner in value]
    return value and re.sub(DAY, partial(_a_year_later, ends_a_span=ends_a_span), value)


def _a_year_later(match: re.Match[str], *, ends_a_span: bool) -> str:
    try:
        day = parse_date(match[0])
        last = monthrange(day.year + 1, day.month)[1]
        # A period that ended with February still does; a deadline keeps its day.
        if ends_a_span and day.day == monthrange(day.year, day.month)[1]:
            return date(day.year + 1, day.month, last).isoformat()
        return date(day.year + 1, day.month, min(day.day, last)).isoformat()
    except (NumberError, ValueError):
        return match[0]


def _ended_units(bloc: Bloc) -> set[str]:
    last_day = bloc.covenant.year.last or date.min
    return {
        registration.unit
        for registration in bloc.registrations
        if (registration.active.last or date.max) <= last_day
        and registration.unit not in bloc.covenant.jurors.values()  # the covenant still names it
    }


def _next_registrations(old: Values | None, bloc: Bloc, ended: set[str]) -> Values | None:
    if old is None:
        return None
    registrations = {registration.unit: registration for registration in bloc.registrations}
    units = []
    for old_unit in old["units"]:
        if old_unit["unit"] in ended:
            continue
        unit = _carried_over(old_unit, Registration)
        units.append(unit)
        if "slots" in unit:
            unit["slots"] = _without_targets(_move_dates(unit["slots"]), bloc.covenant.ready)
        registration = registrations.get(unit["unit"])
        if registration is None:  # it has only now got an id
            continue
        if last_post := registration.posts.get(bloc.covenant.period_ids[-1]):
            unit["post"] = last_post
        if not registration.ranked and _is_newcomer(registration.active, bloc.covenant.year):
            del unit["ranked"]
            del unit["because"]
    return {**_move_dates({**old, "units": []}), "units": units}


def _carried_over(values: Values, kind: type) -> Values:
    """Return what is left in the next year of *values*, which write the model class *kind*."""
    fields = fields_by_key(kind)
    carried = {}
    for key, value in values.items():
        lifetime = lifetime_of(fields[key])
        if lifetime is Lifetime.EMPTIED:
            carried[key] = type(value)()
        elif lifetime is not Lifetime.ONE_YEAR:
            carried[key] = value
    return carried


def _is_newcomer(active: Dates, year: Dates) -> bool:
    """Say whether a unit was founded in the course of *year*, so that the next is its first whole one."""
    return active.after(year.first) and not active.after(year.last)


def _without_targets(value: Any, ready: Mapping[str, Ready]) -> Any:
    """Return what fills slots, with each number that is a target left to be registered anew."""
    if isinstance(value, list):
        return [_without_targets(inner, ready) for inner in value]
    if not isinstance(value, dict):
        return value
    carried = {key: _without_targets(inner, ready) for key, inner in value.items()}
    settings = carried.get("with") or {}
    used = ready.get(carried.get("use", ""))
    for name, setting in settings.items():
        is_target = name == TARGET if used is None else _is_open_target(used, name)
        if is_target and isinstance(setting, str) and _is_amount(setting):
            settings[name] = REGISTERED
    return carried


def _is_amount(text: str) -> bool:
    return bool(split_amount(text)[0] or compound_amount(text))


def _is_open_target(ready: Ready, setting: str) -> bool:
    """Say whether *setting* is the target of a ready criterion, by any name, and units can register it."""
    fixed = _fixed_settings([ready.definition, *ready.optional.values()])
    is_fixed = any(common_setting_name(ready, name) == TARGET for name in fixed)
    return common_setting_name(ready, setting) == TARGET and not is_fixed


def _fixed_settings(lines: Iterable[Mapping[str, Any]]) -> Iterator[str]:
    """Yield the settings of a ready criterion that are more than a plain setting of one of its *lines*."""
    for line in lines:
        for key, value in line.items():
            if key in ("lines", "best_of", "mean", "sum"):
                yield from _fixed_settings(value)
            elif key == "with":
                nested = [setting for setting in value.values() if not isinstance(setting, str)]
                yield from placeholders(nested)
            else:
                yield from placeholders(value)


def _next_awards(old: Values | None, old_years: list[int], ended: set[str]) -> Values | None:
    if old is None:
        return None
    awards: Values = _move_dates(old)
    _move_titles(awards, old_years)
    facts = _carried_over(old.get("facts") or {}, Facts)
    people = facts.get("people", [])
    gone = ended | {person["person"] for person in people if person["unit"] in ended}
    people[:] = [person for person in people if person["person"] not in gone]
    for members in facts.get("groups", {}).values():
        members[:] = [who for who in members if who not in gone]
    for unit in ended:
        facts.get("staff", {}).pop(unit, None)
    return awards | {"facts": facts}


def _move_titles(awards: Values, old_years: list[int]) -> None:
    """Give next year's titles to the elections, ballots, awards and reports that name their year."""
    # Heads are elected for the year after.
    years_of_office = [*old_years, *(year + 1 for year in old_years)]
    elections = awards.get("elections", ())
    for election in elections:
        election["title"] = _move_years(election["title"], years_of_office)
    electing = {election["ballot"] for election in elections}
    for section in ("ballots", "awards", "reports"):
        for entry in awards.get(section, ()):
            if "title" not in entry:
                continue
            if section == "ballots" and entry["id"] in electing:
                entry["title"] = _move_years(entry["title"], years_of_office)
            elif _names_only(entry["title"], old_years):
                entry["title"] = _move_years(entry["title"], old_years)


def _names_only(title: str | Values, years: list[int]) -> bool:
    """Say whether *title* names no other year, as a longer span does, and cites no law or goal of one."""
    texts = title.values() if isinstance(title, dict) else [title]
    for text in texts:
        named = {int(year) for year in re.findall(YEAR, text)}
        if not named <= set(years) or re.search(_CITED_YEAR, text.lower()):
            return False
    return True


def _next_figures(figures: Values, bloc: Bloc) -> Values:
    """Return the written links of *figures*, and one for each baseline that has none."""
    covenant = bloc.covenant
    year_end = year_end_stages([*bloc.stages, *covenant.corrects, *covenant.corrects.values()])
    if bloc.links.shape is not None:
        for name in whole_year_links(bloc, bloc.links.shape):
            figures[name]["stages"] = list(year_end)
    for name, baseline in covenant.measures.items():
        figure = name.removesuffix(BASELINE_SUFFIX)
        measure = covenant.measures.get(figure)
        if (
            figure == name
            or name in figures
            or not measure
            or measure.quantity != baseline.quantity
        ):
            continue
        for period in covenant.period_ids:
            link: Values = {"from": LAST_YEAR, "take": "figure", "of": id_at_period(figure, period)}
            if period is None:  # a period is compared with the same period at every stage
                link["stages"] = list(year_end)
            if baseline.merge:  # a mean or a share of the predecessors' figures has more decimals
                link["rounding"] = str(covenant.rounding.mode)
            figures.setdefault(id_at_period(name, period), link)
    return figures


def _measures_of_ended(bloc: Bloc, ended: set[str]) -> set[str]:
    """Return the measures that only the indicators of *ended* units read; next year may lack them."""
    if not ended:
        return set()
    gone: set[str] = set()
    kept = set(tie_and_award_figures(bloc))
    for registration in bloc.registrations:
        measures = gone if registration.unit in ended else kept
        for line in shared_covenant(bloc.covenant, registration).lines:
            measures.update(measures_needed_by(line.formula, bloc.covenant))
    return gone - kept


def _next_links(parts: Values, bloc: Bloc, ended: set[str]) -> Values | None:
    covenant = bloc.covenant
    links: Values = parts.get("links") or {"sources": {}}
    if parts["registrations"] is None and "units" not in links:
        return None  # only registered units can be linked
    movements = ended_movements(bloc)
    _unlink_groups(links, parts["awards"], movements)
    figures = _without_sources(_next_figures(links.pop("figures", {}), bloc), movements)
    gone = _measures_of_ended(bloc, ended)
    figures = {name: link for name, link in figures.items() if name.partition("@")[0] not in gone}
    if figures:
        links["figures"] = figures
    links.pop("earlier", None)  # the old year hands on what it knew
    if bloc.awards is not None and covenant.year.first is not None:
        links["earlier"] = LAST_YEAR
    links["sources"] = _next_sources(links, bloc, ended)
    if LAST_YEAR in links["sources"] and (deciding := _stage_to_name(bloc)):
        links["sources"][LAST_YEAR]["stage"] = deciding
    if LAST_YEAR in links["sources"] and ended:
        links["sources"][LAST_YEAR]["match"] = {unit: [] for unit in sorted(ended)}
    if LAST_YEAR in links["sources"] and figures:
        links["sources"][LAST_YEAR]["mergers"] = "true"
    return links if links["sources"] else None


def _without_sources(section: Values, dropped: set[str]) -> Values:
    """Return the links of figures or groups without the *dropped* sources; a link that has no other goes."""
    kept = {}
    for name, link in section.items():
        sources = to_names(link["from"])
        remaining = [source for source in sources if source not in dropped]
        if len(remaining) == len(sources):
            kept[name] = link
        elif remaining:
            kept[name] = link | {"from": remaining}
    return kept


def _unlink_groups(links: Values, awards: Values | None, dropped: set[str]) -> None:
    """Make an empty group of each that only *dropped* sources filled, since conditions still name it."""
    linked = links.get("groups")
    if not linked or awards is None:
        return
    links["groups"] = _without_sources(linked, dropped)
    for name in sorted(linked.keys() - links["groups"].keys()):
        facts = awards.get("facts") or {}
        groups = {name: [], **(facts.get("groups") or {})}
        awards["facts"] = facts | {"groups": groups}


def _stage_to_name(bloc: Bloc) -> str | None:
    """Return the appraisal that decided a year without `final`. A link finds any other stage by itself."""
    if find_stage(FINAL, bloc.stages):
        return None  # to name a correction would refuse the record of `final` that a program gives
    stage = bloc.deciding_stage
    if stage is None or len(bloc.stages) == 1 or stage_key(stage) == SELF:
        return None
    return stage


def _next_sources(links: Values, bloc: Bloc, ended: set[str]) -> Values:
    uses = [links.get("earlier", []), links.get("units", [])]
    for section in ("figures", "groups"):
        uses += [link["from"] for link in links.get(section, {}).values()]
    units = UnitNames(
        {registration.unit: registration.title for registration in bloc.registrations}
    )
    running = running_movements(bloc)
    sources: Values = {}
    for names in uses:
        for name in [names] if isinstance(names, str) else names:
            old = {} if name == LAST_YEAR else links["sources"][name]
            source = _carried_over(old, Source)
            sources[name] = source
            if "match" in source:
                match = source["match"]
                source["match"] = {unit: match[unit] for unit in _without(match, ended, units)}
            if name in running and "path" in old:
                source["path"] = old["path"]
            if old.get("path") in THIS_YEAR:
                source["path"] = old["path"]
                for unit, staff in source.get("match", {}).items():
                    source["match"][unit] = _without(to_names(staff), ended, units)
    return sources


def _without(names: Iterable[str], gone: set[str], index: UnitNames) -> list[str]:
    return [name for name in names if index.id_for(name) not in gone]


def next_path(path: str, bloc: Bloc) -> str:
    """Return the *path* of a source of *bloc* with the following year in place of its own."""
    years = [int(year) for year in re.findall(YEAR, dated_edition(bloc))]
    return "/".join(_move_years(part, years) for part in path.split("/"))
