"""Choosing the years of a trial, and having an earlier release store them."""

import json
import shutil
from fnmatch import fnmatch
from random import Random
from typing import get_args

from tests.upgrade import corrected_years, releases, routes

import covenant_rules as cr
from covenant_rules._records.record import INPUTS, read
from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.drawing import Feature
from covenant_rules._testing.years.strategy import draw_year, seeded_tape

COUNCIL = "council"
THEMED_SINCE = 11
LINKS_SINCE = 4  # releases of earlier semantics pass over a links.yaml
DRAWS_FOR_A_YEAR = 60  # the first releases know few of today's keys


def write_cases(release, code, folder, *, years=0, words=None, one_in=1, seed=0, corrected=False):
    """Let *release*, unpacked in *code*, write a folder for each year; return why it refused the others.

    Args:
        years: how many drawn years it shall take.
        words: parts of the names of the ready years; all of them if empty, and none if None.
        one_in: the share of the ready years that is tried.
        corrected: whether to add the years that are written for the corrections of the next release.
    """
    refused = {}
    with releases.start(release, code, "tests.upgrade.before") as process:

        def offer(case):
            print(case, file=process.stdin, flush=True)
            refusal = json.loads(process.stdout.readline())
            if refusal:
                refused[case.name] = refusal
                shutil.rmtree(case, ignore_errors=True)
            return not refusal

        for name in _chosen(json.loads(process.stdout.readline()), words, one_in, seed):
            offer(folder / name)
        if corrected:
            for name, (_, year) in corrected_years.YEARS.get(release, {}).items():
                corrected_years.write(year, folder / name)
                offer(folder / name)
            for case in _write_recorded(release, folder):
                offer(case)
        taken = 0
        for number in range(seed, seed + years * DRAWS_FOR_A_YEAR):
            case = folder / f"drawn-{number}"
            _write_drawn(case, number, releases.RELEASES[release])
            taken += offer(case)
            if taken == years:
                break
    return refused


def write_database(release, code, folder):
    """Let the server of *release* publish the years of profiles in *folder*, and begin the next ones."""
    cases = sorted(folder.glob("profile-*"))
    with releases.start(
        release, code, "tests.upgrade.server_years", "write", folder / routes.DATABASE, *cases
    ) as process:
        process.communicate()
    assert process.returncode == 0, f"the server of {release} wrote no database"


def write_refused(release, code, folder):
    """Let the server of *release* approve those years in *folder* that are refused today, and return them."""
    years = sorted(folder.glob(f"*/{routes.YEAR}"))
    cases = [year.parent for year in years if any(one.severity is cr.Severity.ERROR for one in cr.check(year))]
    if cases:
        data = folder / routes.REFUSED
        with releases.start(release, code, "tests.upgrade.refused_years", "write", data, *cases) as process:
            process.communicate()
        assert process.returncode == 0, f"the server of {release} did not take the refused years"
    return cases


def write_third_party(release, code, folder):
    """Let *release* publish another author's plugin in *folder*, and record years with it."""
    with releases.start(release, code, "tests.upgrade.third_party", "write", folder / routes.THIRD_PARTY) as process:
        process.communicate()
    assert process.returncode == 0, f"{release} did not take the third party's plugin"


def write_titles(release, code, folder):
    """Let *release* list the titles of its measures and criteria in *folder*."""
    with releases.start(release, code, "tests.upgrade.titles") as process:
        printed, _ = process.communicate()
    routes.write_json(folder / routes.TITLES, json.loads(printed))


def is_named(name, words):
    return any(fnmatch(name, f"*{word}*") for word in words)


def _chosen(ways_by_definition, words, one_in, seed):
    if words is None:
        return []
    names = [f"{definition}+{way}" for definition, ways in ways_by_definition.items() for way in ways]
    if words:
        names = [name for name in names if is_named(name, words)]
    return [name for name in names if Random(f"{seed}/{name}").randrange(one_in) == 0]


def _write_recorded(release, folder):
    """Write and yield the years by whose records *release* shows each later correction, but for linked ones."""
    for path in sorted((releases.ROOT / "tests/records/history/corrections").glob("*.json")):
        parts = read(path.read_bytes(), path.name).parts
        if parts.get("semantics") == str(releases.RELEASES[release]) and "sources" not in parts:
            year = folder / f"recorded-{path.stem}" / routes.YEAR
            year.mkdir(parents=True)
            for name in parts.keys() & INPUTS:
                (year / name).write_bytes(parts[name].encode())
            yield year.parent


def _write_drawn(case, seed, semantics):
    dice = Random(f"options/{seed}")
    features = get_args(Feature)
    is_linked = dice.random() < 0.2 and semantics >= LINKS_SINCE
    year = draw_year(
        seeded_tape(seed),
        dice.choice([cr.Registry.of(), cr.Registry.discover()]),
        complete=dice.random() < 0.7,
        without=dice.sample(features, dice.choice([0, 0, len(features) // 2, len(features) - 1])),
        largest=dice.choice([1, 2, 2]),
        linked=is_linked,
        mid_year=not is_linked and dice.random() < 0.25,
    )
    if semantics < THEMED_SINCE:
        for drawn in (year, *year.sources.values()):
            drawn.covenant.pop("themed", None)
    for drawn in (year, *year.sources.values()):
        for node in nodes_of(drawn.covenant):
            node.pop("documents", None)  # up to 0.13.0, it would have the whole year refused
    if semantics == 1:
        _give_both_languages([year.covenant, year.registrations, year.awards])
    for drawn in (year, *year.sources.values()):
        has_council = COUNCIL in drawn.covenant.get("corrects", {})
        if has_council and not drawn.tasks and dice.random() < 0.7:
            _add_late_correction(drawn.rows, dice)
    year.write(case / routes.YEAR)
    routes.write_json(case / routes.ROWS, year.reports)


def _add_late_correction(rows, dice):
    """Let the council replace one final figure by that of another unit."""
    for row in rows:
        row.setdefault("stage", "final")
    final = [row for row in rows if row["stage"] == "final" and ":" not in row["measure"]]
    corrections = [
        row | {"stage": COUNCIL, "value": other["value"], "note": "Đính chính"}
        for row in final
        for other in final
        if other["measure"] == row["measure"] and other["value"] != row["value"]
    ]
    if corrections:
        rows.append(dice.choice(corrections))


def _give_both_languages(part):
    """Write each title within *part* in both languages, as the first release demands."""
    if isinstance(part, dict):
        if isinstance(part.get("title"), str):
            part["title"] = {"vi": part["title"], "en": part["title"]}
        part = list(part.values())
    if isinstance(part, list):
        for inner in part:
            _give_both_languages(inner)
