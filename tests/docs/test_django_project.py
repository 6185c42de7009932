"""The page for programs, as a Django project runs it: once with SQLite, once with PostgreSQL."""

import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

import pytest

from .pages import ROOT

pytestmark = pytest.mark.slow

PROJECT = """
import json, os, sys
from pathlib import Path
import django
from django.conf import settings
from django.core.management import call_command
from tests.docs.pages import DOCS, Reader, blocks

page, folder = DOCS / sys.argv[1], Path(sys.argv[2])
os.chdir(folder)
sys.path.insert(0, str(folder))
reader, parts = Reader.in_(folder, folder), blocks(page)
for part in parts:
    if part.mark:
        reader.follow(part)
settings.configure(DATABASES={"default": json.loads(sys.argv[3])}, INSTALLED_APPS=["thi_dua"])
django.setup()
call_command("migrate", run_syncdb=True, verbosity=0)
for part in parts:
    if not part.mark:
        reader.follow(part)
cr, Decision = reader.namespace["cr"], reader.namespace["Decision"]
first, second = (cr.verify(decision.record).record for decision in Decision.objects.order_by("pk"))
assert (first.previous, second.previous) == (None, first.hash)
"""


def tools():
    """Return the folder of the programs of PostgreSQL, or None."""
    on_path = shutil.which("initdb")
    found = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
    return Path(on_path).resolve().parent if on_path else found[-1].parent if found else None


@pytest.fixture
def postgresql():
    """Start a server of its own, on a socket in a private folder; yield what Django needs to reach it."""
    programs = tools()
    if programs is None:
        assert not os.environ.get("COVENANT_RULES_POSTGRESQL")
        pytest.skip("PostgreSQL is not installed")
    as_user = {}
    place = Path(tempfile.mkdtemp(prefix="pg", dir="/tmp"))  # the path of a socket must be short
    if os.geteuid() == 0:  # the server refuses to run as root
        as_user = {"user": "postgres", "group": "postgres"}
        shutil.chown(place, **as_user)

    def run(program, *options):
        command = [programs / program, "-D", place / "data", *options]
        subprocess.run(command, check=True, stdout=subprocess.DEVNULL, cwd=place, **as_user)

    try:
        run("initdb", "-A", "trust", "-U", "thi_dua", "-E", "UTF8", "--no-locale", "--no-sync")
        run("pg_ctl", "-w", "-l", place / "log", "-o", f"-h '' -k {place} -F", "start")
        try:
            yield {"ENGINE": "django.db.backends.postgresql", "NAME": "postgres", "USER": "thi_dua", "HOST": str(place)}
        finally:
            run("pg_ctl", "-m", "immediate", "stop")
    finally:
        shutil.rmtree(place)


def follow(page, folder, database):
    """Do all that *page* says, in a process of its own."""
    command = [sys.executable, "-c", PROJECT, page, str(folder), json.dumps(database)]
    done = subprocess.run(command, capture_output=True, text=True, check=False, cwd=ROOT)
    assert done.returncode == 0, done.stderr


def test_the_page_is_true_with_sqlite(tmp_path):
    """Values become standings, a stored record, and its verification."""
    follow("python.md", tmp_path, {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"})


@pytest.mark.external
def test_the_page_is_true_with_postgresql(tmp_path, postgresql):
    """The same on a server, where bytes of a column come as a view of memory."""
    follow("python.md", tmp_path, postgresql)
