"""The most by which an act may move a total: its size, times the weights and rescalings above it."""

from fractions import Fraction
from math import ceil

from tests.differential.scorecards import LEFT_OUT, weight
from tests.properties.written_years import RESCALED, inside


def scaled_size(act):
    """A cut of 2 in one of two equal periods, where 10 points make up for 5 others, has the size 2 / 2 * 15 / 10."""
    whole_year = act.year.reports(act.unit).values()
    reports = [report for report in act.reports if report.is_assessed]
    if _is_over_periods_that_differ(act, reports):
        return max(_size_over_periods(act, report) for report in reports)
    sizes = [weight(report.period) * _size_in_period(act, report) for report in reports]
    return sum(sizes) / sum(weight(report.period) for report in whole_year if report.is_assessed)


def _is_over_periods_that_differ(act, reports):
    cards = [act.year.by_period[report.period.get("id", "")][act.unit].card for report in reports]
    return len({card.score(act.part["id"]).points for card in cards}) > 1


def _size_over_periods(act, report):
    """One number for the year may be meant wholly for the period of *report*, as 10 is for months of 6 and 10.

    Each month's content is then rounded anew, which may add up to a step.
    """
    *_, content, covenant = act.levels
    size = abs(act.change)
    if act.part is not content:
        size *= _factor(act.part, content, report)
        if covenant["rounding"]["at"] == "content":
            size += Fraction(1, 10 ** int(covenant["rounding"]["decimals"]))
    return size * _factor(content, covenant, report)


def _size_in_period(act, report):
    *_, content, covenant = act.levels
    size = abs(act.change)
    if act.part is not content:
        size *= _factor(act.part, content, report)
        if covenant["rounding"]["at"] == "content":
            size = _in_whole_steps(size, covenant["rounding"])
    return size * _factor(content, covenant, report)


def _in_whole_steps(size, rounding):
    """The least change can tip rounded points over a step. Halves may round apart: 0.5 and 1.5 to the even 0 and 2."""
    step = Fraction(1, 10 ** int(rounding["decimals"]))
    if rounding["mode"].startswith("half"):
        return (size // step + 1) * step
    return ceil(size / step) * step


def _factor(part, above, report):
    """Return what one point of *part* is worth in the content or covenant *above* it."""
    combine = above.get("combine", "sum")
    if combine == "best_of":
        return 1
    if combine == "mean" and not Fraction(part["points"]) and "weight" not in part:
        return 1  # a bonus or penalty beside a mean counts in full
    if combine == "mean":
        counted = [other for other in inside(above) if other is part or _stays_in_a_mean(other, report)]
        return weight(part) / sum(map(weight, counted))
    if "contents" in above:
        standards = [_standards_in_covenant(content, report) for content in above["contents"]]
        kept, made_up = map(sum, zip(*standards, strict=True))
    else:
        kept, made_up = _standard(inside(above), report, None), _standard(inside(above), report, "rescale")
    return (kept + made_up) / kept if kept else 1


def _left_out_by(part, report):
    """Return `drop`, `rescale` or `rescale_sheet` if the part is left out in that way, else None."""
    if part.get("not_applicable") in LEFT_OUT and report.is_exempt(part) and not report.stated(part):
        return part["not_applicable"]
    return None


def _standard(parts, report, *ways):
    return sum(Fraction(part["points"]) for part in parts if _left_out_by(part, report) in ways)


def _stays_in_a_mean(part, report):
    if _left_out_by(part, report) or not Fraction(part["points"]):
        return False
    if "criteria" in part and not report.stated(part):
        staying = (None,) if part.get("combine") == "mean" else (None, "drop")
        return _standard(part["criteria"], report, *staying) > 0
    return True


def _standards_in_covenant(content, report):
    """Return the standard points of a content that count, and those for which the whole covenant makes up."""
    criteria = content["criteria"]
    if report.stated(content) or report.is_exempt(content):
        return _standard([content], report, None), _standard([content], report, *RESCALED)
    is_emptied = not _standard(criteria, report, None)
    if content.get("combine", "sum") != "sum":
        if not is_emptied:
            return Fraction(content["points"]), 0
        return 0, 0 if _standard(criteria, report, "drop") else Fraction(content["points"])
    if is_emptied:
        return 0, _standard(criteria, report, *RESCALED)
    return _standard(criteria, report, None, "rescale"), _standard(criteria, report, "rescale_sheet")
