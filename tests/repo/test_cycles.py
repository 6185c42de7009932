"""Modules that import one another, also inside functions or for types alone, must be read together."""

import pytest

# The awards with the ranks, and the writers by which their result and the standings show themselves.
MAX_MODULES = 17


def reachable(imports, start):
    seen = set()
    waiting = [start]
    while waiting:
        new = imports[waiting.pop()] - seen
        seen |= new
        waiting += new
    return seen


@pytest.mark.slow
def test_no_import_cycle_is_large():
    import grimp  # comes with import-linter, which the quick tests do without

    graph = grimp.build_graph("covenant_rules", cache_dir=None)
    imports = {module: graph.find_modules_directly_imported_by(module) for module in graph.modules}
    reached = {module: reachable(imports, module) for module in imports}

    cycles = [sorted(other for other in reached[module] if module in reached[other]) for module in imports]
    largest = max(cycles, key=len)

    assert len(largest) <= MAX_MODULES, largest
