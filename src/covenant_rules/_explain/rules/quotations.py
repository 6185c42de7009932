"""The office's own words for its rules and documents. A paragraph that rows share is quoted once."""

from __future__ import annotations

from attrs import define, field

from covenant_rules._common.language import Language, say
from covenant_rules._engine.compiled.covenant import Criterion
from covenant_rules._engine.compiled.titles import bare_title, printed_number
from covenant_rules._engine.compiled.unscored import is_for_information

MAX_REPEATED = 60  # letters of a rule that is printed again, and not referred to


def documents_text(documents: str | None, language: Language) -> str:
    """Return the documents to hand in after their label; "" if there are none."""
    documents = (documents or "").strip()
    if not documents:
        return ""
    separator = "\n" if "\n" in documents else " "  # a list begins on its own line
    return f"{say('labels.documents', language)}:{separator}{documents}"


@define
class Quotations:
    """The quotations of one account, form or paper. Ask for them in the order of its rows."""

    language: Language
    _first_with: dict[str, Criterion] = field(factory=dict, init=False)

    def of(self, criterion: Criterion) -> list[str]:
        """Return the office's words for *criterion*, or a reference to them, and any caution about them."""
        texts = []
        # The sentence that asks for a figure for information states no rule.
        only_asks = criterion.is_read_whole and is_for_information(criterion)
        if criterion.wording and not only_asks:
            texts.append(self._quotation(criterion, criterion.wording))
        if criterion.caution is not None:
            texts.append(criterion.caution.in_(self.language))
        return texts

    def documents(self, criterion: Criterion) -> str:
        """Return the documents that *criterion* asks for, or a reference to a row that asks for the same."""
        in_full = documents_text(criterion.documents, self.language)
        reference = self._reference(criterion, in_full)
        return documents_text(reference, self.language) if reference else in_full

    def _quotation(self, criterion: Criterion, wording: str) -> str:
        in_full = say("papers.wording", self.language, wording)
        reference = self._reference(criterion, in_full)
        return say("papers.wording", self.language, reference) if reference else in_full

    def _reference(self, criterion: Criterion, text: str) -> str:
        """Return “as in item 1.2” if an earlier row printed this long *text*; else "", and note the row."""
        language = self.language
        first = self._first_with.setdefault(" ".join(text.split()), criterion)
        if first.id == criterion.id or len(text) <= MAX_REPEATED:
            return ""
        item = printed_number(first.id) or f"“{bare_title(first.title.in_(language))}”"
        return say("terms.as_in_item", language, item)
