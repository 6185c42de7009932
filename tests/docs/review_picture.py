"""Draws the tutorial's picture of the worksheet Review: `python -m tests.docs.review_picture`.

It needs LibreOffice and poppler.
"""

import subprocess
from pathlib import Path
from tempfile import TemporaryDirectory

import openpyxl
from PIL import Image, ImageOps

from covenant_rules._office.cli import run

from .pages import DOCS
from .sample_table import SAMPLE

PICTURE = DOCS / "review.png"
MARGIN = 8  # pixels


def printed_pages(workbook, folder):
    """Print the last worksheet of *workbook* alone, and return its pages as PNG files."""
    book = openpyxl.load_workbook(workbook)
    for worksheet in book.worksheets[:-1]:
        book.remove(worksheet)
    book.worksheets[0].oddFooter.left.text = None
    book.worksheets[0].oddFooter.right.text = None
    book.save(folder / "review.xlsx")
    profile = f"-env:UserInstallation={(folder / 'profile').as_uri()}"
    for command in (
        ["soffice", profile, "--headless", "--convert-to", "pdf", "review.xlsx"],
        ["pdftoppm", "-r", "130", "-png", "review.pdf", "page"],
    ):
        subprocess.run(command, cwd=folder, check=True, capture_output=True, timeout=300)
    return sorted(folder.glob("page*.png"))


def draw():
    with TemporaryDirectory() as name:
        folder = Path(name)
        run(["import", str(SAMPLE), "--out", str(folder / "khoi"), "--lang", "vi"])
        (page,) = printed_pages(folder / "khoi" / "covenant.xlsx", folder)
        with Image.open(page) as image:
            table = image.crop(ImageOps.invert(image.convert("L")).getbbox())
    ImageOps.expand(table, MARGIN, "white").quantize(64).save(PICTURE, optimize=True)


if __name__ == "__main__":
    draw()
