"""What no scoring table says, so that the bloc decides it: rounding, ties and missing figures."""

from __future__ import annotations

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.forms.drafts import DraftForm, put
from covenant_rules_server.forms.fields import AMOUNT, ValueField, keeping_choice
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.state.differences import describe
from covenant_rules_server.wording import label, labels, spoken

METHODS = {"dense": "1, 1, 2", "competition": "1, 1, 3"}
MIN_TIE_BREAKERS = 3


class RankingForm(DraftForm):
    """The rules of the whole covenant; only the fields that were changed are written."""

    title = _("Làm tròn, xếp hạng")

    decimals = forms.IntegerField(label=_("Số chữ số sau dấu phẩy"), min_value=0, max_value=18)
    bonus = ValueField(AMOUNT, label=_("Tổng điểm thưởng tối đa, nếu có"))

    def add_fields(self) -> None:
        """Fill the fields in, and add those for missing figures and for ties."""
        self.covenant = self.draft.rules.definition("covenant")
        ranking = self.covenant["ranking"]
        self.initial["decimals"] = int(self.covenant["rounding"]["decimals"])
        self.initial["bonus"] = (self.covenant.get("limits") or {}).get("bonus")
        self.fields["when_missing"] = keeping_choice(
            label("when_missing"), labels("when_missing", "pending", "zero"), self.covenant.get("when_missing")
        )
        self.fields["method"] = keeping_choice(_("Hai đơn vị đồng hạng nhất thì xếp"), METHODS, ranking["method"])
        self._add_tie_breakers(ranking.get("tie_breakers") or [])

    def _add_tie_breakers(self, stored: list[Any]) -> None:
        """Add a list for each *stored* tie-breaker, and empty ones up to `MIN_TIE_BREAKERS`.

        Each offers the bonus, the penalty, the points of a content, and whatever else is stored. A tie-breaker may be
        a dict, so a choice is its index in `self.breakers`, where 0 means none.
        """
        options: list[tuple[Any, object]] = [
            (None, ""),
            ("bonus", _("Điểm thưởng cao hơn")),
            ("penalty", _("Điểm trừ ít hơn")),
        ]
        options += [({"points": content["id"]}, spoken(content["title"])) for content in self.covenant["contents"]]
        offered = [breaker for breaker, _label in options]
        options += [
            (breaker, describe(breaker, "ranking.tie_breakers")) for breaker in stored if breaker not in offered
        ]
        self.breakers = [breaker for breaker, _label in options]
        choices: list[Any] = [(position, title) for position, (_breaker, title) in enumerate(options)]
        empty = [None] * (MIN_TIE_BREAKERS - len(stored))
        for position, breaker in enumerate([*stored, *empty], start=1):
            self.fields[f"tie-{position}"] = forms.ChoiceField(
                label=_("Bằng điểm thì xét, thứ {}").format(position),
                choices=choices,
                initial=self.breakers.index(breaker),
            )

    def edit(self) -> Draft:
        """Write the rounding, the ranking, what a missing figure earns, and the cap on all bonuses."""
        typed = self.cleaned_data
        covenant = self.covenant
        covenant["rounding"]["decimals"] = str(typed["decimals"])
        covenant["ranking"]["method"] = typed["method"]
        put(covenant, "when_missing", typed["when_missing"])
        if "bonus" in self.changed_data:
            limits = covenant.get("limits") or {}
            put(limits, "bonus", typed["bonus"])
            put(covenant, "limits", limits)
        # Each chosen tie-breaker once, in order, by its index in `self.breakers`; 0 is the empty choice.
        positions = dict.fromkeys(int(typed[name]) for name in typed if name.startswith("tie-"))
        put(covenant["ranking"], "tie_breakers", [self.breakers[position] for position in positions if position])
        return self.with_parts(covenant=covenant)
