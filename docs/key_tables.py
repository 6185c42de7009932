"""The pages that list every key of the YAML files, made from their JSON Schema."""
# ruff: noqa: INP001  (no package)

from __future__ import annotations

from covenant_rules import Registry, Text
from covenant_rules._common.language import Language
from covenant_rules._load.json_schema import NULL, FileName, Schema, document_schema

FILES: tuple[FileName, ...] = ("covenant", "registrations", "awards", "links")
INTRODUCTION = Text(
    en="""# Keys of the files

A dash means no default: without the key, its feature is off. `null` means the same as leaving the key out.
Another key may make it required, and `covenant-rules check` then says so.
""",
    vi="""# Các khóa trong tệp

Dấu gạch nghĩa là không có giá trị mặc định: không ghi khóa thì không dùng tính năng đó.
Ghi `null` cũng như không ghi khóa.
Khóa ấy vẫn có thể bắt buộc khi đi cùng khóa khác; `covenant-rules check` sẽ báo.
""",
)
HEADER = Text(en="| key | type | default | meaning |", vi="| khóa | kiểu | mặc định | ý nghĩa |")
REQUIRED = Text(en="**required**", vi="**bắt buộc**")
INHERITED = Text(en="inherited", vi="theo cấp trên")
# Defaults that the loader applies, because it must tell a key that is written from one that is not.
LOADER_DEFAULTS = {
    "sheet.combine": Text.same("`sum`"),
    "content.combine": Text.same("`sum`"),
    "content.weight": Text.same("`1`"),
    "content.when_missing": INHERITED,
    "criterion.weight": Text.same("`1`"),
    "criterion.when_missing": INHERITED,
    "line.id": Text(en="`CRITERION/1`, …", vi="`TIÊU_CHÍ/1`, …"),
    "line.points": INHERITED,
    "line.weight": Text.same("`1`"),
    "line.when_missing": INHERITED,
    "line.when_invalid": INHERITED,
    "filling.when_missing": INHERITED,
    "measure.decimals": Text.same("`0`"),
}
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
    parts = [INTRODUCTION.in_(language)]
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
            parts.append(_table(name, mappings, language))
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


def _default(name: str, key: str, mapping: Schema) -> Text:
    if key in mapping.get("required", ()):
        return REQUIRED
    if "default" in mapping["properties"][key]:
        return Text.same(f"`{mapping['properties'][key]['default']}`".lower())
    return LOADER_DEFAULTS.get(f"{name}.{key}", Text.same("—"))


def _table(name: str, mappings: Schema, language: Language) -> str:
    mapping = mappings[name]
    rows = [HEADER.in_(language), "|---|---|---|---|"]
    for key, schema in mapping["properties"].items():
        default = _default(name, key, mapping).in_(language)
        meaning = schema["description"].replace("|", r"\|")
        rows.append(f"| `{key}` | {_type(schema, mappings, language)} | {default} | {meaning} |")
    return "\n".join(rows) + "\n"


def _type(schema: Schema, mappings: Schema, language: Language) -> str:
    if "$ref" in schema:
        name = _target(schema)
        return f"[{name}](#{name})" if name in mappings else name
    # Every optional key takes `null`, which the introduction says once.
    if "enum" in schema:
        words = (word for word in schema["enum"] if word is not None)
        return ", ".join(dict.fromkeys(f"`{word}`".lower() for word in words))
    if "anyOf" in schema:
        choices = (
            _type(choice, mappings, language) for choice in schema["anyOf"] if choice != NULL
        )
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
