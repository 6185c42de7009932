"""Builds the JSON Schema of the YAML files, with which editors complete and check them.

The shapes give the keys and their types. The registry gives the rules, with the settings (`with`) and the evidence
(`from`) that each asks for. `definitions` are the entries of the schema's `$defs`.
What only a proof or another file can tell, such as a table that leaves a value out or a measure that
nobody declared, is left to `check`. Numbers are exact (`Decimal`) in the schema too.
Like the loader, it takes `null` for an optional key that is left out, and `[]` for an empty mapping.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from decimal import Decimal
from enum import Enum
from fractions import Fraction
from typing import Annotated, Any, Literal, get_args, get_origin

import attrs
from attrs import frozen

from covenant_rules._common.language import Language, Text, word, words
from covenant_rules._compiler.covenant.bloc_figures import is_left_to_the_bloc
from covenant_rules._compiler.covenant.measures import MEASURE_ID
from covenant_rules._compiler.policy.structuring import MEASURED_CONDITIONS, NAMED_CONDITIONS
from covenant_rules._compiler.structuring import (
    ID,
    LONGEST_ID,
    MAX_COUNT,
    MOST_DECIMALS,
    fields_by_key,
)
from covenant_rules._compiler.unset_keys import keys_of
from covenant_rules._engine.compiled.covenant import Effect
from covenant_rules._engine.compiled.targets import TARGET_NAMES
from covenant_rules._engine.formula.quantity import (
    ANSWERS,
    UNITS_IN_WORDS,
    Quantity,
    Unit,
    intersect_quantities,
)
from covenant_rules._engine.formula.reading import Parameter, ParameterKind, Shape
from covenant_rules._engine.formula.table import Band
from covenant_rules._engine.model import covenant as shapes
from covenant_rules._engine.model.awards import Awards
from covenant_rules._engine.model.caps import MEASURE_TIE_BREAKERS, TIE_BREAKERS
from covenant_rules._engine.model.conditions import Condition
from covenant_rules._engine.model.links import Links, Names, Source
from covenant_rules._engine.model.policy import (
    AwardRule,
    Base,
    Decided,
    Facts,
    Percent,
    Places,
    Portion,
    Quota,
    Share,
)
from covenant_rules._engine.model.terms import REGISTERED, Id, Slot, Whole
from covenant_rules._engine.scoring.evidence import AGGREGATES, MERGES
lazy from covenant_rules._engine.rules.registry import Registry
lazy from covenant_rules._engine.rules.rule import Rule

FileName = Literal["covenant", "registrations", "awards", "links"]
Schema = dict[str, Any]

DIALECT = "https://json-schema.org/draft/2020-12/schema"
NULL: Schema = {"type": "null"}
NUMBER: Schema = {"type": ["number", "string"], "pattern": r"^-?[0-9]+/[1-9][0-9]*(\.0)?$"}
_MAPPING: Schema = {"type": ["object", "array"], "maxItems": 0}  # one that may be empty
SCALAR: Schema = {"type": ["string", "number", "boolean"]}
# The words for yes and no that `Quantity.read` takes, in either case: "no" becomes `[nN][oO]`.
_LETTERS = ("".join(f"[{c}{c.upper()}]" if c.isalpha() else c for c in text) for text in ANSWERS)
_ANSWER: Schema = {**SCALAR, "pattern": f"^({'|'.join(_LETTERS)})$", "minimum": 0, "maximum": 1}
# A target or a step may be typed as a figure is, such as `4,5 tỷ` or `1%`.
_NUMBER_WITH_UNIT: Schema = {"type": "string", "pattern": "^-?[0-9]"}
_DAY: Schema = {"type": "string", "pattern": r"^(\d{4}-\d{2}-\d{2}|\d{1,2}/\d{1,2}/\d{4})$"}


def _ref(name: str) -> Schema:
    return {"$ref": f"#/$defs/{name}"}


def one_object(properties: Mapping[str, Schema], required: Iterable[str] | None = None) -> Schema:
    """Return the schema of a mapping with these keys and no others; by default all of them are *required*."""
    required = list(properties if required is None else required)
    return {
        **({"type": "object"} if required else _MAPPING),
        "properties": {
            key: schema if key in required else _or_null(schema)
            for key, schema in properties.items()
        },
        "required": required,
        "additionalProperties": False,
    }


def _free_form(properties: Mapping[str, Schema], required: Iterable[str] | None = None) -> Schema:
    """Return `one_object` for a mapping without a class, such as settings, from which any `null` is left out."""
    return one_object(properties, required) | {"additionalProperties": NULL}


def _or_null(schema: Schema) -> Schema:
    """Return *schema* with `null` among its values."""
    widened = dict(schema)
    if "$ref" in widened:
        widened["anyOf"] = [{"$ref": widened.pop("$ref")}]
    if isinstance(widened.get("type"), str):
        widened["type"] = [widened["type"]]
    for keyword, null in (("anyOf", NULL), ("enum", None), ("type", "null")):
        if keyword in widened:
            widened[keyword] = [*widened[keyword], null]
    return widened


def _has(*keys: str) -> Schema:
    """Return the schema of a mapping in which each of *keys* is written, and is not `null`."""
    not_null = {key: {"not": NULL} for key in keys}
    return {"type": "object", "required": list(keys), "properties": not_null}


def document_schema(document: FileName, registry: Registry, language: Language) -> Schema:
    """Return the JSON Schema of `covenant.yaml`, `registrations.yaml`, `awards.yaml` or `links.yaml`.

    An editor that reads it completes the keys, the rules of all installed sectors, their settings and
    evidence, and the measures, each described in *language*. It accepts every file that the loader
    accepts, and underlines keys, types and words that it refuses; the rest is told by `check`.
    """
    writer = Writer(language, {})
    root = writer.of(_SHAPE_OF_FILE[document])
    definitions = dict(writer.definitions)
    # Conditions and rules have schemas that the model's fields do not give. Links have neither.
    if document == "awards":
        definitions |= _condition_definitions(language)
    elif document != "links":
        definitions |= _rule_definitions(registry, language)
    # Wherever a rule is named, the `with` and `from` beside it must be those of that rule.
    for shape, keys in _KEYS_THAT_NAME_A_RULE.items():
        if shape in definitions:
            requirements = [_requirements_of(rule, keys) for rule in registry.rules.values()]
            definitions[shape] |= {"allOf": requirements}
    return {
        "$schema": DIALECT,
        "$id": f"https://covenant-rules.example/schema/v1/{document}.schema.json",
        "title": f"{document}.yaml",
        **root,
        "$defs": dict(sorted(definitions.items())),
    }


# Shapes

_SHAPE_OF_FILE = {
    "covenant": shapes.Covenant,
    "registrations": shapes.Registrations,
    "awards": Awards,
    "links": Links,
}
# The published schemas have these names for their definitions.
_PUBLISHED_NAMES = {
    shapes.Covenant: "sheet",
    shapes.Registration: "unit",
    Facts: "year",
    Source: "linked_year",
}
_TEXT: Schema = {**SCALAR, "minLength": 1, "pattern": r"\S"}
# The types whose schemas are given here, and not derived from their fields.
_LEAVES: Mapping[Any, Schema] = {
    **dict.fromkeys((str, Share, Band, Base, Places, Portion), _TEXT),
    Condition: _ref("condition"),
    **dict.fromkeys((Fraction, Percent), NUMBER),
    int: {"type": "integer", "minimum": 0, "maximum": MOST_DECIMALS},
    bool: {"type": "boolean"},
    date: {"type": "string", "pattern": r"^\d{4}-\d{2}-\d{2}$", "format": "date"},
    Id: {
        "type": ["string", "integer", "number", "boolean"],
        "pattern": f"^{ID.pattern}$",
        "maxLength": LONGEST_ID,
        "minimum": 0,
    },
    Whole: {"type": "integer", "minimum": 0, "maximum": MAX_COUNT},
    shapes.Free: {},
    Names: {"anyOf": [_TEXT, {"type": "array", "items": _TEXT}]},
}

# What the remark in an annotated type, such as `Annotated[Fraction, "above zero"]`, adds to its schema.
_CONSTRAINTS: Mapping[str, Schema] = {
    "not empty": {"minItems": 1},
    "above zero": {"exclusiveMinimum": 0},
    "not below zero": {"minimum": 0},
    "not above zero": {"maximum": 0},
    "rule": _ref("rule"),
}


@frozen
class Writer:
    """Collects the definitions of all shapes that a file is made of."""

    language: Language
    definitions: dict[str, Schema]

    def of(self, kind: Any) -> Schema:
        """Return the schema of the type *kind*. A shape gives a reference, and is added to `definitions`."""
        arguments = [argument for argument in get_args(kind) if argument is not type(None)]
        # A simple type, such as `str` or `date`, has its schema in a table.
        if kind in _LEAVES:
            return _LEAVES[kind]
        if kind is Text:  # one text, or a mapping with at least one language
            both = {"vi": _LEAVES[str], "en": _LEAVES[str]}
            return {"anyOf": [_LEAVES[str], *(one_object(both, [language]) for language in both)]}
        if "or its name" in getattr(kind, "__metadata__", ()):  # an id, for which a title may stand
            return {"type": self.of(Id)["type"]}
        if get_origin(kind) is Annotated:  # such as `Annotated[Fraction, "above zero"]`
            return self.of(arguments[0]) | _CONSTRAINTS.get(kind.__metadata__[0], {})
        if type(None) in get_args(kind):  # `X | None`
            return self.of(arguments[0])
        if get_origin(kind) is tuple:
            return {"type": "array", "items": self.of(arguments[0])}
        if get_origin(kind) in (dict, Mapping):
            return _MAPPING | {"additionalProperties": self.of(arguments[1])}
        if issubclass(kind, Enum):  # no file may write the unit `any`
            return {"enum": [member.value for member in kind if member is not Unit.ANY]}
        # What is left is a class of the model. It is defined once, under a name such as `award` for `AwardRule`.
        name = _PUBLISHED_NAMES.get(kind) or kind.__name__.removesuffix("Rule").lower()
        if name not in self.definitions:
            self.definitions[name] = {}  # entered first, since a shape may hold itself
            self.definitions[name].update(self._shape_schema(kind, name))
        return _ref(name)

    def _shape_schema(self, shape: type, name: str) -> Schema:
        """Return the definition *name* of a *shape*: each key with its type, description and default."""
        attrs.resolve_types(shape)
        descriptions = _key_descriptions()
        fields = fields_by_key(shape)
        properties = {}
        for key, field in fields.items():
            schema = self.of(field.type) | _EXTRA_FOR_KEY.get((shape, key), {})
            description = descriptions.get(f"{name}_{key}") or descriptions.get(f"any_{key}")
            if description is not None:
                schema["description"] = description.in_(self.language)
            if isinstance(field.default, int | str) and field.default != "":
                schema["default"] = field.default
            properties[key] = schema
        required = [name for name, key in keys_of(shape).items() if not key.is_optional]
        return one_object(properties, required) | _EXTRA_FOR_SHAPE.get(shape, {})


def _key_descriptions() -> dict[str, Text]:
    """Return the description of each key under `SHAPE_KEY`, or under `any_KEY` for all shapes that have it."""
    # The names of the caps describe the keys of two shapes. Those of `net` have their prefix already, as in `net_low`.
    of_net = words("caps")
    of_limits = {f"limits_{cap}": name for cap, name in words("caps").items()}
    return {**of_net, **of_limits, **words("keys")}


def one_of(*names: str) -> Schema:
    """Return the schema that requires exactly one of these keys."""
    return {"oneOf": [_has(name) for name in names]}


_EVIDENCE: Schema = _MAPPING | {"additionalProperties": _or_null(_ref("source"))}
# Which keys of a shape go together.
_EXTRA_FOR_SHAPE: Mapping[type, Schema] = {
    shapes.Criterion: {
        "oneOf": [
            *one_of("rule", "registered", "graded", "like", "criteria", "use", "indicator")[
                "oneOf"
            ],
            _has("lines") | {"not": {"anyOf": [_has("use"), _has("indicator")]}},
        ],
        "anyOf": [_has("title"), _has("use")],
    },
    shapes.Measure: {
        "anyOf": [
            one_of("unit", "from")
            | {"properties": {"from": _or_null(_ref("source")), "with": NULL}},
            {"allOf": [_has("rule")], "properties": {"from": _or_null(_EVIDENCE)}},
        ]
    },
    shapes.Line: one_of(*map(str, Effect), "best_of", "mean", "sum"),
    Decided: {
        "required": ["unit", "authority", "because"],
        "allOf": [_has("authority", "because")],
    },
    Quota: {
        "if": _has("at_most") | {"properties": {"at_most": {"const": "none"}}},
        "else": _has("order", "ties", "unused"),
    },
}
_PRECISION = [
    {"enum": ["exact", "rounded"]},
    {"type": "integer", "minimum": 0},
    {"type": "string", "pattern": "^[0-9]+$"},
]
_MEASURES: Schema = {"propertyNames": {"pattern": f"^{MEASURE_ID}$"}}
_TARGETS: Schema = _MAPPING | {"additionalProperties": _or_null(SCALAR)}  # null is still awaited
# What the loader asks of a key beyond its type.
_EXTRA_FOR_KEY: Mapping[tuple[type, str], Schema] = {
    (shapes.Covenant, "measures"): _MEASURES,
    (shapes.Registrations, "measures"): _MEASURES,
    (shapes.Measure, "merge"): {"enum": list(MERGES)},
    (shapes.Measure, "from"): {"anyOf": [_ref("source"), _EVIDENCE]},
    (shapes.Measure, "part_of"): {
        "anyOf": [_ref("measure_id"), {"type": "array", "items": _ref("measure_id")}]
    },
    (shapes.Ranking, "precision"): {"anyOf": _PRECISION},
    (shapes.Ranking, "ties"): {"enum": ["shared", "listed"]},
    (shapes.Ranking, "tie_breakers"): {"items": _ref("tie_breaker")},
    (shapes.Registration, "targets"): {"additionalProperties": _TARGETS},
    (Slot, "with"): {"additionalProperties": _or_null(_TEXT)},
    (AwardRule, "when"): {"items": {"anyOf": [_ref("condition"), _ref("person_condition")]}},
}


# Conditions of awards


def _condition_definitions(language: Language) -> dict[str, Schema]:
    """Return the definitions of a condition on a unit, and of one on a person, which may ask about their unit."""
    shared_kinds = (*NAMED_CONDITIONS, "earlier")
    # The empty schema allows any value.
    of_units: dict[str, Schema] = {
        kind: {} for kind in (*shared_kinds, *MEASURED_CONDITIONS, "periods")
    }
    of_people: dict[str, Schema] = {kind: {} for kind in shared_kinds}
    of_people["leader"] = {"enum": [True, False, "true", "false"]}
    of_people["unit"] = _ref("condition")
    return {
        "condition": _condition_schema(of_units, _ref("condition"), language),
        "person_condition": _condition_schema(of_people, _ref("person_condition"), language),
    }


def _condition_schema(kinds: Mapping[str, Schema], inner: Schema, language: Language) -> Schema:
    """Return the schema of a mapping with one key: one of *kinds*, or `not`, `any` or `all` of *inner* conditions."""
    several = {"type": "array", "minItems": 1, "items": inner}
    kinds = {**kinds, "not": inner, "any": several, "all": several}
    properties = {
        kind: schema | {"description": word(f"keys.condition_{kind}").in_(language)}
        for kind, schema in kinds.items()
    }
    only_key = {"type": "object", "minProperties": 1, "maxProperties": 1}  # even a `null`
    return _free_form(properties, required=()) | {"anyOf": [only_key, one_of(*kinds)]}


# Rules

_KEYS_THAT_NAME_A_RULE = {
    "line": tuple(map(str, Effect)),
    "criterion": ("rule",),
    "filling": ("rule",),
}


def _rule_definitions(registry: Registry, language: Language) -> dict[str, Schema]:
    """Return the definitions of the names of rules and measures, and of each rule's `with` and `from`."""
    rules = registry.rules.values()
    current_names = [{"const": rule.id, "description": rule.title.in_(language)} for rule in rules]
    former_names = [{"const": name, "deprecated": True} for rule in rules for name in rule.formerly]
    any_rule = "|".join(re.escape(rule.id) for rule in rules)
    name_with_edition: Schema = {"type": "string", "pattern": f"^({any_rule})@[0-9]+$"}
    measures = [
        {"const": measure.id, "description": measure.title.in_(language)}
        for measure in registry.measures.values()
    ]
    return {
        "rule": {"anyOf": [*current_names, *former_names, name_with_edition]},
        "measure_id": {"anyOf": [*measures, SCALAR]},  # a covenant may declare its own
        "source": _SOURCE,
        "tie_breaker": _TIE_BREAKER,
        **{f"with.{rule.id}": _or_unset(settings_object(rule, language)) for rule in rules},
        **{f"from.{rule.id}": _or_unset(_evidence_object(rule, language)) for rule in rules},
    }


