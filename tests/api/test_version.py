"""The package names its version."""

import tomllib

import covenant_rules as cr


def test_the_version_is_that_of_the_project(pytestconfig):
    project = tomllib.loads((pytestconfig.rootpath / "pyproject.toml").read_text(encoding="utf-8"))

    assert cr.__version__ == project["project"]["version"]
