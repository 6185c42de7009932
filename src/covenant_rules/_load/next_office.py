"""Next year's `office.yaml`, which must not name the former signers once the bloc has elected other officers."""

from __future__ import annotations

from collections.abc import Iterator

import yaml

from covenant_rules._common.arguments import require_type
from covenant_rules._common.diagnostics import SpecError
from covenant_rules._compiler.documents.problems import decode_text
from covenant_rules._engine.awards.conclude import conclude
from covenant_rules._engine.awards.officers import officers, offices
from covenant_rules._engine.scoring.standing import Standings
from covenant_rules._load.office import OFFICE, SIGNERS


def elects_other_officers(standings: Standings) -> bool:
    """Say whether some election is decided, and its winners are not known to hold that office already.

    This year's signers should then not be carried into the next.

    >>> import covenant_rules as cr
    >>> cr.elects_other_officers(cr.score(cr.load("specs/kien-giang/khoi-1/2017-illustration")))
    True
    """
    require_type(standings, Standings, "standings")
    present_officers = officers(standings.bloc)
    decided = conclude(standings).awards  # an office that is won counts among the awards
    for office in offices(standings.bloc):
        winners = {award.unit for award in decided if award.name == office.id}
        if winners and winners != present_officers[office.id]:
            return True
    return False


def without_signers(data: bytes) -> bytes:
    """Return an office file with empty names for the signer and the secretary; keys and comments stay.

    >>> without_signers(b"signer: {title: Head, name: An}  # since May").decode()
    'signer: {title: Head, name: ""}  # since May'
    """
    try:
        text = decode_text(data, OFFICE)
        # This loader refuses the tabs that `read_office` takes as spaces.
        office = yaml.compose(text.replace("\t", " "), yaml.SafeLoader)
    except SpecError, yaml.YAMLError, RecursionError:
        return data  # no paper is written from such a file, and `papers` names its mistake
    name_spans = {
        (name.start_mark.index, _end_of(name))
        for signer in _values_under(office, SIGNERS)
        for name in _values_under(signer, ("name",))
        if name.value
    }
    if not name_spans:
        return data
    for start, end in sorted(name_spans, reverse=True):  # from the end, so that positions hold
        # A name of several lines ends only where the next key begins, so the line break is kept.
        last_letter = start + len(text[start:end].rstrip())
        text = f'{text[:start]}""{text[last_letter:]}'
    return text.encode()


def _end_of(node: yaml.Node) -> int:
    """Return where the text of *node* ends; the mark of an indented mapping lies after the comments below it."""
    if isinstance(node, yaml.MappingNode) and not node.flow_style:
        last_key, last_value = node.value[-1]
        # An alias has the place of its anchor, which stands earlier and may be this very mapping.
        if last_value.start_mark.index > last_key.start_mark.index:
            return _end_of(last_value)
    return node.end_mark.index


def _values_under(node: yaml.Node | None, keys: tuple[str, ...]) -> Iterator[yaml.Node]:
    if isinstance(node, yaml.MappingNode):
        yield from (value for key, value in node.value if key.value in keys)
