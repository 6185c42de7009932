"""Pairs each key of a schema with the places where it may stand, and finds the pairs that count in drawn files.

A *place* is the key that holds a mapping, after the name of its own definition in the schema.
So the *pair* `content.limits: bonus` is the cap on a content's bonus, and `source.mean: ratio` is a ratio inside a mean.
A pair *counts* in a file if the results change when that key is left out or gets another value.
"""

from __future__ import annotations

from collections import Counter
from fnmatch import fnmatchcase

from tests.schema.published import published

OTHER_VALUES = 4  # how many values from other draws are tried for a key
TRIES = 4  # how many keys of one document are changed for the sake of one pair
LEFT_OUT = object()

SOURCE = {"$ref": "#/$defs/source"}
INPUTS = {"additionalProperties": SOURCE}
SETTINGS = {"additionalProperties": {"properties": {"from": {"properties": {"bloc": {}, "of": {}}}}}}
# The schemas describe these keys rule by rule, or not at all.
OPEN_KEYS = {
    "indicator.figure": SOURCE,
    **{f"{owner}.from": INPUTS for owner in ("criterion", "filling", "line")},
    **{f"{owner}.with": SETTINGS for owner in ("criterion", "filling", "line", "measure")},
}


class Schema:
    """The schema of one kind of file, without the keys in *not_deciding*, such as `title` or `sheet.scale`."""

    def __init__(self, name, not_deciding):
        self.name, self.not_deciding = name, not_deciding
        self.root = published(name)

    def forms(self, schema, owner):
        """Yield each form that *schema* allows, with the name of the definition that it belongs to."""
        if not isinstance(schema, dict):
            return
        if "$ref" in schema:
            owner = schema["$ref"].rpartition("/")[2]
            schema = self.root["$defs"][owner]
        yield schema, owner
        # Beside properties, alternatives only say which keys go together. The names of measures have no keys.
        if "properties" not in schema and owner != "measure_id":
            for alternative in schema.get("anyOf", []) + schema.get("oneOf", []):
                yield from self.forms(alternative, owner)

    def deciding_keys(self, form, owner):
        """Return the schema of each deciding key of a mapping."""
        return {
            key: OPEN_KEYS.get(f"{owner}.{key}", schema)
            for key, schema in form.get("properties", {}).items()
            if key not in self.not_deciding and f"{owner}.{key}" not in self.not_deciding
        }

    def pairs(self):
        """Return every pair that the schema allows."""
        pairs, waiting = set(), [(self.root, self.name)]
        while waiting:
            schema, place = waiting.pop()
            for form, owner in self.forms(schema, place):
                waiting += [(form.get("items"), place), (form.get("additionalProperties"), place)]
                for key, inner in self.deciding_keys(form, owner).items():
                    if f"{place}: {key}" not in pairs:
                        pairs.add(f"{place}: {key}")
                        waiting.append((inner, f"{owner}.{key}"))
        return pairs

    def written(self, value, schema, place, around=()):
        """Yield each deciding key in *value* as its mapping, the key, and the pairs from the top down to its own."""
        if not isinstance(value, dict | list):
            return
        for form, owner in self.forms(schema, place):
            if isinstance(value, list):
                for member in value:
                    yield from self.written(member, form.get("items"), place, around)
                continue
            keys = self.deciding_keys(form, owner)
            for key, inner in value.items():
                if key not in keys:
                    yield from self.written(inner, form.get("additionalProperties"), place, around)
                # A rule's input may be called `count`, like the source that takes a list.
                elif keys[key].get("type") != "array" or isinstance(inner, list):
                    path = (*around, f"{place}: {key}")
                    yield value, key, path
                    yield from self.written(inner, keys[key], f"{owner}.{key}", path)


def unexcused(pairs, excused):
    return {pair for pair in pairs if not any(fnmatchcase(pair, pattern) for pattern in excused)}


def counted_pairs(schema, draws, wanted):
    """Return the *wanted* pairs that count in some draw.

    A draw is a document of plain dicts and lists, with a function that gives the results of such a document.
    """
    missing = wanted
    seen = {}
    for draw in draws:
        missing, seen = after_draw(schema, draw, missing, seen)
        if not missing:
            break
    return wanted - missing


def after_draw(schema, draw, missing, seen):
    """Return the *missing* pairs that do not count in this draw either, and the latest values *seen* for each pair.

    A key also counts if a key inside it does.
    """
    document, results_of = draw
    missing, seen, tries, results = set(missing), dict(seen), Counter(), None
    for mapping, key, path in list(schema.written(document, schema.root, schema.name)):
        others = [value for value in seen.get(path[-1], []) if value != mapping[key]][-OTHER_VALUES:]
        seen[path[-1]] = [*others, mapping[key]]
        if all(tries[pair] >= TRIES for pair in missing.intersection(path)):
            continue
        tries.update(path)
        if results is None:
            results = results_of(document)
        for value in [LEFT_OUT, *others]:
            if _results_with(document, results_of, mapping, key, value) not in (None, results):
                missing.difference_update(path)
                break
    return missing, seen


def _results_with(document, results_of, mapping, key, value):
    """Return the results while one key has another value, or None if the document then makes no sense."""
    original = dict(mapping)
    if value is LEFT_OUT:
        del mapping[key]
    else:
        mapping[key] = value
    try:
        return results_of(document)
    except LookupError, TypeError, ValueError, AttributeError, ArithmeticError, StopIteration, RuntimeError:
        return None
    finally:
        mapping.clear()
        mapping.update(original)
