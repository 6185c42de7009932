"""The earlier releases, unpacked from this repository's history."""

import io
import os
import subprocess
import sys
import sysconfig
import tomllib
import zipfile
from pathlib import Path

ROOT = Path(__file__).parents[2]
# The commit of each release, the oldest first, with the version of its scoring semantics.
RELEASES = {
    "666de8e8": 1,
    "dc4eef3e": 2,
    "1f958e12": 4,
    "8a8e2ef0": 5,
    "7a01b046": 6,
    "4f4984f8": 7,
    "3bc47237": 8,
    "a1647b93": 9,
    "33710616": 10,
    "57331fa9": 11,
    "58098b31": 12,
    "bab19375": 13,
    "9ce31bdb": 14,
    "cd5652c2": 14,
    "e5aeb3f6": 14,
    "4cbe925c": 15,
    "62f60299": 16,
    "406e1a5a": 17,
    "2b927030": 18,
    "d7b763b3": 19,
    "e2c566d4": 20,
    "9c4d5c5e": 20,
    "268ae67f": 21,
    "94dae621": 22,
    "8d142081": 23,
    "2f993309": 24,
    "b244b1da": 25,
    "1dbea282": 26,
}
LAST = list(RELEASES)[-1]
PACKAGED = ("pyproject.toml", "src", "plugins", "server")


class NoHistoryError(Exception):
    """The checkout lacks the commit of a release."""


def is_ci():
    return bool(os.environ.get("CI"))


def start(release, folder, module, *arguments):
    """Start *module* with *release* in place of today's packages; it is unpacked into *folder*."""
    if not folder.exists():
        _unpack(release, folder)
    paths = [folder / "src", folder / "server/src", *sorted(folder.glob("plugins/*/")), folder / "site", folder, ROOT]
    environment = os.environ | {"PYTHONPATH": os.pathsep.join(map(str, paths)), "PYTHONUTF8": "1"}
    # Without -S, a plugin that the release did not have would be found in today's installation.
    command = [sys.executable, "-S", "-m", module, *map(str, arguments)]
    return subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")


def _unpack(release, folder):
    try:
        present = _git("ls-tree", "--name-only", release, *PACKAGED).decode().split()
        archive = _git("archive", "--format=zip", "-0", release, *present)
    except (OSError, subprocess.CalledProcessError) as error:
        raise NoHistoryError(
            f"the upgrade trial is skipped: it needs git and the commit {release}; run it in a full clone"
        ) from error
    with zipfile.ZipFile(io.BytesIO(archive)) as files:
        files.extractall(folder)
    site = folder / "site"
    site.mkdir()
    for library in Path(sysconfig.get_path("purelib")).iterdir():
        if "covenant_rules" not in library.name:
            (site / library.name).symlink_to(library)
    for pattern in ("pyproject.toml", "server/pyproject.toml", "plugins/*/pyproject.toml"):
        for path in folder.glob(pattern):
            write_metadata(tomllib.loads(path.read_text("utf-8"))["project"], site)


def _git(*arguments):
    return subprocess.run(["git", *arguments], cwd=ROOT, check=True, capture_output=True).stdout


def write_metadata(project, site):
    """Write what an installer would, since versions and plugins are found by it."""
    name = project["name"]
    version = project["version"]
    folder = site / f"{name.replace('-', '_')}-{version}.dist-info"
    folder.mkdir()
    (folder / "METADATA").write_text(f"Metadata-Version: 2.1\nName: {name}\nVersion: {version}\n")
    sectors = project.get("entry-points", {}).get("covenant_rules", {})
    lines = [f"{sector} = {module}\n" for sector, module in sectors.items()]
    (folder / "entry_points.txt").write_text("[covenant_rules]\n" + "".join(lines))
