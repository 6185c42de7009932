"""Install the bundle beside this file if that is not done yet, then start the server or a prompt."""

from __future__ import annotations

import os
import signal
import subprocess
import sys
import sysconfig
import venv
from pathlib import Path

PYTHON_VERSION = "3.15"

# The exit code of `--probe`. Not 0, which a command that is no Python can give too.
SUPPORTED = 42

INSTALLING = """\
Đang cài đặt, không cần mạng. Việc này mất vài phút và chỉ làm một lần.
Installing, with no network. This takes a few minutes and is done once.
"""
INSTALL_FAILED = """\
Không cài đặt được. Hãy đóng các cửa sổ khác của phần mềm, kiểm tra chỗ trống trên đĩa,
rồi giải nén lại vào một thư mục ngắn mà bạn ghi được, ví dụ D:\\thi-dua.
The install failed. Close the program's other windows, check the free disk space,
then unzip again into a short folder that you can write to, such as D:\\thi-dua.
"""
KEEP_OPEN = """\
Hãy để cửa sổ này mở trong khi mọi người làm việc.
Keep this window open while people work.
"""
TRY_DEMO = "Hãy thử / try: covenant-rules demo\n"


def is_supported_python() -> bool:
    """Tell whether the bundle has wheels for this Python."""
    return (
        sysconfig.get_python_version() == PYTHON_VERSION
        and sysconfig.get_platform() == "win-amd64"
        and not sysconfig.get_config_var("Py_GIL_DISABLED")
    )


def install(bundle: Path) -> Path:
    """Bring the bundle's environment up to date, and return the folder of its commands."""
    environment = bundle / "env"
    commands = environment / ("Scripts" if os.name == "nt" else "bin")

    # An environment breaks when it is moved or its Python is replaced.
    checksums = (bundle / "SHA256SUMS").read_text(encoding="utf-8")
    expected_stamp = f"{bundle}\n{sys.base_prefix}\n{sys.version}\n{checksums}".encode()
    stamp = environment / "installed.txt"
    if stamp.exists() and stamp.read_bytes() == expected_stamp:
        return commands

    sys.stderr.write(INSTALLING)
    stamp.unlink(missing_ok=True)
    venv.create(environment, clear=True, with_pip=True)
    pip = [str(commands / "python"), "-m", "pip", "--isolated", "--disable-pip-version-check"]
    offline = ["--no-index", "--find-links=wheels", "--requirement=requirements.txt"]
    subprocess.run([*pip, "install", "--quiet", *offline], cwd=bundle, check=True)  # noqa: S603
    stamp.write_bytes(expected_stamp)  # last, so that an interrupted install is made again
    return commands


def main(arguments: list[str]) -> int:
    """Check this Python (`--probe`), open a prompt (`--prompt`), or start the server."""
    if arguments == ["--probe"]:
        return SUPPORTED if is_supported_python() else 1

    try:
        commands = install(Path(__file__).resolve().parent)
    except (OSError, subprocess.CalledProcessError) as error:
        sys.stderr.write(f"{error}\n{INSTALL_FAILED}")
        return 1

    # Outside the bundle, so that deleting an old bundle deletes nobody's work.
    os.environ.setdefault("COVENANT_RULES_DATA", str(Path.home() / "du-lieu-thi-dua"))
    os.environ["PATH"] = f"{commands}{os.pathsep}{os.environ['PATH']}"

    if arguments[:1] == ["--prompt"]:
        sys.stderr.write(TRY_DEMO)
        command = [os.environ["COMSPEC"], *arguments[1:]]
        folder = Path.home()
    else:
        sys.stderr.write(KEEP_OPEN)
        command = [str(commands / "python"), "-m", "covenant_rules_server", *arguments]
        folder = Path.cwd()

    # Ctrl-C reaches the child too, which must have time to stop cleanly.
    signal.signal(signal.SIGINT, lambda *_: None)
    return subprocess.call(command, cwd=folder)  # noqa: S603


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
