"""One label for each key of the files, and for each of its choices."""

import pytest
from tests.schema.published import published

import covenant_rules as cr
from covenant_rules._common.language import word
from covenant_rules._engine.rules.indicators import CHOICES


def keys_of(schema, node, path, seen):
    """Yield the path of each key under a node with None, and with each of its choices."""
    if not isinstance(node, dict):
        return
    name = node.get("$ref", "").rpartition("/")[2]
    if name and name not in seen:
        seen.add(name)
        yield from keys_of(schema, schema["$defs"][name], path, seen)
    for member in [
        *node.get("anyOf", ()),
        *node.get("oneOf", ()),
        *node.get("allOf", ()),
        node.get("items"),
        node.get("additionalProperties"),
    ]:
        yield from keys_of(schema, member, path, seen)
    for choice in node.get("enum", ()):
        if isinstance(choice, str):
            yield path, choice
    for key, member in node.get("properties", {}).items():
        if key not in ("vi", "en"):
            yield f"{path}.{key}", None
            yield from keys_of(schema, member, f"{path}.{key}", seen)


@pytest.mark.parametrize("part", ["covenant", "registrations", "awards", "links"])
def test_every_key_and_choice_has_a_label(part):
    """A new key gets its label in `labels.toml`, unless the workbook has a column for it."""
    schema = published(part)
    keys = list(keys_of(schema, schema, part, set()))
    assert len(keys) > 10
    assert [(key, choice) for key, choice in keys if cr.label(key, choice) is None] == []


@pytest.mark.parametrize(
    ("key", "choice", "expected"),
    [
        ("covenant.contents.criteria.limits.floor", None, "Điểm sàn"),
        ("covenant.measures.unit", None, "Đơn vị tính"),
        ("registrations.units.unit", None, "Đơn vị"),
        ("covenant.contents.points", None, "Điểm chuẩn"),
        ("awards.classes.points", None, "tổng điểm"),
        ("awards.elections.ties", "none", "không lấy ai"),
        ("awards.ballots.quorum.share", "none", "không quy định"),
        ("awards.awards.quota.at_most", "none", "không giới hạn"),
    ],
)
def test_the_same_word_is_labelled_by_where_it_stands(key, choice, expected):
    assert cr.label(key, choice).vi == expected


def test_what_the_files_do_not_have_has_no_label():
    assert [cr.label(""), cr.label("xa-a"), cr.label("combine", "xa-a")] == [None, None, None]


def test_every_setting_of_a_core_rule_or_an_indicator_has_a_label():
    settings = [(one.name, one.choices) for rule in cr.Registry.of().rules.values() for one in rule.settings]
    settings += CHOICES.items()
    asked = [(f"with.{name}", choice) for name, choices in settings for choice in (None, *choices)]
    assert [one for one in asked if cr.label(*one) is None] == []


@pytest.mark.parametrize("setting", ["below", "counted", "steps_of"])
def test_every_choice_of_a_targets_rule_has_its_words(setting):
    for choice in CHOICES[setting]:
        assert word(f"slots.{setting}_{choice}").vi
        assert word(f"choices.slot.{setting}.{choice}").vi
        about = word(f"ready.about_{setting}")
        assert f"`{choice}`" in about.vi
        assert f"`{choice}`" in about.en


@pytest.mark.parametrize("choice", CHOICES["below"])
def test_every_way_to_score_a_miss_has_its_sentence_on_review(choice):
    assert word(f"reading.target_{choice}").vi
