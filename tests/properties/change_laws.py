"""Six laws of a year in which something changes. Each compares two years, and so needs no reference.

Each draws its year from a tape.
"""

import json
from contextlib import redirect_stderr, redirect_stdout
from copy import deepcopy
from io import StringIO
from pathlib import Path
from random import Random
from tempfile import TemporaryDirectory

import yaml
from attrs import evolve
from tests.office.output.reading import printed
from tests.properties import dated_years as years
from tests.properties import paper_figures
from tests.properties.dated_years import all_results, assert_equal, copy_of, dicts_in, draw_dated_year, terms_of
from tests.properties.pooled_names import with_pooled_names
from tests.support.years import load_without_lints as load

import covenant_rules as cr
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli import run
from covenant_rules._office.terminal.impact import print_impact
from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.drawing import REASON
from covenant_rules._testing.years.period_rules import rules_by_term
from covenant_rules._testing.years.periods import is_in_force, period_ids, periods_in, post_in
from covenant_rules._testing.years.year import BlocYear, report_row

TOTAL_DOES_NOT_FOLLOW = "E543"
THE_SAME = "The two editions are the same."


def load_folder(folder, year):
    return inspect_files(Files.of(folder), year.registry, wants_advice=False).require_bloc()


# 1. A change that changes nothing


def an_empty_change_changes_nothing(tape):
    """A criterion ends and its copy begins, an entry of rules is split, and a group gets a dated copy of its list.

    Totals, classes and awards stay, and so does all that accounts, papers and links say of a content.
    """
    year = draw_dated_year(tape, such_that=renewable_criteria)
    name = tape.of(renewable_criteria(year))["id"]
    year = naming_the_content_of(name, year)
    since = tape.of(period_ids(year.covenant)[1:])
    changed = with_dated_copy_of_a_group(with_split_rules(with_renewed_criterion(year, name, since), tape), tape)
    blocs = load(year), load(changed)
    assert_equal(all_results(year, blocs[0]), all_results(changed, blocs[1]), "other results")

    paper = tape.of(paper_figures.PAPERS)
    # Only the year has a covenant to sign.
    term = None if paper is paper_figures.in_covenant_to_sign or tape.one_in(2) else tape.of(terms_of(year))
    before, after = (cr.score(bloc, period=term) for bloc in blocs)
    for read in (paper_figures.in_accounts, paper_figures.in_reasons, paper):
        assert_equal(read(before), read(after), read.__name__)
    assert_equal(*(linked_shares(year, bloc) for bloc in blocs), "other linked figures")


def renewable_criteria(year):
    """Return the criteria that may end and begin anew: those without dates that are no slot, and under no heading."""
    criteria = (criterion for content in year.covenant["contents"] for criterion in content["criteria"])
    return [criterion for criterion in criteria if not criterion.keys() & {"criteria", "registered", "valid"}]


def content_of(name, year):
    return next(
        content for content in year.covenant["contents"] if any(node["id"] == name for node in nodes_of(content))
    )


def naming_the_content_of(name, year):
    """Return *year* in which no condition, tie-breaker or points for the year name the criterion, or every criterion."""
    year = copy_of(year)
    content = content_of(name, year)["id"]
    breakers = year.covenant["ranking"]["tie_breakers"]
    breakers[:] = [each for each in breakers if isinstance(each, str) or name not in each.values()]
    for document in dicts_in(year.awards):
        for kind in document.keys() & {"points", "percent"}:
            if isinstance(document[kind], dict) and document[kind]["of"] == name:
                document[kind] = document[kind] | {"of": content}
        if "weakest" in document:
            document["weakest"]["of"] = "contents"
        if "floors" in document:
            document["floors"] = {"contents": 50}
    for_the_year = [f"{kind}:{name}" for kind in ("agreed", "points", "self_score")]
    return evolve(year, rows=[row for row in year.rows if row["measure"] not in for_the_year])


