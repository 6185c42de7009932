"""The snapshots under `released/` are append-only: a release adds its folder, and no option writes one anew."""

import inspect
import re
from importlib import import_module
from pathlib import Path

import pytest

SNAPSHOTS = sorted(Path(__file__).with_name("released").glob("*/*.txt"))


def lost_since(snapshot):
    """Yield each name, member and argument of *snapshot* that the package no longer has."""
    module = import_module(snapshot.stem)
    owner = None
    for line in snapshot.read_text("utf-8").splitlines():
        kind, name, parameters = re.fullmatch(r"(\w*) +(\w+)(.*)", line).groups()
        holder = module if kind else owner
        value = getattr(holder, name, None)
        if kind:
            owner = value
        if not hasattr(holder, name):
            yield name
            continue
        for argument in re.findall(r"[( ](\w+): ", parameters.rpartition(", /")[2]):
            try:
                inspect.signature(value).bind_partial(**{argument: None})
            except TypeError:
                yield f"{name}({argument}=)"


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.parametrize("snapshot", SNAPSHOTS, ids=lambda path: f"{path.parent.name}/{path.stem}")
def test_nothing_released_is_lost(snapshot):
    assert list(lost_since(snapshot)) == []


def test_a_loss_is_noticed(monkeypatch):
    from covenant_rules import plugin

    monkeypatch.delattr(plugin, "mean")
    monkeypatch.setattr(plugin, "clamp", lambda value, low: value)
    snapshot = next(path for path in SNAPSHOTS if path.stem == "covenant_rules.plugin")

    assert list(lost_since(snapshot)) == ["clamp(high=)", "mean"]
