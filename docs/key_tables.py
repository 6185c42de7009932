"""The pages that list every key of the YAML files, made from their JSON Schema.

They are committed so that they can be read without building the site; `just golden` rewrites them.
"""
# ruff: noqa: INP001  (no package)

from __future__ import annotations

from covenant_rules import Registry, Text
from covenant_rules.files.json_schema import FileName, Schema, document_schema
from covenant_rules.text.language import Language

FILES: tuple[FileName, ...] = ("covenant", "registrations", "awards")
INTRODUCTION = Text(
    en="""# Keys of the files

Tiếng Việt: [Các khóa trong tệp](vi/cac-khoa.md).

Every key of the three main YAML files. [Links](links.md) and [papers](papers.md) describe their own.
[Covenants](sheet.md) and [awards](awards.md) explain them, with examples and defaults.
A key without a tick may still be needed beside another key; `covenant-rules check` says so.
""",
    vi="""# Các khóa trong tệp

English: [Keys of the files](../keys.md).

Mọi khóa của ba tệp YAML chính.
Ví dụ và giá trị mặc định có ở trang [bảng điểm](bang-diem.md) và [khen thưởng](khen-thuong.md).
Khóa không đánh dấu vẫn có thể cần khi đi cùng khóa khác; `covenant-rules check` sẽ báo.
""",
)
NOTICE = "<!-- Written by `just golden` from text/catalogue/keys.toml. -->\n"
HEADER = Text(en="| key | type | required | meaning |", vi="| khóa | kiểu | bắt buộc | ý nghĩa |")
TYPE_NAMES = {
    "array": Text(en="list of", vi="danh sách"),
    "object": Text(en="mapping to", vi="ánh xạ tới"),
    "string": Text(en="text", vi="chữ"),
    "number": Text(en="number", vi="số"),
    "integer": Text(en="whole number", vi="số nguyên"),
    "boolean": Text.same("`true`, `false`"),
    "date": Text(en="date", vi="ngày"),
    "any": Text(en="value", vi="giá trị"),
}


def page(language: Language) -> str:
    """Return the page in *language*: a table for each mapping, in the order in which keys lead to them."""
    parts = [INTRODUCTION.in_(language), NOTICE]
    written: list[Schema] = []
    for file in FILES:
        document = document_schema(file, Registry.of(), language)
        mappings = {name: part for name, part in document["$defs"].items() if "properties" in part}
        root = _target(document)
        names = [root]
        for name in names:  # grows as tables refer to further mappings
            if mappings[name] in written:
                continue
            written.append(mappings[name])
            parts.append(f"## {file}.yaml\n" if name == root else f"### {name}\n")
            parts.append(_table(mappings[name], mappings, language))
            targets = _references(mappings[name]["properties"])
            names.extend(target for target in targets if target in mappings)
    return "\n".join(parts)


def _target(reference: Schema) -> str:
    return reference["$ref"].rpartition("/")[2]


def _references(schema: object) -> list[str]:
    if isinstance(schema, list):
        return [name for part in schema for name in _references(part)]
    if not isinstance(schema, dict):
        return []
    return [_target(schema)] if "$ref" in schema else _references(list(schema.values()))


def _table(mapping: Schema, mappings: Schema, language: Language) -> str:
    rows = [HEADER.in_(language), "|---|---|---|---|"]
    for key, schema in mapping["properties"].items():
        required = "✓" if key in mapping.get("required", ()) else ""
        meaning = schema["description"].replace("|", r"\|")
        rows.append(f"| `{key}` | {_type(schema, mappings, language)} | {required} | {meaning} |")
    return "\n".join(rows) + "\n"


def _type(schema: Schema, mappings: Schema, language: Language) -> str:
    if "$ref" in schema:
        name = _target(schema)
        return f"[{name}](#{name})" if name in mappings else name
    if "enum" in schema:
        return ", ".join(f"`{word}`" for word in schema["enum"])
    if "anyOf" in schema:
        choices = (_type(choice, mappings, language) for choice in schema["anyOf"])
        return " / ".join(dict.fromkeys(choices))
    if "properties" in schema:
        return "`{" + ", ".join(schema["properties"]) + "}`"

    kind = schema.get("format") or schema.get("type", "any")
    if isinstance(kind, list):  # YAML text may look like a number
        kind = kind[0]
    name = TYPE_NAMES[kind].in_(language)
    if kind in ("array", "object"):
        members = schema.get("items") or schema.get("additionalProperties") or {}
        return f"{name} {_type(members, mappings, language)}"
    return name
