"""LibreOffice that does not finish."""

from __future__ import annotations

import os
import select
import sys
import tempfile

import pytest

import covenant_rules as cr
from covenant_rules._load.readers import old_word


@pytest.mark.bulk
@pytest.mark.skipif(sys.platform == "win32", reason="the stand-in is a shell script")
def test_a_conversion_that_takes_too_long_is_stopped_whole(tmp_path, monkeypatch):
    pipe = tmp_path / "pipe"
    os.mkfifo(pipe)
    program = tmp_path / "soffice"
    # Like the real one, it leaves the work to a child, which holds the pipe open while it lives.
    program.write_text(f'#!/bin/sh\nmktemp -d\n(echo begun; exec sleep 20) > "{pipe}" &\nwait\n')
    program.chmod(0o755)
    temporary = tmp_path / "temporary"
    temporary.mkdir()
    monkeypatch.setenv("TMPDIR", str(temporary))
    monkeypatch.setattr(tempfile, "tempdir", str(temporary))
    monkeypatch.setattr(old_word, "find_libreoffice", lambda: str(program))
    monkeypatch.setattr(old_word, "SECONDS", 2)

    with open(os.open(pipe, os.O_RDONLY | os.O_NONBLOCK), "rb", buffering=0) as reader:
        with pytest.raises(cr.CovenantError, match="E977"):
            cr.import_table(b"\xd0\xcf\x11\xe0", name="bang.doc")
        assert reader.read(100) == b"begun\n"
        select.select([reader], [], [], 5)
        assert reader.read(100) == b""  # None, while a writer lives

    assert list(temporary.iterdir()) == []
