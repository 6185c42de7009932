"""Module paths that the documentation or the pickles of a release name, and where their names are today."""

from __future__ import annotations

from collections.abc import Mapping
from importlib import import_module
from importlib.abc import Loader
from importlib.machinery import ModuleSpec
from types import ModuleType

PACKAGE = "covenant_rules"

# A former module has the public names of the modules beside it; `name=module:other` adds one that was renamed.
ALIASES: Mapping[str, tuple[str, ...]] = {
    # Release 666de8e8
    "bloc": ("compiled.bloc",),
    "columns.whatif": ("compat.whatif",),
    "columns.whatif.weights": ("compat.weights.places",),
    "covenant": ("compiled.covenant", "model.terms", "model.caps"),
    "diagnostics": ("text.diagnostics",),
    "errors": ("text.diagnostics",),
    "inference": ("compat.inference",),
    "interval": ("formula.interval",),
    "ladder": ("compat.ladder",),
    "output.json": ("text=output.data.standings:json_text",),
    "policy": ("Count=compat.watch:Count",),
    "quantity": ("formula.quantity",),
    "registration": ("compiled.bloc",),
    "registry": ("rules.registry",),
    "report": ("compiled.bloc",),
    "rounding": ("formula.rounding",),
    "sector": ("rules.sector",),
    "standing": (
        "scoring.standing",
        "scoring.score",
        "scoring.ranking",
        "scoring.report_checks",
        "Standing=scoring.standing:Position",
    ),
    # Release dc4eef3e
    "files.form_rows": ("files.reports.form_layout",),
    # Release 1f958e12
    "columns.scoring": ("engine",),
    "files.covenant": (),
    "files.covenant.band_tables": ("compiler.covenant.band_tables",),
    "files.covenant.builder": ("compiler.covenant.builder",),
    "files.covenant.converters": ("model.plain_converters",),
    "files.covenant.juries": ("compiler.covenant.juries",),
    "files.covenant.lines": ("compiler.covenant.lines",),
    "files.covenant.lints": ("compiler.covenant.lints",),
    "files.covenant.measures": ("compiler.covenant.measures",),
    "files.covenant.nesting": ("compiler.covenant.nesting",),
    "files.covenant.posts": ("compiler.covenant.posts",),
    "files.covenant.registrations": ("compiler.covenant.registrations",),
    "files.covenant.shapes": ("model.covenant", "compiler.structuring"),
    "files.documents": (),
    "files.documents.in_memory": ("compiler.documents.in_memory", "model.values"),
    "files.documents.problems": ("compiler.documents.problems",),
    "files.documents.values": ("model.values",),
    "files.documents.yaml_parser": ("compiler.documents.yaml_parser",),
    "files.links.shapes": ("model.links", "files.links.structuring"),
    "files.policy": (),
    "files.policy.builder": ("compiler.policy.builder",),
    "files.policy.class_coverage": ("compiler.policy.class_coverage",),
    "files.policy.plausibility": ("compiler.policy.plausibility",),
    "files.policy.shapes": ("model.awards", "compiler.policy.structuring"),
    "sheet": (),
    "sheet.bloc": ("compiled.bloc",),
    "sheet.caps": ("model.caps",),
    "sheet.conditions": ("model.conditions",),
    "sheet.converters": ("model.converters",),
    "sheet.covenant": ("compiled.covenant", "model.terms"),
    "sheet.links": ("compiled.links",),
    "sheet.policy": ("model.policy",),
    "sheet.roster": ("compiled.roster",),
    "sheet.switches": ("compiled.switches",),
    "sheet.worth": ("wording.methods",),
    # Release 4f4984f8
    "scoring.ledger": ("account.ledger",),
    # Release 3bc47237
    "drafting": (),
    "drafting.criteria": ("office.drafting.criteria",),
    "drafting.definition": ("office.drafting.definition",),
    "drafting.draft": ("office.drafting.draft",),
    "drafting.writing": ("office.drafting.writing",),
    "files.tabular.scoring_tables": (),
    "files.tabular.scoring_tables.columns": ("office.scoring_tables.columns",),
    # Release d7b763b3
    "columns.cells": ("columns.reading.cells",),
    "columns.sources": ("columns.reading.sources",),
}


def find_alias(module_name: str) -> ModuleSpec | None:
    """Return how to import the former module *module_name*, or None where there was none."""
    path = module_name.removeprefix(f"{PACKAGE}.")
    if path not in ALIASES:
        return None
    is_package = any(other.startswith(f"{path}.") for other in ALIASES)
    return ModuleSpec(module_name, _AliasLoader(), is_package=is_package)


class _AliasLoader(Loader):
    def exec_module(self, module: ModuleType) -> None:
        for source in ALIASES[module.__name__.removeprefix(f"{PACKAGE}.")]:
            former_name, _, target = source.rpartition("=")
            path, _, name = target.partition(":")
            members = vars(import_module(f"{PACKAGE}.{path}"))
            if former_name:
                setattr(module, former_name, members[name])
                continue
            for member, value in members.items():
                if not member.startswith("_") or member == "__all__":
                    setattr(module, member, value)
