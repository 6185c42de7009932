"""Decree 307/2025: the scorecards that classify communes, wards and special zones.

>>> import covenant_rules as cr
>>> row = {"unit": "ba-vi", "communes.residents": 26651, "communes.area": "81.27", "communes.mountainous": False}
>>> card = cr.score(cr.load(commune, reports=[row]))["ba-vi"].card
>>> float(card.contents["1"].points.exact), float(card.contents["2"].points.exact)
(15.33, 15.13)
"""

from covenant_rules_communes.classification.scorecards import (
    commune,
    special_zone,
    urban_special_zone,
    ward,
)

__all__ = ["commune", "special_zone", "urban_special_zone", "ward"]
