"""The parts that list units may be larger than a covenant."""

from shutil import copytree

import pytest
import yaml

import covenant_rules as cr
from covenant_rules import model
from covenant_rules._load import year_parts

pytestmark = pytest.mark.slow
PARTS = ("registrations.yaml", "links.yaml", "awards.yaml")


@pytest.fixture
def officials(pytestconfig, tmp_path):
    return copytree(pytestconfig.rootpath / "specs/nghi-dinh-335/2026", tmp_path / "2026") / "cong-chuc"


def pad(path, size):
    path.write_bytes(path.read_bytes() + b"#" * size)


def test_they_may_have_the_bytes_of_fifty_thousand_officials(officials):
    for part in PARTS:
        pad(officials / part, 5_000_000)

    assert len(cr.load(officials).registrations) == 16


@pytest.mark.parametrize("part", PARTS)
def test_a_larger_one_is_told_to_split_the_year(part, officials, monkeypatch):
    monkeypatch.setattr(year_parts, "LARGEST_REGISTRATIONS", 3_000_000)
    pad(officials / part, 3_000_000)

    with pytest.raises(cr.SpecError, match=rf"(?s)E106.*3 MB.*{part}.*a folder of its own"):
        cr.load(officials)


def test_links_given_as_values_may_list_more_units_than_a_covenant_has_values(officials):
    links = yaml.safe_load((officials / "links.yaml").read_bytes())
    staff = [f"u{number}" for number in range(50_000)]
    links["sources"]["cap-duoi"]["match"] = dict.fromkeys("abcd", staff)

    assert len(model.read(model.Links, links).sources["cap-duoi"].match["d"]) == 50_000
