"""The covenant to sign (giao ước): its scoring table, its terms, and the targets of each unit."""

from __future__ import annotations

import re
from collections.abc import Container, Iterator
from fractions import Fraction
from itertools import groupby

from covenant_rules._common.language import key_for_count, say
from covenant_rules._engine.compiled.covenant import Content, Heading
from covenant_rules._engine.compiled.posts import sum_of_contents
from covenant_rules._engine.compiled.printed_numbers import format_number, format_points
from covenant_rules._engine.compiled.table_standards import changing_standards, standards_in
from covenant_rules._engine.compiled.titles import content_number, printed_number, upper_first
from covenant_rules._engine.model.terms import Dates, Stage, rounds_total
from covenant_rules._explain.rules.methods import span_text
from covenant_rules._office.docx.scoring_texts import scoring_texts, terms_text
from covenant_rules._office.docx.tables import Row, number_width, table
from covenant_rules._office.docx.target_tables import has_common_rule, target_tables
from covenant_rules._office.docx.terms import agreed_terms
from covenant_rules._office.docx.year import Year

# The heading of the paper already says what it is.
_KIND = re.compile(r"^(giao ước thi đua|emulation covenant( of)?)[ ,:]+", re.IGNORECASE)


def write_covenant(year: Year) -> bytes:
    """Return the covenant as a Word file; it holds no reported figure."""
    covenant = year.standings.covenant
    language = year.language
    # A criterion in which each unit registers just one number has its rule printed once, for all units.
    common = {
        criterion.id: criterion
        for criterion in covenant.criteria
        if has_common_rule(year, criterion)
    }
    targets = list(target_tables(year, common))
    heads = [say(f"papers.head_{key}", language) for key in ("number", "criteria", "points")]
    criteria = list(_criterion_rows(year, common))
    short_digest = covenant.digest[7:19]  # after "sha256:"
    return year.write(
        "giao-uoc",
        subject=upper_first(_KIND.sub("", year.title)),
        members="; ".join(year.names[registration.unit] for registration in year.registrations),
        contents=table([*heads, year.say("note")], _content_rows(year), [13, 0, 18, 50], "clcl"),
        criteria=table(
            [*heads, say("papers.head_how", language)],
            criteria,
            [number_width(criteria), _title_width(criteria), 19, 0],
            "clcl",
            together=False,
        ),
        periods="; ".join(
            f"{period.title.in_(language)} ({format_number(period.weight, language, exactly=True)})"
            for period in covenant.periods
        ),
        rounding=_rounding_text(year),
        registered=[f"{award}: {'; '.join(names)}" for award, names in year.registered_awards()],
        decisions=list(agreed_terms(year)),
        targets=targets,
        receipt=year.say("covenant_digest", covenant.edition, short_digest),
        **year.signatures(),
    )


def _content_rows(year: Year) -> list[Row]:
    """Return a row for each content, and one for their sum with the terms of the whole covenant."""
    covenant = year.standings.covenant
    rows = [Row(_content_cells(year, content)) for content in covenant.contents]
    standard = sum_of_contents(covenant)
    total = format_points(standard, year.language)
    return [*rows, Row(["", year.say("sum"), total, terms_text(year, covenant)], bold=True)]


def _content_cells(year: Year, content: Content) -> list[str]:
    points, dates = _points_by_table(year, content)
    return [
        content_number(year.standings.covenant, content.id),
        content.title.in_(year.language),
        points,
        ". ".join(filter(None, [dates, terms_text(year, content)])),
    ]


def _points_by_table(year: Year, part: Content | Heading) -> tuple[str, str]:
    """Return the standard points of *part*, and a note with their dates if they change, as "30 → 40" do."""
    covenant = year.standings.covenant
    if part.id not in changing_standards(covenant):
        return format_points(part.points, year.language), ""
    numbers = []
    dated_numbers = []
    for points, neighbours in groupby(
        covenant.periods, lambda period: standards_in(covenant, period.id).get(part.id, Fraction(0))
    ):
        periods = list(neighbours)
        days = span_text(Dates(periods[0].valid.first, periods[-1].valid.last), year.language)
        number = format_points(points, year.language)
        numbers.append(number)
        dated_numbers.append(say("terms.points_of_table", year.language, number, days))
    return " → ".join(numbers), "; ".join(dated_numbers)


def _criterion_rows(year: Year, common: Container[str]) -> Iterator[Row]:
    """Yield the scoring table: each content, and under it its headings and criteria with how they are scored."""
    language = year.language
    scoring = scoring_texts(year, common)
    for content in year.standings.covenant.contents:
        yield Row(_content_cells(year, content), heading=True)
        for headings, criterion in content.outline():
            for heading in headings:
                yield Row(
                    [
                        printed_number(heading.id),
                        heading.title.in_(language),
                        *_points_by_table(year, heading),
                    ],
                    heading=True,
                )
            yield Row(
                [
                    printed_number(criterion.id),
                    criterion.title.in_(language),
                    format_points(criterion.points, language),
                    scoring[criterion.id].strip(),
                ]
            )


def _title_width(rows: list[Row]) -> int:
    """Return the width of the titles in the scoring table, between 48 and 80 mm.

    Titles and methods share 130 mm by the amount of their text, since some tables say everything in the titles.
    """
    title_letters = method_letters = 0
    for row in rows:
        _number, title, _points, method = row.cells
        title_letters += len(title)
        method_letters += len(method)
    return min(max(130 * title_letters // (title_letters + method_letters + 1), 48), 80)


def _rounding_text(year: Year) -> str:
    """Return "Points are rounded to 2 decimals at the total (…)", with the mode of rounding in the brackets."""
    rounding = year.standings.covenant.rounding
    mode = say(f"choices.rounding.mode.{rounding.mode}", year.language)
    levels = [rounding.at, Stage.TOTAL] if rounds_total(rounding) else [rounding.at]
    if rounding.at is Stage.PERIOD and not year.standings.covenant.periods:
        levels = [Stage.TOTAL]
    where = ", ".join(year.say(f"at_{level}") for level in dict.fromkeys(map(str, levels)))
    if not rounding.decimals:
        return year.say("rounding_whole", mode, where)
    return year.say(key_for_count("rounding", rounding.decimals), mode, rounding.decimals, where)