def with_renewed_criterion(year, name, since):
    """Return *year* in which the criterion *name* ends, and one with all its settings begins in the period *since*."""
    year = copy_of(year)
    covenant, periods = year.covenant, period_ids(year.covenant)
    number = periods.index(since)

    def renamed(text):
        """Return an id of the criterion, of one of its lines or of a row about them, as that of the copy."""
        return text.replace(name, f"{name}.again", 1) if years.part_of(text) == name else text

    criteria = content_of(name, year)["criteria"]
    old = next(criterion for criterion in criteria if criterion["id"] == name)
    new = deepcopy(old) | {
        "title": f"Mục {name}.again",
        "valid": {"from": covenant["periods"][number]["valid"]["from"]},
    }
    old["valid"] = {"to": covenant["periods"][number - 1]["valid"]["to"]}
    for document in dicts_in(new):
        document.update({key: renamed(document[key]) for key in document.keys() & {"id", "only_if"}})
    criteria.insert(criteria.index(old) + 1, new)
    for own in covenant.get("posts", {}).values():
        if name in own:
            own.append(new["id"])
    for unit in year.registrations["units"]:
        if targets := unit.get("targets"):
            targets |= {renamed(line): own for line, own in targets.items()}

    rows = []
    for row in year.rows:
        of_the_copy = row | {"measure": renamed(row["measure"])}
        if of_the_copy != row and not years.period_of(row):  # an exemption or a waiver for the whole year
            rows += [row, of_the_copy]
        else:
            rows.append(of_the_copy if years.period_of(row) in periods[number:] else row)
    return evolve(year, rows=rows)


def with_split_rules(year, tape):
    """Return *year* in which one entry of `periods` has become two equal ones."""
    year = copy_of(year)
    entry = tape.of(year.awards["periods"])
    terms = entry.get("of", period_ids(year.covenant))
    if len(terms) > 1:
        cut = 1 + tape.below(len(terms) - 1)
        year.awards["periods"].append(deepcopy(entry) | {"of": terms[cut:]})
        entry["of"] = terms[:cut]
    return year


def with_dated_copy_of_a_group(year, tape):
    """Return *year* with the list of a group that never changes written again for its last terms."""
    groups = year.awards["facts"]["groups"]
    changing = {key.partition("@")[0] for key in groups if "@" in key}
    name = tape.of([key for key in groups if "@" not in key and key not in changing])
    span = f"{periods_in(tape.of(terms_of(year)), year.covenant)[0]}..{period_ids(year.covenant)[-1]}"
    return years.with_facts(year, groups=groups | {f"{name}@{span}": groups[name]})


def linked_shares(year, bloc):
    """Return the per cent in each content that a link takes from *bloc*, by unit and content."""
    contents = [content["id"] for content in year.covenant["contents"]]
    share = {"unit": "number", "low": -(10**15), "high": 10**15, "decimals": 4}
    criteria = [
        {"id": f"c{name}", "title": name, "points": 1, "rule": "core.banded", "from": {"value": f"m{name}"}}
        | {"with": {"table": {"< 50": 0, ">= 50": 1}}}
        for name in contents
    ]
    covenant = {key: year.covenant[key] for key in ("edition", "title", "year")} | {
        "covenant": "linked",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "when_missing": "pending",
        "measures": {f"m{name}": {"title": name, **share} for name in contents},
        "contents": [{"id": "1", "title": "All", "points": len(contents), "criteria": criteria}],
    }
    link = {"from": "source", "take": "percent", "rounding": "half_up"}
    links = {
        "sources": {"source": {"path": "source"}},
        "units": "source",
        "figures": {f"m{name}": link | {"of": name} for name in contents},
    }
    linked = cr.load(covenant, links=links, sources={"source": bloc}, registry=year.registry)
    return {(report.unit, name): value for report in linked.reports for name, value in report.values.items()}


# 2. Order


