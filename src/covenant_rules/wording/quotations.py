"""The office's own words for its rules. A paragraph that rows share is quoted once."""

from __future__ import annotations

from attrs import define, field

from covenant_rules.compiled.covenant import Criterion
from covenant_rules.compiled.titles import bare_title, printed_number
from covenant_rules.text.language import Language, say

MAX_REPEATED = 60  # letters of a rule that is printed again, and not referred to


@define
class Quotations:
    """The quotations of one account, form or paper. Ask for them in the order of its rows."""

    language: Language
    _first_with: dict[str, Criterion] = field(factory=dict, init=False)

    def of(self, criterion: Criterion) -> list[str]:
        """Return the office's words for *criterion*, or a reference to them, and any caution about them."""
        texts = []
        if criterion.wording:
            texts.append(self._quotation(criterion, criterion.wording))
        if criterion.caution is not None:
            texts.append(criterion.caution.in_(self.language))
        return texts

    def _quotation(self, criterion: Criterion, wording: str) -> str:
        language = self.language
        in_full = say("papers.wording", language, wording)
        first = self._first_with.setdefault(" ".join(wording.split()), criterion)
        if first.id == criterion.id or len(in_full) <= MAX_REPEATED:
            return in_full
        item = printed_number(first.id) or f"“{bare_title(first.title.in_(language))}”"
        return say("papers.wording", language, say("terms.as_in_item", language, item))
