"""Writes `chosen_seeds.json`: the few drawn years that together make every key count in every place.

Some pairs count once in thousands of years, which is too many for the tests.
"""

from __future__ import annotations

import json

from tests.differential import covenant_keys, registration_keys
from tests.differential.key_places import Schema, after_draw, unexcused
from tests.differential.random_blocs import Writer

SEEDS = range(-300, 8000)  # the negative ones change their table and units during the year


def choose(name, keys, seeds):
    schema = Schema(name, keys.NOT_DECIDING)
    missing = unexcused(schema.pairs(), keys.EXCUSED)
    seen = {}
    chosen = []
    for seed in seeds:
        still_missing, now_seen = after_draw(schema, keys.draw(seed), missing, seen)
        # A key that cannot be left out needs another value from an earlier draw.
        has_first_value = any(pair in now_seen and pair not in seen for pair in still_missing)
        if still_missing != missing or has_first_value:
            missing = still_missing
            seen = now_seen
            chosen.append(seed)
        if not missing:
            break
    print(f"{name}: {len(chosen)} seeds; pairs that never count: {sorted(missing)}")
    return chosen


def main():
    # Small years are scored most quickly.
    seeds = sorted(SEEDS, key=lambda seed: len(str(Writer(seed).texts)))
    modules = {"covenant": covenant_keys, "registrations": registration_keys}
    chosen = {name: choose(name, keys, seeds) for name, keys in modules.items()}
    covenant_keys.CHOSEN_SEEDS.write_text(json.dumps(chosen) + "\n", encoding="utf-8")


if __name__ == "__main__":
    main()
