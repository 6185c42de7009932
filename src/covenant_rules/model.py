"""A bloc-year as typed, frozen objects: the classes that its files are read into.

A field is a key of the YAML, with an underscore after a keyword (`with_`, `from_`). `load` and `check` take
`Covenant`, `Registrations`, `Awards` and `Links` in place of the four files, and any object inside a dict.

>>> from covenant_rules import model
>>> meetings = model.Criterion("1.1", "Dự họp", 4, graded=1)
>>> model.Content("1", "Hoạt động của khối", 4, [meetings]).criteria[0].points
Fraction(4, 1)
"""

from covenant_rules.files.conversion import read, to_dict, to_yaml
from covenant_rules.files.covenant.shapes import ContentShape as Content
from covenant_rules.files.covenant.shapes import CriterionShape as Criterion
from covenant_rules.files.covenant.shapes import FillingShape as Filling
from covenant_rules.files.covenant.shapes import LimitsShape as Limits
from covenant_rules.files.covenant.shapes import LineShape as Line
from covenant_rules.files.covenant.shapes import MeasureShape as Measure
from covenant_rules.files.covenant.shapes import NetShape as Net
from covenant_rules.files.covenant.shapes import RankingShape as Ranking
from covenant_rules.files.covenant.shapes import RegistrationsShape as Registrations
from covenant_rules.files.covenant.shapes import SheetShape as Covenant
from covenant_rules.files.covenant.shapes import UnitShape as Registration
from covenant_rules.files.links.shapes import Among, Link, Over, Source, Take
from covenant_rules.files.links.shapes import LinksShape as Links
from covenant_rules.files.policy.shapes import AwardsShape as Awards
from covenant_rules.files.policy.shapes import ElectionShape as Election
from covenant_rules.formula.quantity import Unit
from covenant_rules.formula.rounding import RoundingMode
from covenant_rules.sheet.conditions import AllOf, AnyOf, Held, Marked, Measured, Not, OfUnit
from covenant_rules.sheet.covenant import (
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
from covenant_rules.sheet.policy import (
    Amount,
    AwardRule,
    Ballot,
    Below,
    ClassRule,
    Compare,
    Count,
    Counted,
    Denominator,
    Due,
    Earlier,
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
from covenant_rules.sheet.policy import Year as Facts

__all__ = [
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
    "Denominator",
    "Due",
    "Earlier",
    "Election",
    "Facts",
    "Filling",
    "Floors",
    "Gone",
    "Held",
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
    "read",
    "to_dict",
    "to_yaml",
]
