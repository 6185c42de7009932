"""A ready definition that a covenant names keeps its meaning."""

import json
from pathlib import Path

import pytest
from attrs import evolve

from covenant_rules._common.language import Text
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._records.spelling import written_out
from covenant_rules._testing import kit
from covenant_rules._testing.checks import Check
from covenant_rules._testing.ready_checks import READY_CHECKS, READY_IS_STABLE
from covenant_rules._testing.ready_fingerprints import had_ready_fingerprint
from covenant_rules._testing.subject import SectorUnderTest, subject

RELEASED = json.loads(Path(__file__).with_name("released_ready.json").read_text(encoding="utf-8"))


def with_ready(found, name, **changes):
    ready = {**found.sector.ready, name: evolve(found.sector.ready[name], **changes)}
    return evolve(found, sector=evolve(found.sector, ready=ready))


def message(found, name):
    return kit.check_one(found, READY_IS_STABLE, found.sector.ready[name]).message


def test_the_definitions_of_the_last_release_are_unchanged():
    """`--commit` cannot accept a change of these, since it does not write this file."""
    sectors = {}
    for name, sector in Registry.discover().sectors.items():
        # Some were released with the one line that their indicator now stands for.
        sectors[name] = evolve(sector, ready={one.id: written_out(one) for one in sector.ready.values()})

    assert len(RELEASED) == 167
    corrected = {  # by the new rules of their bonus
        "ready: oversight.complaints": "fp:f7eb0f5e8d31e534",
        "ready: oversight.recovered": "fp:7e8a7dd2d54445c6",
    }
    for key, fingerprint in (RELEASED | corrected).items():
        sector = sectors[key.removeprefix("ready: ").partition(".")[0]]
        assert had_ready_fingerprint(key, fingerprint, sector), key


@pytest.mark.parametrize(
    "changes",
    [
        {"defaults": {"below": "proportion", "per": 1}},
        {"optional": {}},
        {"points": 5},
        {"definition": {"lines": [{"award": "core.full"}]}},
    ],
)
def test_a_changed_definition_fails(changes):
    changed = with_ready(subject("police"), "police.clearance", **changes)

    assert message(subject("police"), "police.clearance") == ""
    assert "another id" in message(changed, "police.clearance")


def test_titles_and_the_order_of_keys_may_change():
    found = subject("police")
    (line,) = found.sector.ready["police.clearance"].definition["lines"]
    reworded = {"title": "Khám phá", **dict(reversed(line.items()))}
    changed = with_ready(found, "police.clearance", title=Text.same("Án"), definition={"lines": [reworded]})

    assert message(changed, "police.clearance") == ""


def test_a_new_definition_must_be_committed(monkeypatch):
    found = subject("police")
    others = {name: mark for name, mark in found.committed.items() if "wanted" not in name}
    monkeypatch.setattr(SectorUnderTest, "committed", others)

    assert "--commit" in message(found, "police.wanted")


def test_a_plugin_from_before_these_fingerprints_passes_and_is_told(monkeypatch):
    found = subject("police")
    of_rules = {name: mark for name, mark in found.committed.items() if "@" in name and " " not in name}
    monkeypatch.setattr(SectorUnderTest, "committed", of_rules)

    assert message(found, "police.wanted") == ""
    assert "plugins check police --commit" in kit.Conformance(found, ()).closing()
    assert "not run: K17, K18" in kit.Conformance(found, ()).closing()


def test_a_new_check_binds_a_plugin_only_after_its_next_commit(monkeypatch, tmp_path):
    found = subject("police")
    file = tmp_path / "fingerprints.json"
    file.write_bytes(found.file.read_bytes())
    monkeypatch.setattr(SectorUnderTest, "file", file)

    def planned():
        return max(check.code for check, _ in kit._binding_checks(found))

    kit.commit(found)
    for code, before in (("K21", "K20"), ("K22", "K21")):
        monkeypatch.setattr(kit, "READY_CHECKS", (*kit.READY_CHECKS, Check(code, READY_CHECKS[0].run)))
        assert planned() == before
        kit.commit(found)
        assert planned() == code


def test_a_sector_without_rules_counts_the_checks_of_its_indicators():
    police = subject("police")
    indicators_alone = evolve(police, sector=evolve(police.sector, rules={}))
    ready = next(iter(police.sector.ready.values()))
    outcomes = tuple(
        kit.Outcome(kit.READY_IS_STABLE, ready, message, expected=False) for message in ("", "", "changed")
    )

    assert kit.Conformance(indicators_alone, outcomes).closing().endswith("3 checks run, 2 passed")
