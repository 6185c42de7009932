"""Word documents from bare markup."""

from __future__ import annotations

import io
import zipfile


def document(body, **parts):
    def links(**targets):
        entries = (f'<Relationship Id="{kind}" Type="x/{kind}" Target="{target}"/>' for kind, target in targets.items())
        return f"<Relationships>{''.join(entries)}</Relationships>"

    stream = io.BytesIO()
    with zipfile.ZipFile(stream, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("_rels/.rels", links(officeDocument="word/document.xml"))
        archive.writestr("word/document.xml", f"<document><body>{body}</body></document>")
        if parts:
            archive.writestr("word/_rels/document.xml.rels", links(**{name: f"{name}.xml" for name in parts}))
        for name, content in parts.items():
            archive.writestr(f"word/{name}.xml", f"<{name}>{content}</{name}>")
    return stream.getvalue()


def run(text, settings=""):
    return f"<r><rPr>{settings}</rPr><t>{text}</t></r>"


def cell(text, settings=""):
    return f"<tc><tcPr>{settings}</tcPr><p>{run(text)}</p></tc>"


def table(*rows):
    return "<tbl>" + "".join(f"<tr>{row}</tr>" for row in rows) + "</tbl>"
