"""The rows that a save refused, as the next page shows them.

That page posts the version of the round as it is now, so no later save asks about what a colleague has entered since
the first page. Hence the page itself tells each such entry, whatever else is wrong with the row.
"""

from __future__ import annotations

from collections.abc import Iterator

from covenant_rules_server.forms.figures import RowsForm
from covenant_rules_server.services.figures import Outcome, newer_entries
from covenant_rules_server.state.answers import Answer
from covenant_rules_server.state.permissions import FormRights
from covenant_rules_server.state.questions import questionnaire
from covenant_rules_server.state.snapshots import Snapshot


def refused_rows(
    form: RowsForm, outcome: Outcome, unit: str, rights: FormRights, *, seen: Snapshot, now: Snapshot
) -> Iterator[tuple[str, Answer, str]]:
    """Yield the key of each typed row with a problem, what its fields hold on the page of *now*, and that problem."""
    questions = questionnaire(now, unit).by_key
    answers = now.answers(unit)
    for key, problem in (form.problems() | outcome.problems).items():
        if key not in form.typed:  # nothing was typed beside the file that was refused
            continue
        # Only the file of a saved row was refused, and a locked row has no next save.
        if key in outcome.stored or key not in questions or rights.refusal(questions[key]):
            yield key, form.typed[key], problem
            continue
        newer = newer_entries(seen.answers(unit), answers, key)
        answer = form.typed_over(key, answers.shown(rights.stage, key)) if rights.stage else form.typed[key]
        yield key, answer, problem if newer in problem else f"{problem} {newer}"
