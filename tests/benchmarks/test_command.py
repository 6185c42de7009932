"""The benchmark runs, its peers compute our results, and it rewrites its page."""

import pytest
from benchmarks import report
from benchmarks.__main__ import main
from benchmarks.comparisons import folders
from benchmarks.peers import script
from benchmarks.timing import Comparison
from benchmarks.workloads import ROOT

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("group", ["families", "folders", "tables"])
def test_exact_peers_get_our_results(group, capsys, monkeypatch):
    monkeypatch.setattr("benchmarks.timing.MAX_ROUNDS", 1)
    monkeypatch.setattr("benchmarks.comparisons.find_spec", lambda _: None)  # the group `bench` is optional
    monkeypatch.setattr("benchmarks.shipped.FAMILIES", ["Nam Định", "police"])
    main(["--only", group, "--scale", "0.0002"])
    results = {row.split("|")[-2].strip() for row in capsys.readouterr().out.splitlines()[2:-2]}
    assert results - {"in range", "—"} == {"equal"}


def test_a_peer_with_other_results_is_noticed(tmp_path, monkeypatch):
    monkeypatch.setattr(script, "HALF", 5)
    assert next(folders(tmp_path, 0.004)).results == "4 differ"


def test_the_families_lead_with_their_median_and_worst():
    times = {"a": 1, "b": 6, "c": 20}
    families = [Comparison("call", seconds, "peer", 2, "equal", name) for name, seconds in times.items()]

    first_row = report.tables([Comparison("other", 3, "peer", 1, "equal"), *families]).splitlines()[2]
    assert first_row == "| call | 6.00 s | peer | **3.00** | 10.00 | c | 1 of 3 | equal |"


def test_the_page_gets_the_table(tmp_path):
    page = tmp_path / "benchmarks.md"
    page.write_bytes((ROOT / "docs/benchmarks.md").read_bytes())
    report.update_page(page, [Comparison("ours", 3, "theirs", 1, "equal")])
    assert "| ours | 3.00 s | theirs | 1.00 s | 3.00 | equal |\n\n" in page.read_text(encoding="utf-8")
