"""The stages of a year: their names, their order, and the one that decides.

A *usual* stage is one that the library knows, such as `self` or `appraised`; a bloc may add its own. A stage's *key*
is the same for all its names. `corrects` maps each stage that holds only corrections to the stage that it corrects.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from functools import cache

from covenant_rules._common.language import Text, id_of, words
from covenant_rules._common.names import NameIndex, name_key

FINAL = "final"
HALF_YEAR = "half_year"
SELF = "self"
# A bloc's own stages follow these, and `final` comes last.
_ORDER = (HALF_YEAR, SELF, "cross", "head", "appraised", "standing_body", "council", "agreed")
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


def find_stage(name: str, stages: Sequence[str]) -> str | None:
    """Return the stage *name* as it is spelt among *stages*, or None."""
    if name in stages:
        return name
    return next((stage for stage in stages if stage_key(stage) == stage_key(name)), None)


def is_half_year(stage: str) -> bool:
    """Say whether *stage* is the mid-year review, by any of its names.

    >>> is_half_year("Sơ kết"), is_half_year("half-year"), is_half_year("self")
    (True, True, False)
    """
    return usual_stage(stage) == HALF_YEAR


def is_six_months(stage: str, *, themed: bool) -> bool:
    """Say whether *stage* covers the first six months of a year; a themed movement has its own calendar."""
    return is_half_year(stage) and not themed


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
    chain = []
    current = stage_key(stage)
    while current in earlier:
        current = earlier.pop(current)  # each is followed once, so a cycle ends
        chain.append(current)
    return chain


def lacks_original(stage: str, reported: Iterable[str], corrects: Mapping[str, str]) -> bool:
    """Say whether *stage* corrects one that is not *reported*, and that looks like a mistake.

    A year may skip a stage, and then builds on the one before. But a reported stage that *corrects* does not name may
    be the missing one under another name, and its figures would be lost.

    >>> corrects = {"final": "appraised", "appraised": "self"}
    >>> lacks_original("final", ["self", "final"], corrects)
    False
    >>> lacks_original("final", ["self", "appraisal", "final"], corrects)
    True
    """
    chain = corrected_stages(stage, corrects)
    reported_keys = set(map(stage_key, reported))
    if not chain or chain[0] in reported_keys:
        return False
    has_nothing_to_build_on = reported_keys.isdisjoint(chain)
    expected_keys = {HALF_YEAR, *map(stage_key, (*corrects, *corrects.values()))}
    return has_nothing_to_build_on or not reported_keys <= expected_keys


def corrections_of_final(stages: Iterable[str], corrects: Mapping[str, str]) -> list[str]:
    """Return those of *stages* that correct `final` or one of its corrections, in their order."""
    corrections = [stage for stage in stages if FINAL in corrected_stages(stage, corrects)]
    return stages_in_order(corrections, corrects)


def stages_in_order(stages: Iterable[str], corrects: Mapping[str, str]) -> list[str]:
    """Return *stages* as they follow each other in a year; each comes after those that it corrects.

    >>> stages_in_order(["cross", "final", "half_year", "self"], {})
    ['half_year', 'self', 'cross', 'final']
    """

    def sort_key(stage: str) -> tuple[int, int]:
        # A correction is at least as late as what it corrects, and its longer chain puts it after that.
        chain = [stage_key(stage), *corrected_stages(stage, corrects)]
        return max(map(_position_in_year, chain)), len(chain)

    return sorted(stages, key=sort_key)


def deciding_stage(stages: Sequence[str], corrects: Mapping[str, str]) -> str | None:
    """Return the last of *stages*, whose results count; None where their order is open.

    >>> deciding_stage(["cross", "self"], {}), deciding_stage(["cross", "đợt 2"], {})
    ('cross', None)
    >>> deciding_stage(["council", "final"], {"council": "final"})
    'council'
    """
    if not stages:
        return None
    if len(stages) == 1:
        return stages[0]
    # The mid-year review, the self-score and any corrected stage give way to the others.
    superseded = {HALF_YEAR, SELF}
    for stage in stages:
        superseded.update(corrected_stages(stage, corrects))

    final = find_stage(FINAL, stages)
    if final is not None:
        # The final stage decides, or else its latest correction.
        corrections = corrections_of_final(stages, corrects)
        latest = [stage for stage in corrections if stage_key(stage) not in superseded]
        if len(latest) > 1:
            return None  # to take one would drop the corrections of the other
        return latest[0] if latest else final

    # Without a final stage, the latest appraisal decides; without any appraisal, the latest stage there is.
    appraisals = [stage for stage in stages if stage_key(stage) not in superseded]
    if len(appraisals) > 1 and not all(map(usual_stage, appraisals)):
        return None  # nothing says whether a bloc's own stage comes before or after another
    return stages_in_order(appraisals or stages, corrects)[-1]


def stages_latest_first(stages: Sequence[str], corrects: Mapping[str, str]) -> list[str]:
    """Return *stages* from the deciding one backwards, for checks that run even where none decides."""
    deciding = deciding_stage(stages, corrects)
    backwards = stages_in_order(stages, corrects)[::-1]
    return sorted(backwards, key=lambda stage: stage != deciding)


def _position_in_year(key: str) -> int:
    """Return a stage's position: the usual stages in their order, then all of a bloc's own, then `final`."""
    if key in _ORDER:
        return _ORDER.index(key)
    return len(_ORDER) + 1 if key == FINAL else len(_ORDER)


@cache
def _usual_stages() -> NameIndex:
    return NameIndex(_usual_titles())


def _usual_titles() -> dict[str, list[str]]:
    """Return the titles of each usual stage by its id: those of the catalogue, and any that stored files hold."""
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
