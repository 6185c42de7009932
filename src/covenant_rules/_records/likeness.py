"""Whether a bloc that a program *kept* equals what its texts load to today.

Differences that change no decision are ignored, above all in *our* wording: that of the library and its plugins,
as opposed to the titles that an office wrote.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from attrs import fields, has

from covenant_rules._common.language import Text
from covenant_rules._engine.compiled.bloc import Filling
from covenant_rules._engine.compiled.covenant import Computed, Group, Line
from covenant_rules._engine.compiled.links import LinkedValue
from covenant_rules._engine.formula.quantity import Measure
from covenant_rules._engine.formula.reading import Parameter
from covenant_rules._engine.formula.tree import Apply, Node, Op, arrange
from covenant_rules._engine.rules.ready import Ready
from covenant_rules._engine.rules.rule import Rule

# Their texts may come from the catalogue or from a plugin, which any release may word anew.
WORDED_BY_US = (Computed, Filling, LinkedValue, Measure, Rule)


def is_alike(kept: Any, loaded: Any, *, is_ours: bool = False) -> bool:
    """Say whether a value that a program *kept* equals the one *loaded* today, in all that can change a decision.

    The two are compared piece by piece. One that was loaded with another version of a plugin may differ harmlessly:
    in texts that the plugin wrote, and in which side a rule calls better.
    Titles that an office wrote must be equal. *is_ours* says that the texts inside these values are of the first kind.
    """
    if kept == loaded:
        return True
    if isinstance(kept, Mapping) and isinstance(loaded, Mapping):
        if kept.keys() != loaded.keys():
            return False
        pairs = [(kept[key], loaded[key]) for key in kept]
    elif type(kept) is not type(loaded):
        return False
    elif isinstance(kept, Apply):  # a formula
        return _unlabelled(kept) == _unlabelled(loaded)
    elif isinstance(kept, Ready):
        # A ready criterion's lines are compared where they are used. The unused ones vary with the editions at hand.
        return bool(kept.id == loaded.id)
    elif isinstance(kept, Text):  # they differ, which only our own wording may
        return is_ours
    elif isinstance(kept, tuple) and len(kept) == len(loaded):
        pairs = list(zip(kept, loaded, strict=True))
    elif has(type(kept)):  # any other class of attrs
        if not isinstance(kept, Line | Group):  # these are worded by whoever wrote their criterion
            is_ours = isinstance(kept, WORDED_BY_US)
        pairs = [(getattr(kept, name), getattr(loaded, name)) for name in _compared_fields(kept)]
    else:
        return False
    return all(is_alike(before, now, is_ours=is_ours) for before, now in pairs)


def _compared_fields(kept: Any) -> list[str]:
    names = [field.name for field in fields(type(kept)) if field.eq]
    if isinstance(kept, Rule):
        names.remove("better")  # it bears on warnings and proofs, and on no points
    if isinstance(kept, Parameter) and "title" in names:
        names.remove("title")  # it is only printed
    return names


def _unlabelled(root: Node) -> Node:
    """Return a formula without the words by which an account names its operations."""
    bare: dict[Node, Node] = {}
    for node in arrange([root]):
        if not isinstance(node, Apply):
            bare[node] = node
        elif node.op is Op.LABEL:
            bare[node] = bare[node.args[0]]
        else:
            bare[node] = Apply(node.op, tuple(bare[arg] for arg in node.args), node.data)
    return bare[root]
