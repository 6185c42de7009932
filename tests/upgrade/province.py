"""Another author's plugin, with a caller of each shipped rule and a profile of each shipped criterion.

`third_party.py` installs a copy, and lists beside it what the earlier release shipped.
"""

import json
from functools import wraps
from pathlib import Path

import covenant_rules as cr
from covenant_rules.plugin import Sector, hookimpl

sector = Sector("province", vi="Tỉnh", en="Province", lazy=True)


def own_name(name):
    return name.replace(".", "_").replace("@", "_")


def caller_of(function, name):
    @wraps(function)
    def caller(*figures, **settings):
        return function(*figures, **settings)

    caller.__name__ = name
    return caller


def declare(shipped):
    registry = cr.Registry.discover()
    for name in shipped["rules"]:
        # `registry[name]` may load every sector, and so call this hook again.
        rule = registry.sector(name.partition(".")[0]).editions[name]
        sector.rule(vi=name, en=name)(caller_of(rule.function, own_name(name)))
    for name, settings in shipped["criteria"].items():
        slot = registry.ready(name).filling(**settings)
        sector.profile(own_name(name), vi=name, en=name, slots=[slot])


@hookimpl
def covenant_rules_sector():
    if not sector.profiles:
        declare(json.loads(Path(__file__).with_name("shipped.json").read_text("utf-8")))
    return sector
