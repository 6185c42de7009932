"""A run that breaks off keeps the earlier table, leaves no worker and no file, and says what happened."""

import os
import signal
import subprocess
import sys
from contextlib import suppress
from pathlib import Path

import pytest
from tests.support.percent_years import write_year

pytestmark = [pytest.mark.slow, pytest.mark.skipif(sys.platform != "linux", reason="reads /proc")]
# A shell's background job would hand down an ignored Ctrl-C.
COMMAND = """
import signal, sys
from covenant_rules._office.cli import main
signal.signal(signal.SIGINT, signal.default_int_handler)
sys.exit(main())
"""


@pytest.fixture(scope="module")
def nation(tmp_path_factory):
    """The error of the first folder shows that the workers run."""
    root = tmp_path_factory.mktemp("nation")
    write_year(root / "0", "unit,done\nan,900\n")
    for number in range(1, 600):
        write_year(root / str(number))
    return root


def press_ctrl_c(command):
    os.killpg(command.pid, signal.SIGINT)


def kill_a_worker(command):
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            pid = int(process.name)
            if os.getpgid(pid) == command.pid and b"spawn_main" in (process / "cmdline").read_bytes():
                os.kill(pid, signal.SIGKILL)
                return


def fill_the_disk(command):
    import resource

    resource.prlimit(command.pid, resource.RLIMIT_FSIZE, (100, 100))


@pytest.mark.parametrize(
    ("fault", "code", "message"),
    [
        (press_ctrl_c, 130, "Interrupted"),
        (kill_a_worker, 1, "E593"),
        (fill_the_disk, 1, "E560"),
        (subprocess.Popen.kill, -9, ""),
    ],
)
def test_the_earlier_table_stands(fault, code, message, nation, tmp_path):
    out = tmp_path / "out.csv"
    out.write_bytes(b"earlier")
    words = [sys.executable, "-B", "-c", COMMAND, "score", nation, "--out", out, "--jobs", "2", "--lang", "en"]

    with subprocess.Popen(words, stderr=subprocess.PIPE, encoding="utf-8", start_new_session=True) as command:
        try:
            command.stderr.readline()
            fault(command)
            _, errors = command.communicate(timeout=60)  # a lingering worker would hold the pipe open
        finally:
            with suppress(ProcessLookupError):
                os.killpg(command.pid, signal.SIGKILL)

    assert command.returncode == code
    assert message in errors
    assert "Traceback" not in errors
    assert {path.name: path.read_bytes() for path in tmp_path.iterdir()} == {"out.csv": b"earlier"}
