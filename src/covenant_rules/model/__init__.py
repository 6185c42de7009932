"""What a covenant says, as typed, frozen objects: contents, criteria, registrations, awards and links.

A field is a key of the YAML, with an underscore after a keyword (`with_`, `from_`). `load` and `check` take
`Covenant`, `Registrations`, `Awards` and `Links` in place of the four files, and any object inside a dict.

Start at `covenant.py`, which has the keys of a covenant and of its registrations; `terms.py` adds rounding, periods and
slots, and `caps.py` the caps. `awards.py`, `policy.py` and `conditions.py` have those of awards, `links.py` of links.

>>> from covenant_rules import model
>>> meetings = model.Criterion("1.1", "Dự họp", 4, graded=1)
>>> model.Content("1", "Hoạt động của khối", 4, [meetings]).criteria[0].points
Fraction(4, 1)
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.model.covenant import (
    Content,
    Covenant,
    Criterion,
    Filling,
    Indicator,
    Limits,
    Line,
    Measure,
    Net,
    Ranking,
    Registration,
    Registrations,
    Review,
)
from covenant_rules.model.periods import periods_of
from covenant_rules.model.presets import USUAL
from covenant_rules.model.terms import (
    Combine,
    Dates,
    Method,
    NotApplicable,
    Period,
    Rounding,
    Slot,
    Stage,
    TaskList,
    Unknown,
)

if TYPE_CHECKING:
    from covenant_rules.files.conversion import read, to_dict, to_yaml
    from covenant_rules.model.awards import Awards, Election
    from covenant_rules.model.conditions import AllOf, AnyOf, Held, Marked, Measured, Not, OfUnit
    from covenant_rules.model.links import Among, Link, Links, Over, Source, Take
    from covenant_rules.model.policy import (
        Amount,
        AwardRule,
        Ballot,
        Below,
        ClassRule,
        Compare,
        Count,
        Counted,
        Decided,
        Denominator,
        Due,
        Earlier,
        Facts,
        Floors,
        Gone,
        Manner,
        Missed,
        Named,
        Order,
        Person,
        Quorum,
        Quota,
        Raised,
        ShareRule,
        Ties,
        To,
        Unclassified,
        Violation,
    )

__all__ = [
    "USUAL",
    "AllOf",
    "Among",
    "Amount",
    "AnyOf",
    "AwardRule",
    "Awards",
    "Ballot",
    "Below",
    "ClassRule",
    "Combine",
    "Compare",
    "Content",
    "Count",
    "Counted",
    "Covenant",
    "Criterion",
    "Dates",
    "Decided",
    "Denominator",
    "Due",
    "Earlier",
    "Election",
    "Facts",
    "Filling",
    "Floors",
    "Gone",
    "Held",
    "Indicator",
    "Limits",
    "Line",
    "Link",
    "Links",
    "Manner",
    "Marked",
    "Measure",
    "Measured",
    "Method",
    "Missed",
    "Named",
    "Net",
    "Not",
    "NotApplicable",
    "OfUnit",
    "Order",
    "Over",
    "Period",
    "Person",
    "Quorum",
    "Quota",
    "Raised",
    "Ranking",
    "Registration",
    "Registrations",
    "Review",
    "Rounding",
    "RoundingMode",
    "ShareRule",
    "Slot",
    "Source",
    "Stage",
    "Take",
    "TaskList",
    "Ties",
    "To",
    "Unclassified",
    "Unit",
    "Unknown",
    "Violation",
    "periods_of",
    "read",
    "to_dict",
    "to_yaml",
]

# Imported on first use: many years have no awards or links, and the readers stand on this package.
_LATER_MODULES = ("awards", "links", "policy", "conditions")
_CONVERTERS = ("read", "to_dict", "to_yaml")


def _import_name(name: str) -> Any:
    """Return a public name of this package that is imported only on first use; this is the module's `__getattr__`.

    For a name of the top-level package, such as `model.load`, the error says where to find it.
    """
    if name in _CONVERTERS:
        return getattr(import_module("covenant_rules.files.conversion"), name)
    if name in _LATER_MODULES:
        return import_module(f"{__name__}.{name}")
    if name in __all__:
        for module in map(_import_name, _LATER_MODULES):
            if hasattr(module, name):
                globals()[name] = getattr(module, name)  # the next use does not come here
                return globals()[name]
    message = f"module {__name__!r} has no attribute {name!r}"
    if name in import_module("covenant_rules").__all__:
        message += f"; write `covenant_rules.{name}`"
    raise AttributeError(message)


if not TYPE_CHECKING:  # a type checker would accept every misspelt name
    __getattr__ = _import_name


def __dir__() -> list[str]:
    """Return the public names."""
    return sorted(__all__)
