"""Draws each README's picture of the demo's report: `python -m tests.docs.report_picture`.

It needs Playwright, Chromium and the font Noto Sans, which Debian has in fonts-noto-core.
"""

import shutil

from playwright.sync_api import sync_playwright
from tests.office.output.conftest import FLAGS, NAMES

import covenant_rules as cr

from .pages import DOCS, ROOT

YEAR = ROOT / "specs/kien-giang/khoi-1/2017-illustration"
PICTURES = {"en": DOCS / "report.png", "vi": DOCS / "vi/bao-cao.png"}
# The demo's own title takes three lines to say what is made up. The READMEs say that under the picture.
TITLE = {
    "vi": "Khối thi đua số 1 tỉnh Kiên Giang, 2017 (minh họa)",
    "en": "Emulation bloc 1 of Kiên Giang, 2017 (an illustration)",
}
WIDTH = 1100  # pixels
# Fails without the font. A browser would otherwise take the accented letters from a second font.
REQUIRE_FONT = "new FontFace('required', 'local(\"Noto Sans Bold\")').load()"


def standings():
    parts = cr.definition(cr.load(YEAR))
    covenant = parts.pop("covenant") | {"title": TITLE}
    return cr.score(cr.load(covenant, reports=YEAR / "reports.csv", **parts))


def draw():
    results = standings()
    chromium = next(filter(None, map(shutil.which, NAMES)), None)
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=chromium, args=FLAGS)
        for language, picture in PICTURES.items():
            page = browser.new_page(viewport={"width": WIDTH, "height": WIDTH})
            page.set_content(cr.render(results, "html", language=language).decode())
            page.evaluate(REQUIRE_FONT)
            # The picture ends where the section after the standings begins.
            height = page.locator("h2:visible").nth(1).bounding_box()["y"]
            page.screenshot(path=picture, clip={"x": 0, "y": 0, "width": WIDTH, "height": height}, full_page=True)
        browser.close()


if __name__ == "__main__":
    draw()
