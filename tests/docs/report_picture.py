"""Draws the README's picture of the demo's report: `python -m tests.docs.report_picture`.

It needs Playwright and Chromium.
"""

import shutil
from pathlib import Path
from tempfile import TemporaryDirectory

from playwright.sync_api import sync_playwright

from covenant_rules.cli import run

from .pages import DOCS

PICTURE = DOCS / "report.png"
WIDTH = 1100  # pixels


def draw():
    with TemporaryDirectory() as name, sync_playwright() as playwright:
        report = Path(name) / "demo.html"
        run(["demo", "--out", str(report), "--lang", "vi"])
        browser = playwright.chromium.launch(executable_path=shutil.which("chromium"))
        page = browser.new_page(viewport={"width": WIDTH, "height": WIDTH})
        page.goto(report.as_uri())
        # The picture ends where the section after the standings begins.
        height = page.locator("h2").nth(1).bounding_box()["y"]
        page.screenshot(path=PICTURE, clip={"x": 0, "y": 0, "width": WIDTH, "height": height}, full_page=True)
        browser.close()


if __name__ == "__main__":
    draw()
