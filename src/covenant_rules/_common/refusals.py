"""Which refusals hold while an earlier decision is computed again.

A *refusal* is an error whose entry in the catalogue says `stops_reading = false`. The code that finds one goes on with
one of the readings. So the year opens to be mended, and a record that was decided on that reading still replays.
"""

from __future__ import annotations

from collections.abc import Iterable

from covenant_rules._common.diagnostics import Diagnostic, is_refusal, template_of
from covenant_rules._common.semantics import undone


def in_force(problems: Iterable[Diagnostic], *, of_record: bool = False) -> list[Diagnostic]:
    """Return *problems* without the refusals that are passed over.

    The replay of an earlier release passes over all. The texts *of_record* are never refused by a reader.
    """
    if undone("contradictions-are-refused"):
        return [problem for problem in problems if not is_refusal(problem)]
    if of_record:
        return [problem for problem in problems if template_of(problem.code).holds_in_records]
    return list(problems)