def the_order_of_a_dated_year_changes_nothing(tape):
    """Units, rows, groups, entries of rules and dated periods may be listed in any order."""
    year = draw_dated_year(tape)
    dice = Random(tape.below(256))
    other = copy_of(year)
    lists = [other.covenant["periods"], other.rows, other.tasks, other.awards["periods"]]
    lists += [entry["of"] for entry in other.awards["periods"] if "of" in entry]
    groups = other.awards["facts"]["groups"]
    lists += groups.values()
    if "'listed'" not in str((year.covenant["ranking"], year.awards)):
        lists.append(other.registrations["units"])
    for items in lists:
        dice.shuffle(items)
    other.awards["facts"]["groups"] = dict(dice.sample(list(groups.items()), len(groups)))
    for unit in other.registrations["units"]:
        if isinstance(unit.get("post"), dict):
            unit["post"] = dict(reversed(unit["post"].items()))
    assert_equal(all_results(year), all_results(year, load(other)), "order decided")


# 3. Next year


def next_year_has_the_last_rules(tape):
    """After a changed year comes the same as after one that had its last rules all along. That one keeps its rules."""
    year = draw_dated_year(tape, ["awards", "juries", "parts"], lambda year: any(last_figures(year).values()))
    unchanged = with_last_rules(year)
    figures = figures_for_every_period(year, tape)
    expected = with_reports_of_next_year(unchanged, unchanged, figures)
    for name, old_year in (("a changed year", year), ("an unchanged year", unchanged)):
        following = with_reports_of_next_year(next_year_of(old_year), unchanged, figures)
        assert terms_of(following) == terms_of(expected), f"other terms after {name}"
        assert_equal(all_results(expected), all_results(following), f"other results after {name}")


def with_last_rules(year):
    """Return *year* as if it had its last table, rules, groups, posts and units all along. It has no reports."""
    periods = period_ids(year.covenant)
    last_day = year.covenant["year"]["to"]
    remaining = [unit["unit"] for unit in years.units_of(year) if unit.get("active", {}).get("to", "9") > last_day]
    year = years.with_only_units(years.with_table_of(year, periods[-1]), remaining)
    for unit in year.registrations["units"]:
        if "post" in unit:
            unit["post"] = post_in(unit, periods[-1], year.covenant)
        for key in ("merged_from", "merged_in", "former_names", "shares", "active"):
            unit.pop(key, None)
    for line in dicts_in([year.covenant["contents"], year.registrations]):
        if "valid" in line:  # one that has ended is in force on no day, and any other on all
            is_current = is_in_force(line, year.covenant["periods"][-1])
            line["valid"] = {"from" if is_current else "to": "2025-12-31"}
    if last_entry := rules_by_term(year.awards, year.covenant).get(periods[-1]):
        of_longer_terms = [entry for entry in year.awards["periods"] if entry.get("of", periods)[0] not in periods]
        year.awards["periods"] = [last_entry | {"of": periods}, *of_longer_terms]
    year.awards["facts"] = {"groups": years.groups_in(year, periods[-1]), "violations": []}
    return evolve(year, rows=[], tasks=[])


def next_year_of(year):
    """Return the year that `next_year` gives, with its dates moved back so that the same figures fit."""
    parts = json.loads(
        json.dumps(cr.next_year(load(year)), default=str).replace("2026-", "2025-").replace("2027-", "2026-")
    )
    return BlocYear(parts["covenant"], parts["registrations"], parts["awards"], [], [], year.registry)


def last_figures(year):
    """Return the values that each measure has in the periods of the last table."""
    last = year.covenant["periods"][-1]
    ended = {node["id"] for node in nodes_of(year.covenant) if not is_in_force(node, last)}
    values = {}
    for row in filter(years.is_figure, year.rows):
        values.setdefault(row["measure"].partition("@")[0], []).append(row["value"])
    return {name: own for name, own in values.items() if name not in ended}


