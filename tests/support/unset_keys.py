"""A file's values as the serialisers of other languages write them, made from the JSON Schema as a host's classes are."""

from functools import cache

from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.json_schema import document_schema

SOURCE_KEYS = ("sum", "mean", "least", "median", "ratio", "low", "high", "capped", "bloc", "of")
SETTINGS = ("each", "per", "most", "below")


@cache
def schema_of(part):
    return document_schema(part, Registry.of(), "en")


def with_nulls(part, values, chosen=lambda: True):
    """Return a part such as `awards` with `null` for each *chosen* optional key that it lacks, before and after its own."""
    definitions = schema_of(part)["$defs"]

    def alternatives(schema):
        if "$ref" in schema:
            yield from alternatives(definitions[schema["$ref"].removeprefix("#/$defs/")])
        elif "properties" in schema or "anyOf" not in schema:
            yield schema
        else:
            for alternative in schema["anyOf"]:
                yield from alternatives(alternative)

    def padded(value, keys):
        unset = [key for key in keys if key not in value and chosen()]
        return dict.fromkeys(unset[::2]) | value | dict.fromkeys(unset[1::2])

    def figure(value):
        return padded(value, SOURCE_KEYS) if isinstance(value, dict) else value

    def member(key, value, schema):
        if key == "with":
            return padded(value, SETTINGS)
        if key == "from" and part != "links" and isinstance(value, dict) and not value.keys() & set(SOURCE_KEYS):
            return {name: figure(source) for name, source in value.items()}
        return fill(value, schema)

    def fill(value, schema):
        for form in alternatives(schema):
            if isinstance(value, list | tuple) and "items" in form:
                return [fill(item, form["items"]) for item in value]
            if isinstance(value, dict) and value.keys() <= form.get("properties", {}).keys() and "properties" in form:
                keys = form["properties"]
                return padded({key: member(key, inner, keys[key]) for key, inner in value.items()}, keys)
            if isinstance(value, dict) and "properties" not in form and "additionalProperties" in form:
                return {key: fill(inner, form["additionalProperties"]) for key, inner in value.items()}
        return value

    return fill(values, schema_of(part))


def with_empty_lists(values):
    """Return *values* with `[]` for each empty mapping, as PHP writes them."""
    if isinstance(values, dict):
        return {key: with_empty_lists(inner) for key, inner in values.items()} or []
    if isinstance(values, list | tuple):
        return [with_empty_lists(inner) for inner in values]
    return values
