"""Links between pages lead somewhere, also where the pages are read in the repository."""

import re
from urllib.parse import unquote

import pytest

from .pages import FENCE, ROOT, markdown_files


def prose(page):
    return FENCE.sub("", page.read_text(encoding="utf-8"))


def anchors(page):
    headings = re.findall(r"^#+ (.+)", prose(page), re.MULTILINE)
    return {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken_links(page):
    broken = []
    for link in re.findall(r"\]\((?!\w+:)([^)\s]+)\)", prose(page)):
        name, _, anchor = unquote(link).partition("#")
        target = page.parent / name if name else page
        if not target.exists() or (anchor and anchor not in anchors(target)):
            broken.append(link)
    return broken


@pytest.mark.parametrize("page", markdown_files(), ids=lambda page: page.relative_to(ROOT).as_posix())
def test_every_link_leads_to_a_file_and_its_heading(page):
    assert broken_links(page) == []


def test_a_broken_link_is_noticed(tmp_path):
    page = tmp_path / "page.md"
    page.write_text("# Đầu trang\n[a](#đầu-trang) [b](#end) [c](gone.md) [d](https://example.org)", encoding="utf-8")

    assert broken_links(page) == ["#end", "gone.md"]


def test_the_source_names_only_pages_that_exist():
    files = [
        file
        for folder in ("src", "server/src")
        for kind in ("py", "toml")
        for file in (ROOT / folder).rglob(f"*.{kind}")
    ]
    named = {name for file in files for name in re.findall(r"docs/[\w/-]+\.md", file.read_text(encoding="utf-8"))}

    assert [name for name in named if not (ROOT / name).exists()] == []