def figures_for_every_period(year, tape):
    """Return rows for each unit and period, with values of *year*. A grade goes only to the holders of its post."""
    periods, posts = period_ids(year.covenant), year.covenant.get("posts", {})
    rows = []
    for unit in year.registrations["units"]:
        own_post = post_in(unit, periods[-1], year.covenant)
        of_others = {name for post, names in posts.items() if post != own_post for name in names}
        for name, values in last_figures(year).items():
            if name not in of_others:
                rows += [report_row(unit["unit"], f"{name}@{period}", tape.of(values)) for period in periods]
    return rows


def with_reports_of_next_year(following, year, figures):
    """Return the year *following* with *figures* and no violation. Its units sign again what they signed in *year*."""
    following = years.with_facts(copy_of(following), violations=[])
    signed = {unit["unit"]: unit for unit in year.registrations["units"]}
    for unit in following.registrations["units"]:
        again = ("signed", "slots", "targets", "ranked", "because", "ranked_in_periods")
        unit |= {key: value for key, value in signed[unit["unit"]].items() if key in again}
    names = {unit["unit"] for unit in following.registrations["units"]}
    # A measure that only an ended criterion read may be gone.
    gone = year.covenant["measures"].keys() - following.covenant.get("measures", {}).keys()
    rows = [row for row in figures if row["unit"] in names and row["measure"].partition("@")[0] not in gone]
    return evolve(following, rows=rows)


# 4. What is printed can be agreed


def printed_points_can_be_agreed(tape):
    """Agreeing the unrounded points that an account prints, for a period or the year, changes nothing."""
    year = draw_dated_year(tape)
    bloc = load(year)
    before = all_results(year, bloc)
    parts = list(nodes_of(year.covenant))
    changing = [part for part in parts if holds_in_some_periods_only(part, year)]
    for part, period in (
        (tape.of(changing or parts), None),
        (tape.of(parts), tape.of((None, *period_ids(year.covenant)))),
    ):
        result = tape.of(list(cr.score(bloc, period=period)))
        score = result.card.score(part["id"])
        if score.points.exact is None or part["id"] not in paper_figures.printed_points(result):
            continue
        key = f"agreed:{part['id']}@{period}" if period else f"agreed:{part['id']}"
        rows = [row for row in year.rows if (row["unit"], row["measure"]) != (result.unit, key)]
        agreed = evolve(year, rows=[*rows, report_row(result.unit, key, score.points.exact, REASON)])
        try:
            after = all_results(agreed)
        except cr.CovenantError as error:
            codes = {problem.code for problem in error.diagnostics if problem.code.startswith("E")}
            if codes != {TOTAL_DOES_NOT_FOLLOW} and (period or not lacks_it_at_times(year, result.unit, part, bloc)):
                raise
        else:
            assert_equal(before, after, f"agreeing decided: {result.unit}, {key} = {score.points.exact}")


def holds_in_some_periods_only(part, year):
    return "valid" in part or any(part["id"] in own for own in year.covenant.get("posts", {}).values())


def lacks_it_at_times(year, unit, part, bloc):
    """Say whether *part* gives *unit* no points in some period: it does not apply, or its content has entered points."""
    around = [content["id"] for content in year.covenant["contents"] if part in nodes_of(content)]
    (registration,) = (each for each in year.registrations["units"] if each["unit"] == unit)
    of_posts = {name for own in year.covenant.get("posts", {}).values() for name in own}
    # Under `full`, the account prints points also for the time before a promotion.
    if isinstance(registration.get("post"), dict) and not of_posts.isdisjoint([part["id"], *around]):
        return True
    entered = tuple(f"{kind}{content}@" for kind in years.POINTS for content in around)
    if any(row["unit"] == unit and row["measure"].startswith(entered) for row in year.rows):
        return True
    results = (cr.score(bloc, period=period)[unit] for period in period_ids(year.covenant))
    return any(each.card.is_classified and part["id"] not in paper_figures.printed_points(each) for each in results)


