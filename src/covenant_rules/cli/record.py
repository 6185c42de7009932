"""`record`, `verify` and `keygen`: decisions that can be proved years later."""

from __future__ import annotations

import sys
from datetime import date
from pathlib import Path
from typing import Annotated

from attrs import evolve
from cyclopts import Group, Parameter
from cyclopts.validators import LimitedChoice

from covenant_rules.awards.conclude import conclude
from covenant_rules.cli import options, screen
from covenant_rules.cli.blocs import installed_rules, opened, show_warnings
from covenant_rules.files.year_files import Files
from covenant_rules.output.atomic_write import write_atomically
from covenant_rules.records import signing
from covenant_rules.records.chain import append_record, read_record, read_record_bytes, records_of
from covenant_rules.records.record import (
    Record,
    RecordError,
    broken_link_error,
    missing_start_error,
    serialize_record,
)
from covenant_rules.records.replay import make_record
from covenant_rules.records.verdicts import Verdicts
from covenant_rules.scoring.score import score
from covenant_rules.text.diagnostics import diagnostic, render_diagnostics
from covenant_rules.text.language import Language, word

_ONE_PLACE = Group(validator=LimitedChoice(1, 1))
_ONE_BEFORE = Group(validator=LimitedChoice(0, 1))


def record_command(  # noqa: PLR0913  (one for each option)
    path: options.Folder,
    *,
    out: Annotated[Path | None, Parameter(group=_ONE_PLACE)] = None,
    chain: Annotated[Path | None, Parameter(group=(_ONE_PLACE, _ONE_BEFORE))] = None,
    stage: options.Stage = None,
    at: date | None = None,
    previous: Annotated[Path | None, Parameter(group=_ONE_BEFORE)] = None,
    sign: Path | None = None,
    reports: options.Reports = None,
    registrations: options.Registrations = None,
    lang: options.Lang = None,
) -> int:
    """Write the decision record of a bloc-year: files, rules, versions and results, each with its hash.

    Example: covenant-rules record specs/kien-giang/khoi-1/2017 --out 2017.json

    Parameters
    ----------
    out
        The record to write.
    chain
        A folder of records (0001.json, 0002.json, ...) to append the new record to.
    at
        The date of the decision, such as 2018-02-02; by default the record has no date.
    previous
        The previous record in the chain.
    sign
        A private key, made by keygen, to sign the record with.
    """
    before = None if previous is None else read_record(previous)
    if previous is not None and out is not None and out.resolve() == previous.resolve():
        raise RecordError(diagnostic("E708", file=out))
    pem = None if sign is None else read_record_bytes(sign)
    files = Files.of(path, registrations=registrations, reports=reports)
    with opened(files, language=screen.language_of(lang)) as bloc:
        found = make_record(bloc, installed_rules(), stage=stage, at=at, previous=before)
    if bloc.awards is not None:
        show_warnings(conclude(score(bloc, stage=stage)).warnings, screen.language_of(lang))

    def seal(record: Record) -> Record:
        if pem is None:
            return record
        return evolve(record, signature=signing.sign(record.hash, pem, str(sign)))

    if chain is not None:
        out, found = append_record(chain, found, seal)
    elif out is not None:
        found = seal(found)
        write_atomically(out, serialize_record(found))
    screen.write(f"{out}: {found.hash}\n")
    return screen.CLEAN


def verify_command(
    path: Path,
    *later: Path,
    previous: Path | None = None,
    key: Path | None = None,
    source: Annotated[tuple[str, ...], Parameter(negative="", show_default=False)] = (),
    alone: Annotated[bool, Parameter(negative="")] = False,
    lang: options.Lang = None,
) -> int:
    """Check decision records and recompute them offline; several make a chain, the oldest first.

    Example: covenant-rules verify 2017.json

    Parameters
    ----------
    path
        The record, the oldest of several, or a folder of records written by --chain.
    later
        Later records of the chain, in order.
    previous
        The record before the oldest, or a folder of them: hashes are checked, nothing is recomputed.
    key
        The public key to check every record's signature with.
    source
        NAME=PATH: the folder or record of a year that the last record draws on, to compare with.
    alone
        Do not look for the other sources near the record and under the current folder.
    """
    language = screen.language_of(lang)
    sources = dict(map(_named_path, source))
    signer = None if key is None else signing.public_key(read_record_bytes(key), str(key))
    given = () if previous is None else _records(previous)
    asked = [file for one in (path, *later) for file in _records(one)]
    found = [Verdicts.of(file) for file in (*given, *asked)]
    known = [(one.name, one.record) for one in found if one.record is not None]
    # One record may be checked alone, or after the one before it; a chain is there from its beginning.
    is_chain = (previous or path).is_dir() or (previous is None and len(found) > 1)
    if is_chain and len(known) == len(found):
        found[0].problems += filter(None, [missing_start_error(known)])
    registry = installed_rules()
    for number, one in enumerate(found):
        if one.record is None:
            continue
        link = broken_link_error(known, number) if len(known) == len(found) else None
        one.problems += [] if link is None else [link]
        if number >= len(given):
            one.check(one.record, registry, signer, sources if one is found[-1] else None)
    if not alone:  # earlier records of a chain may rest on sources that were corrected since
        found[-1].compare_nearby_sources(registry)
    for number, one in enumerate(found):
        before = found[number - 1].name if number else None
        if one.problems or number >= len(given):
            for problem in render_diagnostics(one.problems, language):
                sys.stderr.write(problem + "\n\n")
            screen.write("".join(f"{line}\n" for line in one.lines(before, language)))
    return screen.ERRORS if any(one.problems for one in found) else screen.CLEAN


def _named_path(text: str) -> tuple[str, Path]:
    name, _, path = text.partition("=")
    if not path:
        raise RecordError(diagnostic("E471", text=text))
    return name, Path(path)


def _say(key: str, language: Language, *values: object) -> None:
    screen.write(word(f"commands.{key}").in_(language).format(*values) + "\n")


def _records(path: Path) -> tuple[Path, ...]:
    """Return the record *path*, or those of the chain in the folder *path*."""
    if not path.is_dir():
        return (path,)
    found = records_of(path)
    if not found:
        raise RecordError(diagnostic("E716", folder=path))
    return found


def keygen_command(*, out: Path, lang: options.Lang = None) -> int:
    """Create a private key to sign records, and a public key to verify them.

    Example: covenant-rules keygen --out bloc.pem

    Parameters
    ----------
    out
        The file of the private key; bloc.pem puts the public key in bloc.pub.pem.
    """
    language = screen.language_of(lang)
    # It may have no name, such as `..`.
    public = out.parent / f"{out.stem}.pub{out.suffix or '.pem'}"
    pair = signing.new_keys()
    for file in (public, out):
        if file.exists():
            raise RecordError(diagnostic("E725", file=file))
    write_atomically(out, pair[0], mode=0o600)
    write_atomically(public, pair[1])
    _say("keys", language, out, public)
    return screen.CLEAN
