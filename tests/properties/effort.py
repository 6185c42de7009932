"""How many examples a property draws: a tenth in an ordinary run, all in a thorough one, few in `just check`.

`COVENANT_RULES_THOROUGH=1 python -m pytest -n auto tests/properties` draws all of them: 1,000 for scoring,
caps, ranking and loading.
"""

import os

from hypothesis import HealthCheck, settings


def examples(count: int) -> int:
    """Return how many examples stand for *count* in this run."""
    if os.environ.get("COVENANT_RULES_THOROUGH"):
        return count
    if os.environ.get("COVENANT_RULES_FEW_EXAMPLES"):
        return max(count // 80, 6)
    return max(count // 10, 20)


def never_few(count: int) -> int:
    """Return `examples` for a property that is cheap and alone in guarding something, such as ranks or caps."""
    return max(examples(count), count // 10)


def seeded(count: int) -> settings:
    """Return the settings of a property with *count* examples, which the profile or `--hypothesis-seed` seeds."""
    return settings(
        max_examples=count, deadline=None, report_multiple_bugs=False, suppress_health_check=list(HealthCheck)
    )
