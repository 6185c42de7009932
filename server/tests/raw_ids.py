"""Find the ids, keys and codes that reach a reader. `Person.send` asks this of every page, paper and refusal.

It reads the product's own words. Not among them is what is given back as people wrote it: their names and titles,
the content of a box or of `<code>`, and a message that points into their file.
"""

import re
from contextlib import suppress
from io import BytesIO
from zipfile import ZipFile

import attrs
import covenant_rules as cr
import lxml.etree
import lxml.html
from covenant_rules import model

from covenant_rules_server.models import Evidence, Figure, Member, Year
from covenant_rules_server.state.snapshots import Snapshot

CLASSES = [kind for kind in (getattr(model, name) for name in model.__all__) if isinstance(kind, type)]
KEYS = {field.name.rstrip("_") for kind in CLASSES if attrs.has(kind) for field in attrs.fields(kind)}
RAW = re.compile(
    "|".join(
        (
            r"(?<![\w/.-])[a-z]{2,}(?:-[a-z0-9]+)+(?![\w-]|\.\w)",  # an id made from a title
            r"\b[a-z]+_[a-z_]+\b",
            r"\b[a-z_]+:[\w/.]+|\w@[a-z]\w*",  # the key of a row
            r"\b[EW]\d{3}\b",
            r"`[^`]+`",
            f"[“‘](?:{'|'.join(sorted(KEYS | {'self', 'final'}))})[”’]",
        )
    )
)
ENGLISH = re.compile(r"(year|mid|self|set|cross|half|non|sign|second|follow|tie|twenty|re|co|sub|out|top)-.*")
PLACE = re.compile(r"(covenant|registrations|awards|links):\d+")  # a line of the full text
PACKAGE = "covenant-rules"
ABOUT_A_FILE = re.compile(r"([\w-]*\.(csv|docx|xlsx|pdf|yaml)|covenant|registrations|awards|links):\S+( \S+){0,3}: .*")
SIGNED_BY_LINK = re.compile(r"Người của \S+")  # the name that `Bloc.enter` types


def raw_ids(content):
    """Return each id, key or code in a page, a Word file or a zip of papers, with the words around it."""
    suspects = {}
    for line in _lines(content):
        words = RAW.findall(SIGNED_BY_LINK.sub("", ABOUT_A_FILE.sub("", line)))
        suspects |= {
            word: line.strip()[:300]
            for word in words
            if not (ENGLISH.fullmatch(word) or PLACE.fullmatch(word) or PACKAGE in word)
        }
    for own_text in _own_texts() if suspects else ():
        for word in RAW.findall(own_text):
            suspects.pop(word, None)
        if not suspects:
            break
    return suspects


def _lines(content):
    if content.startswith(b"PK"):
        with ZipFile(BytesIO(content)) as packed:
            for name in packed.namelist():
                if name == "word/document.xml":
                    paragraphs = lxml.etree.fromstring(packed.read(name)).iter("{*}p")
                    for paragraph in paragraphs:
                        yield "".join(run.text or " " for run in paragraph.iter("{*}t", "{*}br", "{*}tab"))
                elif name.endswith((".docx", ".html")):
                    yield from _lines(packed.read(name))
    elif b"<main" in content:
        main = lxml.html.fromstring(content.decode()).find(".//main")
        yield from main.xpath(
            ".//text()[not(ancestor::style or ancestor::script or ancestor::textarea or ancestor::code)]"
        )


def _own_texts():
    """Yield what people have written, the cheapest first. A group without a title is not among it."""
    yield " ".join(Member.objects.values_list("name", flat=True))
    yield " ".join(Evidence.objects.values_list("name", flat=True))
    yield " ".join(Figure.objects.values_list("note", flat=True).distinct())
    for year in Year.objects.all():
        with suppress(cr.CovenantError):
            rules = Snapshot.of(year.final_round()).rules
            covenant = rules.bloc.covenant
            yield " ".join(title.vi for title in rules.names.values())
            yield f"{covenant.source} {' '.join(node.title.vi for node in covenant.nodes.values())}"
            yield " ".join(level for measure in covenant.measures.values() for level in measure.quantity.names)
