"""The data folder and the variables from which the settings are made."""

from __future__ import annotations

import os
from pathlib import Path
from secrets import token_urlsafe

import django
from django.conf import settings

LOOPBACK = "127.0.0.1"


def write_secret(path: Path, text: str) -> None:
    """Write a file that only this user can read, whole or not at all."""
    partial = path.with_suffix(".new")
    partial.touch(mode=0o600)
    with partial.open("w", encoding="utf-8") as stream:
        stream.write(text)
        stream.flush()
        os.fsync(stream.fileno())
    partial.replace(path)


def whole_number(variable: str, *, default: int) -> int:
    """Return the number in a variable of the environment, or stop with what is wrong."""
    text = os.environ.get(variable, "").strip() or str(default)
    if not text.isdecimal():
        raise SystemExit(
            f"{variable}={text}: chỉ ghi chữ số, ví dụ {default}.\n"
            f"{variable}={text}: write only digits, such as {default}."
        )
    return int(text)


def configure(data: Path, postgresql: str | None = None, public_url: str | None = None) -> None:
    """Make the data folder if it is missing, and set Django up for it."""
    data.mkdir(mode=0o700, parents=True, exist_ok=True)
    if not (data / "secret.key").exists():
        write_secret(data / "secret.key", token_urlsafe(48))
    os.environ["COVENANT_RULES_DATA"] = str(data.resolve())
    if postgresql:
        os.environ["COVENANT_RULES_DATABASE"] = postgresql
    if public_url:
        os.environ["COVENANT_RULES_PUBLIC_URL"] = public_url
    os.environ["DJANGO_SETTINGS_MODULE"] = "covenant_rules_server.settings"
    django.setup()


def forgotten_postgresql() -> str:
    """Return a warning if SQLite is about to be used in a data folder that has moved to PostgreSQL."""
    marker = settings.POSTGRESQL_MARKER
    if settings.POSTGRESQL or not marker.exists():
        return ""
    option = f"--postgresql {marker.read_text(encoding='utf-8')}"
    return (
        f"Dữ liệu của thư mục này nằm trong PostgreSQL: thêm {option}. Muốn dùng SQLite thì xóa {marker}.\n"
        f"The data of this folder are in PostgreSQL: add {option}. To use SQLite, delete {marker}."
    )
