"""Points that somebody entered for a row stay as they are when the row gets other standard points."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Mapping
from fractions import Fraction

from django.utils.translation import gettext as _

from covenant_rules_server.state.answers import FINAL, Answers
from covenant_rules_server.state.keys import Key
from covenant_rules_server.state.questions import key_title
from covenant_rules_server.state.renames import Renames
from covenant_rules_server.state.rules import Rules
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.state.tasks import value_text
from covenant_rules_server.wording import points, spoken

ENTERED_POINTS = "core.graded"
MAX_NAMED = 10


def points_on_another_scale(
    snapshot: Snapshot, new: Rules, kept: Mapping[str, Answers], renames: Renames
) -> Iterator[str]:
    """Yield a line for each row whose standard points change under the entered points that the *new* rules *kept*."""
    old_scales, new_scales = _scales(snapshot.rules), _scales(new)
    entries = defaultdict(list)
    for old_unit in snapshot.rules.titles:
        unit = renames.unit(old_unit)
        if unit not in new.titles:  # the edition removes it
            continue
        for old_key in snapshot.answers(old_unit).at(FINAL):
            key = renames.key(old_key)
            before, after = old_scales.get(Key.parse(old_key).stem), new_scales.get(Key.parse(key).stem)
            if before and after and before != after and (value := kept[unit].shown(FINAL, key).value):
                entries[key, before, after].append(f"{spoken(new.titles[unit])}: {value_text(key, value)}")
    message = _("“{row}” đổi từ {old} thành {new} điểm chuẩn, nhưng điểm đã ghi vẫn giữ nguyên: {entries}.")
    for (key, before, after), named in entries.items():
        more = [f"(+{len(named) - MAX_NAMED})"] if len(named) > MAX_NAMED else []
        listed = "; ".join([*named[:MAX_NAMED], *more])
        yield message.format(row=key_title(new, key), old=points(before), new=points(after), entries=listed)


def _scales(rules: Rules) -> dict[str, Fraction]:
    """Return the standard points of each measure that holds entered points."""
    lines = (line for line in rules.bloc.covenant.lines if line.rule.id == ENTERED_POINTS)
    return {measure: line.points for line in lines for measure in line.measures}