# 5. The workbook


def the_workbook_of_sheet_decides_alike(tape):
    """After `sheet`, the workbook loads with the same classes and awards, although its names collide."""
    year = with_pooled_names(draw_dated_year(tape), tape)
    with TemporaryDirectory() as name:
        folder = year.write(Path(name, "year"))
        with redirect_stdout(StringIO()), redirect_stderr(StringIO()) as errors:
            assert run(["sheet", str(folder), "--out", f"{name}/covenant.xlsx"]) == 0, errors.getvalue()
        for path in list(folder.glob("*.yaml")):
            path.unlink()
        Path(name, "covenant.xlsx").move_into(folder)
        bloc = load_folder(folder, year)
    assert_equal(all_results(year), all_results(year, bloc), "the workbook decided")


# 6. `diff`


def diff_says_the_same_only_of_the_same(tape):
    """`diff` calls two editions the same only if every period's results are, and always if only their layout differs."""
    year = draw_dated_year(tape, ["parts"])
    old, edited = load(year), load(tape.of(EDITS)(copy_of(year), tape))
    if THE_SAME in diff(old, edited):
        for term in (*period_ids(year.covenant), *terms_of(year), None):
            results = (years.results_of(cr.score(bloc, period=term)) for bloc in (old, edited))
            assert_equal(*results, f"the same, but not in {term}")

    with TemporaryDirectory() as name:
        folder = year.write(Path(name))
        written = load_folder(folder, year)
        for path in folder.glob("*.yaml"):
            document = yaml.load(path.read_text(encoding="utf-8"), yaml.CBaseLoader)
            text = yaml.dump(document, None, yaml.CSafeDumper, default_flow_style=None, indent=4, sort_keys=False)
            path.write_text(f"# As agreed in January.\n\n{text}", encoding="utf-8")
        assert THE_SAME in diff(written, load_folder(folder, year)), "layout is a difference"


def diff(old, new):
    """Return what the command prints for two loaded editions."""
    return printed(print_impact, cr.compare_editions(old, new), "en")


def with_other_limit(year, tape):
    """The best class of some terms needs ten times the points."""
    best, second, _ = tape.of(year.awards["periods"])["classes"]
    limit = best["points"].removeprefix(">= ")
    higher = int(float(limit) * 10) + 1
    best["points"], second["points"] = f">= {higher}", second["points"].replace(f"..< {limit}", f"..< {higher}")
    return year


def with_a_violation(year, tape):
    unit, period = tape.of(year.registrations["units"])["unit"], tape.of(period_ids(year.covenant))
    year.awards["facts"]["violations"].append({"unit": unit, "kind": "ky-luat", "period": period})
    return year


def with_other_figures(year, tape):
    return years.with_other_figures(years.without_points_for_the_year(year), tape.of(period_ids(year.covenant)), tape)


def with_a_later_promotion(year, tape):
    """Somebody is promoted in the last period only. Grades for the other post are withheld."""
    periods = period_ids(year.covenant)
    promoted = [unit for unit in year.registrations["units"] if isinstance(unit.get("post"), dict)]
    if not promoted:
        return with_other_limit(year, tape)
    unit = tape.of(promoted)
    unit["post"] = {periods[0]: "clerk", periods[-1]: "head"}
    of_posts = {name for names in year.covenant["posts"].values() for name in names}
    rows = [row for row in year.rows if row["unit"] != unit["unit"] or years.part_of(row["measure"]) not in of_posts]
    return evolve(year, rows=rows)


EDITS = (with_other_limit, with_other_limit, with_a_violation, with_other_figures, with_a_later_promotion)

LAWS = (
    an_empty_change_changes_nothing,
    the_order_of_a_dated_year_changes_nothing,
    next_year_has_the_last_rules,
    printed_points_can_be_agreed,
    the_workbook_of_sheet_decides_alike,
    diff_says_the_same_only_of_the_same,
)
