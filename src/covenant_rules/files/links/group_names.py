"""The names by which the terms of a covenant call its linked groups."""

from __future__ import annotations

from collections import Counter

from covenant_rules.compiled.bloc import Bloc
from covenant_rules.files.links.structuring import column_key
from covenant_rules.model.links import Take
from covenant_rules.text.language import Text, word


def group_names(bloc: Bloc) -> dict[str, Text]:
    """Return a name in quotes for each group that is simply the winners of an award elsewhere."""
    shape = bloc.links.shape
    if shape is None or bloc.awards is None:
        return {}
    names = {}
    for group, link in shape.groups.items():
        extract = bloc.links.extracts.get(link.from_[0])
        if extract is None or link.take is not Take.AWARD or link.is_ or link.default:
            continue
        is_matched = any(shape.sources[source].match for source in link.from_)
        if not is_matched and not bloc.awards.year.groups.get(group):
            names[group] = word("terms.winners_of").filled(extract.columns[column_key(link)].title)
    uses = Counter(names.values())
    return {group: name for group, name in names.items() if uses[name] == 1}
