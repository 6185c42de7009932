"""Fills in a form, and carries its answers to a new one."""

from tests.load.forms import person

import covenant_rules as cr
from covenant_rules._office.cli import run


def fill(folder, answers):
    path = folder / "reports/a.xlsx"
    assert run(["form", str(folder), "--unit", "Xã An Bình", "--out", str(path.parent)]) == 0
    book = person.opened(path.read_bytes())
    for key, value in answers.items():
        person.cell(book, key, person.SELF_SCORE if key.startswith("#") else person.VALUE).value = value
        if key.startswith("waiver"):
            person.cell(book, key, person.NOTE).value = "bão lũ"
    book.save(path)


def carried(folder, capsys):
    """Return the report on the new form, and what the command said."""
    capsys.readouterr()
    code = run(["form", str(folder), "--prefill", "final", "--out", str(folder / "new"), "--lang", "en"])
    told = " ".join(capsys.readouterr().err.split())
    assert code == 0, told
    (report,) = cr.load(folder, reports=folder / "new").reports
    return report, told
