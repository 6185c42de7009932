"""A better sentence makes no stored record look forged."""

import json
import pickle
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules._common.language import CATALOGUE
from covenant_rules._engine.rules.registry import Plugin
from covenant_rules._engine.rules.rule import Better

ROOT = Path(__file__).parents[2]
UNRANKED = ROOT / "specs/tien-giang/moi-truong/mau"
# Files whose words are also read, such as the heads of a workbook, cannot be reworded freely.
SENTENCES = ("awards", "files", "ledger", "links", "sentences", "standings", "clauses")
PROGRAM = """
import sys
from pathlib import Path
from covenant_rules._common import language
language.CATALOGUE = Path(sys.argv[1])
import covenant_rules as cr

assert language.word("standings.unclassified").en.endswith("~")
for path in map(Path, sys.argv[2:]):
    cr.verify(path.read_bytes())
"""


@pytest.mark.slow
def test_records_outlive_a_rewording(tmp_path):
    catalogue = shutil.copytree(CATALOGUE, tmp_path / "catalogue")
    for subject in SENTENCES:
        path = catalogue / f"{subject}.toml"
        path.write_text(re.sub(r'(?m)^((?:vi|en) = ".*)"$', r'\1~"', path.read_text("utf-8")), "utf-8")
    stored = []
    for number, folder in enumerate(
        [UNRANKED, ROOT / "specs/nghi-dinh-335/2026/cong-chuc", ROOT / "specs/kien-giang/tinh/2018-illustration"]
    ):
        stored.append(tmp_path / f"{number}.json")
        stored[-1].write_bytes(cr.record(cr.load(folder)))

    process = subprocess.run(
        [sys.executable, "-c", PROGRAM, catalogue, *stored], capture_output=True, encoding="utf-8", check=False
    )

    assert process.returncode == 0, process.stderr


def test_the_status_and_the_offices_own_reason_are_still_compared():
    from covenant_rules._records.results import comparable

    results = json.loads(cr.record(cr.load(UNRANKED)))["parts"]["results"]["value"]
    unclassified = next(unit for unit in results["units"] if unit["status"] == "not_classified")
    other_words = {"vi": "lý do khác", "en": "another reason"}

    def compared(**changes):
        return comparable({**results, "units": [unclassified | changes]})

    assert compared(because=other_words) == compared()
    assert compared(status="final") != compared()
    assert compared(status="excluded", because=other_words) != compared(status="excluded")


def test_a_rule_that_called_another_side_better_is_still_the_same_rule():
    """`better` bears on warnings and proofs, and on no points; `core.stepped` once had `higher`."""
    folder = ROOT / "specs/rule-forms/R07"
    core = cr.Registry.of().sector("core")
    stepped = evolve(core.rules["core.stepped"], better=Better.HIGHER)
    editions = {name: stepped if rule.id == stepped.id else rule for name, rule in core.editions.items()}
    earlier = cr.Registry((Plugin.of(evolve(core, rules={**core.rules, stepped.id: stepped}, editions=editions)),))
    kept = cr.load(folder, registry=earlier)

    for stored in (cr.record(kept, registry=earlier), cr.record(pickle.loads(pickle.dumps(kept)))):
        assert not cr.verify(stored).warnings