def _or_unset(mapping: Schema) -> Schema:
    """Return the schema of a *mapping*, which takes `null` too if it may be empty."""
    return _or_null(mapping) if "array" in mapping["type"] else mapping


def _requirements_of(rule: Rule, naming_keys: Sequence[str]) -> Schema:
    """Return the schema that says: if one of the *naming_keys* names *rule*, `with` and `from` must fit that rule."""
    names = "|".join(re.escape(name) for name in (rule.id, *rule.formerly))
    name = {"type": "string", "pattern": f"^({names})(@[0-9]+)?$"}  # with or without an edition
    is_required = {
        "with": any(setting.default is None for setting in rule.settings),
        "from": bool(rule.evidence),
    }
    return {
        "if": {"anyOf": [{"properties": {key: name}, "required": [key]} for key in naming_keys]},
        "then": {
            "properties": {key: _ref(f"{key}.{rule.id}") for key in is_required},
            "required": [key for key in is_required if is_required[key]],
        },
    }


_TIE_BREAKER: Schema = {
    "anyOf": [
        {"enum": [kind for kind in TIE_BREAKERS if kind != "points"]},
        _free_form(dict.fromkeys((*TIE_BREAKERS, *MEASURE_TIE_BREAKERS), SCALAR), ())
        | one_of(*TIE_BREAKERS, *MEASURE_TIE_BREAKERS),
    ]
}
_INNER, _MEASURE = _ref("source"), _ref("measure_id")
_OF_BLOC: Schema = _free_form({"bloc": {"enum": list(AGGREGATES)}, "of": _INNER})
_SOURCE: Schema = {
    "anyOf": [
        _MEASURE,
        _free_form({"sum": {"type": "object", "minProperties": 1, "additionalProperties": NUMBER}}),
        *(
            _free_form({name: {"type": "array", "minItems": 1, "items": _INNER}})
            for name in ("mean", "least", "greatest", "count", "median")
        ),
        _free_form({"mean_without_extremes": {"type": "array", "minItems": 3, "items": _INNER}}),
        _free_form(
            {
                "ratio": _free_form({"of": _INNER, "to": _INNER, "if_zero": NUMBER}),
                "low": NUMBER,
                "high": NUMBER,
                "capped": {"type": "boolean"},
            },
            ["ratio", "low", "high"],
        ),
        _OF_BLOC,
    ]
}


