"""The covenant of an old record keeps the rules of its release, whenever one of its formulas is built."""

from __future__ import annotations

from collections.abc import Callable
from functools import wraps
from typing import Any, cast

from covenant_rules._common.semantics import all_undone, undoing
from covenant_rules._engine.compiled.covenant import Covenant


def as_when_loaded[Build: Callable[..., Any]](build: Build) -> Build:
    """Let *build* keep the former rules for the covenant of an old record, also after its replay has ended."""

    @wraps(build)
    def with_former_rules(covenant: Covenant, *args: Any, **keywords: Any) -> Any:
        with undoing(all_undone() or covenant._undone):  # noqa: SLF001  (Covenant is public, this is not)
            return build(covenant, *args, **keywords)

    return cast("Build", with_former_rules)
