"""Match the stages of a year by id or by their usual titles."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cache

from covenant_rules.text.language import Text, id_of, words
from covenant_rules.text.names import NameIndex, name_key

FINAL = "final"
HALF_YEAR = "half_year"
# Stored reports hold these titles, and so do the names of stored forms.
_STORED_TITLES = {"head": "Khối trưởng, Khối phó thẩm định"}


def usual_stage(name: str) -> str | None:
    """Return the id of the usual stage that *name* means, or None.

    >>> usual_stage("Tự chấm"), usual_stage("Final"), usual_stage("đợt 2")
    ('self', 'final', None)
    """
    return name if name == FINAL else _usual_stages().find(name)


def stage_key(name: str) -> str:
    """Return a key that all names of one stage share."""
    return usual_stage(name) or name_key(name)


def is_half_year(stage: str) -> bool:
    """Say whether *stage* is the mid-year review, by any of its names.

    >>> is_half_year("Sơ kết"), is_half_year("half-year"), is_half_year("self")
    (True, True, False)
    """
    return usual_stage(stage) == HALF_YEAR


def year_end_stages(own: Iterable[str] = ()) -> list[str]:
    """Return the stages that cover a whole year, and so take last year's final figures.

    These are the usual ones and a bloc's *own*, except the mid-year review.
    """
    stages = [*_usual_titles(), *(usual_stage(stage) or stage for stage in own)]
    return [stage for stage in dict.fromkeys(stages) if stage != HALF_YEAR]


def corrected_stages(stage: str, corrects: Mapping[str, str]) -> list[str]:
    """Return the keys of the stages on which *stage* builds, the nearest first; in a cycle, its own too.

    >>> corrected_stages("final", {"final": "review", "review": "Tự chấm"})
    ['review', 'self']
    """
    earlier = {stage_key(name): stage_key(corrected) for name, corrected in corrects.items()}
    chain = [stage_key(stage)]
    while chain[-1] in earlier:
        chain.append(earlier.pop(chain[-1]))
    return chain[1:]


@cache
def _usual_stages() -> NameIndex:
    return NameIndex(_usual_titles())


def _usual_titles() -> dict[str, list[str]]:
    titles = {
        key.removeprefix("stage_"): [title.vi, title.en]
        for key, title in words("standings").items()
        if key.startswith("stage_")
    }
    for stage, stored in _STORED_TITLES.items():
        titles[stage].append(stored)
    return titles


def stage_name(stage: str) -> Text:
    """Return the usual name of a stage, or its id where it has none."""
    return words("standings").get(f"stage_{stage.replace('-', '_')}") or Text.same(stage)


def stage_in_file_name(stage: str) -> str:
    """Return the part of a form's file name that tells its stage."""
    return id_of(_STORED_TITLES.get(stage) or stage_name(stage).vi)