def _evidence_object(rule: Rule, language: Language) -> Schema:
    """Return the schema of `from:` for *rule*: a measure, or a computation of measures, for each piece of evidence."""
    description = {"description": rule.title.in_(language)}
    if rule.takes_every_evidence:  # any number of figures, under any names
        figures = {"type": "object", "minProperties": 1, "additionalProperties": _or_null(_INNER)}
        return figures | description
    properties = {
        evidence.name: _INNER | {"description": evidence.quantity.name.in_(language)}
        for evidence in rule.evidence
    }
    return _free_form(properties) | description


def settings_object(rule: Rule, language: Language) -> Schema:
    """Return the JSON Schema of `with:` for *rule*, described in *language*."""
    settings = {setting.name: _setting_schema(setting, rule, language) for setting in rule.settings}
    required = [
        setting.name
        for setting in rule.settings
        if setting.default is None and not is_left_to_the_bloc(rule.id, setting.name)
    ]
    return _free_form(settings, required) | {"description": rule.title.in_(language)}


_FROM_MEASURE: Schema = one_object({"from": {"anyOf": [{"type": "string"}, _OF_BLOC]}})


def _setting_schema(parameter: Parameter, rule: Rule, language: Language) -> Schema:
    """Return the schema of one setting: a choice of words, a table, or a value.

    In place of a value a file may write `registered`, or take a figure with `{from: MEASURE}`.
    """
    if parameter.kind is ParameterKind.CHOICE:
        return {"enum": list(parameter.choices)}
    if parameter.table is not None:
        return _TABLES[parameter.table.shape]
    quantity = parameter.quantity
    # A setting may have the unit of another parameter, as a target has that of its result.
    if parameter.like is not None:
        quantity = intersect_quantities(quantity, rule.quantity_of(parameter.like)) or quantity
    # Where only the measure tells the unit, the value may be a date, a level or yes/no, so any word must pass.
    takes_any_word = parameter.like is not None and quantity.unit is Unit.ANY
    allowed_words: Schema = (
        {"type": ["string", "boolean"]} if takes_any_word else {"const": REGISTERED}
    )
    forms = [_value_schema(quantity, language), allowed_words, _FROM_MEASURE]
    is_target_or_step = parameter.name in (*TARGET_NAMES, "per", "step")
    if is_target_or_step and quantity.unit not in UNITS_IN_WORDS:
        forms.append(_NUMBER_WITH_UNIT)
    return {"anyOf": forms}


