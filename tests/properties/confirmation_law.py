"""After any edits of a workbook, a rule that scores was shown on Review when it was confirmed, or is in fixed sentences.

A rule is known by its points for 1 and for 3 cases. The points that words mean are model-labelled.
`python -m tests.properties.confirmation_law 0 300` checks a range of seeds.
"""

import random
import sys
import tempfile
from collections import Counter
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path

from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text.drawn_rules import CORE
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._engine.scoring.unconfirmed import as_if_confirmed

# What each wording means in a criterion of 10 points. The last two are read backwards.
WORDS = {
    "Để đơn thư quá hạn: trừ 2 điểm": (8, 8),
    "Có đơn thư quá hạn: trừ 2 điểm": (8, 8),
    "Để đơn thư quá hạn: trừ 5 điểm": (5, 5),
    "Mỗi đơn thư quá hạn trừ 2 điểm": (8, 4),
    "Mỗi đơn thư quá hạn trừ 1 điểm, tối đa 2 điểm": (9, 8),
    "Mỗi đơn thư quá hạn bị hạ 2 điểm": (8, 4),
    "Mỗi lần bị nhắc nhở mất 1 điểm": (9, 7),
}
SENTENCES = {
    "Start with 10 points.\nAsk “Cases”: for each case take 3 points.\nThe least is 0 points.": (7, 1),
    "Start with 10 points.\nAsk “Cases”: if there is any case take 4 points, only once.": (6, 6),
}
TABLE = {"1": "Để đơn thư quá hạn: trừ 2 điểm", "2": "Mỗi lần bị nhắc nhở mất 1 điểm"}
EDITS = ("confirm", "confirm", "reopen", "correction", "reading", "sentences", "wording", "criteria", "rewrite")


def rules_of(bloc):
    """Return the words and the points of each criterion, whether it is confirmed or not."""
    rules = {}
    applied = as_if_confirmed(bloc)
    for criterion in bloc.covenant.criteria:
        (measure,) = {name for line in criterion.lines for name in line.measures}
        cards = (cr.evaluate(applied, {measure: cases}).card for cases in (1, 3))
        rules[criterion.id] = (criterion.wording, tuple(card.criteria[criterion.id].points.exact for card in cards))
    return rules


@cache
def imported():
    """Return the bytes of the workbook that `import` writes, and the rules that it shows."""
    with tempfile.TemporaryDirectory() as folder:
        book = Workbook.imported(Path(folder), [(f"Việc {number}", "10", words) for number, words in TABLE.items()])
        return book.path.read_bytes(), rules_of(book.load())


@dataclass
class Official:
    """Edits a workbook, and remembers by criterion what was *shown*, *confirmed* and *stated* in fixed sentences."""

    book: Workbook
    shown: dict
    confirmed: set = field(default_factory=set)
    stated: set = field(default_factory=set)

    def edit(self, kind, number, draw):
        words = draw.choice(list(WORDS))
        if kind == "confirm":
            self.book.confirm(number)
            self.confirmed.add((number, *self.shown[number]))
        elif kind == "reopen":
            self.book.review(number, state="Cần xác nhận")
        elif kind == "sentences":
            sentences = draw.choice(list(SENTENCES))
            self.book.review(number, correction=sentences)
            self.stated.add((number, SENTENCES[sentences]))
        elif kind == "criteria":
            self.book.criterion(number, rule=words)
        elif kind == "rewrite":
            self.book.refresh()
            self.shown = rules_of(load_as_read(self.book.path, registry=CORE))
        else:
            self.book.review(number, **{kind: words})

    def stands_for(self, number, words, points):
        """Say whether this rule was stated, or was confirmed beside these words or others that mean it too."""
        if (number, points) in self.stated or (number, words, points) in self.confirmed:
            return True
        was_shown = any((number, points) == (other, rule) for other, _, rule in self.confirmed)
        return was_shown and WORDS[words] == points


def a_rule_that_scores_was_shown_or_stated(seed, folder):
    """Check the law on the edits of *seed*, and return how many rules score."""
    draw = random.Random(seed)
    content, shown = imported()
    (folder / "covenant.xlsx").write_bytes(content)
    official = Official(Workbook(folder / "covenant.xlsx"), shown)
    number = draw.choice(list(TABLE))
    edits = ["confirm", *draw.choices(EDITS, k=draw.randint(1, 4))]
    draw.shuffle(edits)
    takes_way_out = draw.random() < 0.25
    if takes_way_out:
        edits += ["rewrite", "confirm"]
    for kind in edits:
        official.edit(kind, number, draw)

    bloc = load_as_read(official.book.path, registry=CORE)
    scoring = {name: rule for name, rule in rules_of(bloc).items() if name not in bloc.covenant.unconfirmed}
    for name, (words, points) in scoring.items():
        assert official.stands_for(name, words, points), f"seed {seed}, {edits}: “{words}” gives {points}"
    assert number in scoring or not takes_way_out, f"seed {seed}, {edits}: the row cannot be confirmed"
    return len(scoring)


def main(first, stop):
    outcomes = Counter()
    with tempfile.TemporaryDirectory() as folder:
        for seed in range(first, stop):
            try:
                outcomes["scores" if a_rule_that_scores_was_shown_or_stated(seed, Path(folder)) else "waits"] += 1
            except AssertionError as error:
                outcomes["broken"] += 1
                print(error)
    print(dict(outcomes))
    return int("broken" in outcomes)


if __name__ == "__main__":
    sys.exit(main(*map(int, sys.argv[1:])))
