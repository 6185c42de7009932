"""The pluggy hook by which a plugin supplies its sector; `plugin.hookimpl` marks an implementation."""

from __future__ import annotations

import pluggy

from covenant_rules._engine.rules.sector import Sector

PROJECT = "covenant_rules"

hookimpl = pluggy.HookimplMarker(PROJECT)
hookspec = pluggy.HookspecMarker(PROJECT)


class Hooks:
    """What a plugin may implement."""

    @hookspec
    def covenant_rules_sector(self) -> Sector | None:
        """Return the sector that the plugin supplies."""


def sectors_of(plugin: object, name: str) -> list[object]:
    """Call the sector hook of one plugin, in a manager of its own so that its faults touch no other."""
    manager = pluggy.PluginManager(PROJECT)
    manager.add_hookspecs(Hooks)
    manager.register(plugin, name=name)
    answers: list[object] = manager.hook.covenant_rules_sector()
    return answers
