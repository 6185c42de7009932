"""A round as the folder that the command line reads, with its decision record and the evidence."""

from __future__ import annotations

import csv
import json
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from datetime import datetime
from io import StringIO
from tempfile import TemporaryFile
from typing import IO
from zipfile import ZIP_DEFLATED, ZipFile

import covenant_rules as cr

from covenant_rules_server.models import Evidence, Figure, Round, Sheet, Votes
from covenant_rules_server.state import results, tasks
from covenant_rules_server.state.answers import FINAL, SELF, Answer, Answers
from covenant_rules_server.state.keys import RETIRED
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import rules_of_round, stored_rules
from covenant_rules_server.state.snapshots import last_id
from covenant_rules_server.state.sources import check_sources

FORMULA = re.compile(r"(?!-[\d./]+\Z)[=+\-@\t\r\n＝＋－＠]")  # how a cell begins that a spreadsheet would compute
NOT_IN_FILE_NAMES = re.compile(r'[\x00-\x1f<>:"/\\|?*]|[. ]\Z')
MAX_FILE_NAME = 60


def export_round(round_: Round, moment: datetime, *, with_sources: bool, bom: bool = False) -> IO[bytes] | None:
    """Return the zip of a round as it was at *moment*, or None if the year had not begun.

    The figures of targets and periods count in the year-end round, so that is what they export.
    With *bom*, the CSV files begin with the byte order mark that Excel needs for Vietnamese.
    """
    year = round_.year
    if round_.kind != Round.Kind.MIDYEAR:
        round_ = year.final_round()
    sheet = last_id(Sheet.objects.filter(year=year, at__lte=moment))
    if not sheet:
        return None
    rules = stored_rules(year.cache_key, sheet, last_id(Votes.objects.filter(year=year, at__lte=moment)))
    check_sources(rules)
    answers = _answers_at(round_, moment, sheet, rules.titles)
    reports = results.read_all(rules_of_round(rules, round_.kind), answers.__getitem__)
    bloc, stage = results.decided_bloc(round_, rules, reports)
    record = cr.record(bloc, stage=stage)
    packed = TemporaryFile()  # noqa: SIM115  (scans of a year may not fit into memory; the response closes it)
    with ZipFile(packed, "w", ZIP_DEFLATED) as folder:
        folder.writestr("record.json", record)
        for name, text in {**bloc.texts, **_links(bloc, rules.sources if with_sources else {})}.items():
            folder.writestr(name, text)
        for name, rows in (("reports.csv", cr.read_entries(bloc).figures), ("nhiem-vu.csv", _tasks(answers))):
            if rows:
                folder.writestr(name, _csv(list(rows)).encode("utf-8-sig" if bom else "utf-8"))
        # One query for each file, so that writers never wait for the whole export.
        for file in Evidence.objects.filter(round=round_, removed=False, at__lte=moment).defer("data"):
            data = Evidence.objects.values_list("data", flat=True).get(pk=file.pk)
            name = NOT_IN_FILE_NAMES.sub("_", file.name[-MAX_FILE_NAME:])
            folder.writestr(f"evidence/{NOT_IN_FILE_NAMES.sub('_', file.unit)}/{file.pk}-{name}", bytes(data))
    packed.seek(0)
    return packed


def _answers_at(round_: Round, moment: datetime, sheet: int, units: Iterable[str]) -> dict[str, Answers]:
    """Return the figures of a moment under the ids that they had then."""
    later = Sheet.objects.filter(year=round_.year_id, pk__gt=sheet).order_by("-pk")
    ways_back = [Renames(**renames).inverse() for renames in later.values_list("renames", flat=True) if renames]
    said: dict[tuple[str, str], dict[str, Answer]] = defaultdict(dict)
    for figure in Figure.objects.filter(round=round_, at__lte=moment):
        unit = figure.unit
        key = figure.measure
        for renames in ways_back:
            unit = renames.unit(unit)
            key = renames.key(key)
        if not key.startswith(RETIRED):
            said[unit, figure.stage][key] = Answer(figure.value, figure.note)
    return {unit: Answers(unit, said[unit, SELF], said[unit, FINAL]) for unit in units}


def _links(bloc: cr.Bloc, sources: Mapping[str, str]) -> dict[str, str]:
    """Return the records of the sources as files, and a `links.yaml` that names them."""
    if not sources:
        return {}
    links = cr.definition(bloc)["links"]
    files = {}
    for position, (name, record) in enumerate(sources.items(), start=1):
        path = f"sources/{position}.json"
        links["sources"][name] = {**(links["sources"][name] or {}), "path": path}
        files[path] = record
    return {**files, "links.yaml": json.dumps(links, ensure_ascii=False, indent=2)}


def _tasks(answers: Mapping[str, Answers]) -> list[dict[str, str]]:
    return [
        {**row, "stage": stage}
        for stage in (SELF, FINAL)
        for unit in answers
        for key, answer in answers[unit].at(stage).items()
        if tasks.is_task_list(key)
        for row in tasks.task_rows(unit, key, answer.value)
    ]


def _csv(rows: list[dict[str, str]]) -> str:
    """Return a table that Excel computes nothing in; the record has the exact notes."""
    # Beside a comma, a note of digits would be taken for the decimals of the value.
    has_digit_notes = any(row.get("note", "")[:1].isdigit() for row in rows)
    stream = StringIO()
    writer = csv.writer(stream, delimiter=";" if has_digit_notes else ",", lineterminator="\n")
    writer.writerow(rows[0])
    for row in rows:
        writer.writerow(f"'{cell}" if FORMULA.match(cell) else cell for cell in row.values())
    return stream.getvalue()
