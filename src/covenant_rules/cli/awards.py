"""`covenant-rules awards`: who is proposed for what, and why or why not."""

from __future__ import annotations

from covenant_rules.awards.conclude import Conclusions, conclude
from covenant_rules.awards.reasons import Verdict
from covenant_rules.cli import options, screen
from covenant_rules.cli.blocs import opened, show_warnings
from covenant_rules.compiled.bloc import resolve_title_to_id, unknown_unit_error
from covenant_rules.files.year_files import Files
from covenant_rules.output.data.standings import awards_json
from covenant_rules.output.wording.awards import conclusion_lines, why_lines
from covenant_rules.scoring.score import score
from covenant_rules.text.diagnostics import ReportError, diagnostic, did_you_mean


def awards_command(
    path: options.Folder,
    *,
    why: tuple[str, str] | None = None,
    stage: options.Stage = None,
    reports: options.Reports = None,
    registrations: options.Registrations = None,
    format: options.TableOrJson = "table",  # noqa: A002
    lang: options.Lang = None,
) -> int:
    """Decide the classes, awards and elections of a bloc-year, with reasons.

    Example: covenant-rules awards specs/kien-giang/khoi-1/2017-illustration

    Parameters
    ----------
    why
        UNIT AWARD: explain why the unit does or does not get the award or class.
    """
    language = screen.language_of(lang)
    files = Files.of(path, registrations=registrations, reports=reports)
    with opened(files, language=language) as bloc:
        if bloc.awards is None:
            raise ReportError(diagnostic("E895"))
        found = conclude(score(bloc, stage=stage))
    chosen = None if why is None else _asked(found, *why)
    if format == "json":
        screen.write(awards_json(found, chosen))
    else:
        told = (
            conclusion_lines(found, language)
            if chosen is None
            else why_lines(found, chosen, language)
        )
        screen.write(screen.fitted("\n".join(told) + "\n"))
    show_warnings(found.warnings, language)
    return screen.CLEAN


def _asked(found: Conclusions, unit: str, award: str) -> Verdict:
    """Return the decision that *unit* and *award* name.

    Raises:
        ReportError: there is no such unit, or nothing of that name is decided for it.
    """
    named = {result.card.unit: result.card.title for result in found.standings}
    named |= {person.person: person.title for person in found.policy.year.people}
    subjects = {one.who: named[one.who] for one in found.verdicts}
    unit = resolve_title_to_id(unit, subjects)
    if unit not in subjects:
        raise ReportError(unknown_unit_error(unit, subjects))
    names = [one.name for one in found.verdicts if one.who == unit]
    award = resolve_title_to_id(award, {name: found.policy.title(name) for name in names})
    if award not in names:
        near = did_you_mean(award, names)
        listed = ", ".join(dict.fromkeys(names))
        raise ReportError(
            diagnostic("E897", award=award, unit=unit, awards=listed, suggestion=near)
        )
    return found.verdict(award, unit)
