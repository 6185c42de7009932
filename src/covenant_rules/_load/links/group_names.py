"""Readable names for the groups of units that `links.yaml` fills from other bloc-years, its sources."""

from __future__ import annotations

from collections import Counter

from covenant_rules._common.language import Text, word
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.compiled.links import column_key
from covenant_rules._engine.model.links import Take


def group_names(bloc: Bloc) -> dict[str, Text]:
    """Return the title of each group that has one, or else a name for the plain winners of an award in a source.

    Groups that would get the same name get none, since readers could not tell them apart.
    """
    shape = bloc.links.shape  # the parsed `links.yaml`
    if shape is None or bloc.awards is None:
        return {}
    names = {}
    for group, link in shape.groups.items():
        extract = bloc.links.extracts.get(link.from_[0])
        # With `is` or `default`, the members need not be just the winners.
        takes_plain_award = link.take is Take.AWARD and not link.is_ and not link.default
        if extract is None or not takes_plain_award:
            continue
        # With `match`, a member may stand for another unit that won.
        has_match = any(shape.sources[source].match for source in link.from_)
        has_typed_members = bool(bloc.awards.year.groups.get(group))
        if not has_match and not has_typed_members:
            award_title = extract.columns[column_key(link)].title
            names[group] = word("terms.winners_of").filled(award_title)
    uses = Counter(names.values())
    titles = {group.id: Text.same("“{}”").filled(group.title) for group in bloc.awards.groups}
    return {group: name for group, name in names.items() if uses[name] == 1} | titles