def _value_schema(quantity: Quantity, language: Language) -> Schema:
    """Return the schema of one value as it is written in the unit of *quantity*."""
    match quantity.unit:
        case Unit.YES_NO:
            schema = dict(_ANSWER)
        case Unit.LEVEL if quantity.names:
            schema = {"enum": list(quantity.names)}
        case Unit.LEVEL:
            schema = {"type": "string"}
        case Unit.DATE:
            schema = dict(_DAY)
        case _:
            ends = {"minimum": quantity.low, "maximum": quantity.high}
            limits = {key: _decimal(end) for key, end in ends.items() if end is not None}
            schema = NUMBER | limits
    if quantity.unit is not Unit.ANY:
        schema["description"] = quantity.name.in_(language)
    return schema


def _decimal(value: Fraction) -> int | Decimal:
    if value.denominator == 1:
        return value.numerator
    return Decimal(value.numerator) / Decimal(value.denominator)


_BANDS: Schema = {"type": "object", "minProperties": 1, "additionalProperties": NUMBER}
_ROWS = [_free_form({"when": _MAPPING, "points": NUMBER}), _free_form({"otherwise": NUMBER})]
_OTHERWISE = _or_null(NUMBER)
# A pattern, so that a table stays a plain map of rows, without declared keys.
_ONE_COLUMN: Schema = _BANDS | {"patternProperties": {"^otherwise$": _OTHERWISE}}
_TABLES: Mapping[Shape, Schema] = {
    Shape.BANDS: _ONE_COLUMN,
    Shape.LEVELS: _ONE_COLUMN,
    Shape.GRID: {**_BANDS, "properties": {"otherwise": _OTHERWISE}, "additionalProperties": _BANDS},
    Shape.DECISION: {"type": "array", "minItems": 1, "items": {"oneOf": _ROWS}},
}
