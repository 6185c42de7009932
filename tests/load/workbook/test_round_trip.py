"""A sheet in a workbook says what its YAML says, both ways."""

from __future__ import annotations

from pathlib import Path

import pytest
from attrs import evolve
from hypothesis import given, settings
from tests.properties import writing
from tests.properties.effort import examples
from tests.support import strategies as some
from tests.support.years import core

from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._engine.model.values import python_values
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import inspect_files
from covenant_rules._load.year_files import Files
from covenant_rules._office.xlsx.covenant import bloc_workbook

ROOT = Path(__file__).parents[3]
BLOCS = sorted(path.parent for path in (ROOT / "specs").rglob("covenant.yaml"))
PARTS = ("covenant.yaml", "registrations.yaml", "awards.yaml", "links.yaml")


def read(path, registry):
    """Return the bloc-year at *path* without what comes of its texts, and those; no error is let pass."""
    loaded = inspect_files(Files.of(path).without_reports, registry, wants_advice=False)
    assert not loaded.errors
    bloc, policy = loaded.bloc, loaded.bloc.awards
    units = tuple(evolve(one, places={}) for one in bloc.registrations)
    return (
        evolve(bloc.covenant, digest=""), units, policy and evolve(policy, digest=""), bloc.links,
    ), bloc.texts  # fmt: skip


def there_and_back(texts, registry, folder, language="vi"):
    """Return the bloc-year that *texts* write, that of its workbook, and that of the workbook's YAML."""
    found = []
    for place in ("yaml", "workbook", "again"):
        (folder / place).mkdir(exist_ok=True)
        if place == "workbook":
            parts = {name: python_values(parse_yaml(text, name).value) for name, text in texts.items()}
            (folder / place / "covenant.xlsx").write_bytes(bloc_workbook(parts, registry, language))
        else:
            for name, text in texts.items():
                (folder / place / name).write_text(text, encoding="utf-8")
        bloc, texts = read(folder / place, registry)
        found.append(bloc)
    return found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("bloc", "language"),
    [(path, language) for path in BLOCS for language in ("vi", "en")[: 1 + (path / PARTS[2]).exists()]],
    ids=lambda value: str(value).removeprefix(f"{ROOT / 'specs'}/"),
)
def test_every_real_bloc_is_the_same_in_a_workbook(bloc, language, tmp_path):
    texts = {name: (bloc / name).read_text(encoding="utf-8") for name in PARTS if (bloc / name).exists()}
    if "links.yaml" in texts:
        texts["links.yaml"] = texts["links.yaml"].replace("path: ..", f"path: {bloc.as_posix()}/..")
    first, second, third = there_and_back(texts, Registry.discover(), tmp_path, language)
    assert first == second == third


@pytest.mark.slow
@settings(max_examples=examples(300), deadline=None)
@given(some.covenants())
def test_every_sheet_is_the_same_in_a_workbook(tmp_path_factory, covenant):
    text, folder = writing.text(writing.sheet(covenant)), tmp_path_factory.getbasetemp()
    first, second, third = there_and_back({PARTS[0]: text}, core(), folder, "en")
    assert first == second == third
