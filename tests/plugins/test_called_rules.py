"""Another author's rule that calls a shipped one keeps its formula, however ours is respelt."""

import json
from hashlib import sha256
from itertools import product
from pathlib import Path

import pytest

import covenant_rules as cr
from covenant_rules._engine.formula.reading import ParameterKind, Reader, signature_of
from covenant_rules._engine.formula.tracer.copying import as_declared
from covenant_rules._engine.formula.tracer.joining import join
from covenant_rules._engine.formula.tree import Apply, Symbol

# What `digest_of_a_caller` gave on the release a1647b93.
RELEASED = json.loads((Path(__file__).parent / "released_callers.json").read_text("utf-8"))


def spelt(node):
    if isinstance(node, Apply):
        return [str(node.op), *map(spelt, node.args)]
    if isinstance(node, Symbol):
        return node.name
    return str(node.value)


def digest_of_a_caller(rule):
    called = rule.function

    def caller(*figures, **settings):
        return called(*figures, **settings) / 2 + 1

    parameters, _, _ = signature_of(as_declared(called))
    choices = {parameter.name: parameter.choices for parameter in parameters if parameter.kind is ParameterKind.CHOICE}
    formulas = []
    for words in product(*choices.values()):
        reader = Reader(caller, parameters, dict(zip(choices, words, strict=True)), None)
        formulas.append(spelt(join(reader.trace(parameters).paths)))
    return sha256(json.dumps(formulas).encode()).hexdigest()[:16]


@pytest.mark.slow
def test_a_caller_keeps_its_formula():
    registry = cr.Registry.discover()

    assert {name: digest_of_a_caller(registry[name]) for name in RELEASED} == RELEASED
