"""Signed sources, and the sources that `verify` finds by itself."""

from pathlib import Path
from shutil import copytree

import pytest
from attrs import evolve

import covenant_rules as cr
from covenant_rules._office.cli import run
from covenant_rules._records import record as record_file
from covenant_rules._records.signing import new_keys

from .years import links_to, parts, write, year


@pytest.fixture
def record(tmp_path, monkeypatch):
    """The record of `tinh/2025`, which draws on `tinh/2024`."""
    monkeypatch.chdir(tmp_path)
    Path("tinh").mkdir()
    write(Path("tinh/2024"), {"a": 70}, year=2024)
    return cr.record(cr.load(write(Path("tinh/2025"), {"a": None}, links_to({"path": "../2024"}))))


@pytest.fixture
def verify(record, capsys):
    def verify_at(file, *options):
        Path(file).parent.mkdir(exist_ok=True)
        Path(file).write_bytes(record)
        return run(["verify", file, "--lang", "en", *options]), "".join(capsys.readouterr())

    return verify_at


@pytest.mark.parametrize("file", ["tinh/2025/r.json", "tinh/2025/chain/r.json", "r.json", "archive/r.json"])
def test_a_changed_source_is_noticed_wherever_the_record_lies(verify, file):
    status, printed = verify(file)
    assert (status, "the same as" in printed, "W453" in printed) == (0, True, False)
    write(Path("tinh/2024"), {"a": 71}, year=2024)
    status, printed = verify(file)
    assert (status, "E474" in printed) == (1, True)
    status, printed = verify(file, "--alone")
    assert (status, "NOT compared" in printed) == (0, True)


def test_a_path_that_was_turned_to_another_source(verify):
    write(Path("tinh/other"), {"a": 99}, year=2024)
    write(Path("tinh/2025"), {"a": None}, links_to({"path": "../other"}))
    assert "E474" in verify("r.json")[1]


def test_a_backup_does_not_hide_a_changed_source(verify):
    copytree("tinh", "backup")
    write(Path("tinh/2024"), {"a": 71}, year=2024)
    assert "another copy" in verify("r.json")[1]


def test_a_source_with_errors_is_not_compared(verify):
    write(Path("tinh/2024"), {"a": "many"}, year=2024)
    status, printed = verify("r.json")
    assert (status, "has errors" in printed, "W453" in printed) == (0, True, True)


@pytest.mark.parametrize(
    ("figures", "expected"), [({"a": 70}, "the same as"), ({"a": 71}, "E474"), ({"z": 70}, "W453")]
)
def test_an_auditor_has_only_records(verify, monkeypatch, figures, expected):
    Path("far/audit").mkdir(parents=True)
    monkeypatch.chdir("far/audit")
    Path("notes.json").write_text("[]")
    Path("bloc.json").write_bytes(cr.record(year(figures, year=2024)))
    assert expected in verify("r.json")[1]


def test_a_record_opens_no_absolute_path(tmp_path, capsys):
    source = write(tmp_path / "source", {"a": 70}, year=2024)
    bloc = year({"a": None}, links=links_to({"path": str(source)}), sources={"s": source})
    (tmp_path / "r.json").write_bytes(cr.record(bloc))
    assert run(["verify", str(tmp_path / "r.json")]) == 0
    assert "W453" in capsys.readouterr().out


def test_the_signature_of_a_source(tmp_path):
    private, public = new_keys()
    key = public.decode().splitlines()[1]
    source = year({"a": 70})
    signed = cr.record(source, sign=private)
    signature = record_file.read(signed, "signed").signature
    other = record_file.read(cr.record(year({"a": 99})), "other")

    def codes(content, **settings):
        (tmp_path / "s.json").write_bytes(content)
        write(tmp_path, {"a": None}, links_to({"path": "s.json", **settings}))
        return [problem.code for problem in cr.check(tmp_path) if problem.code[1] == "4"]

    assert codes(signed, key=key) == codes(signed, key=public.decode()) == []
    assert cr.verify(cr.record(cr.load(tmp_path)), sources={"s": signed}).standings["a"].total == 70
    assert codes(signed) == ["W454"]
    assert codes(cr.record(source), key=key) == ["E478"]
    assert codes(cr.record(source, sign=new_keys()[0]), key=key) == ["E478"]
    assert codes(record_file.serialize_record(evolve(other, signature=signature))) == ["E481"]
    assert codes(record_file.serialize_record(evolve(other, signature={**signature, "key": "00"}))) == ["E481"]


@pytest.mark.parametrize("titles", [("Xã An Bình", "Xã Cẩm Sơn"), ("1", "1")], ids=["named", "only numbered"])
def test_the_record_of_one_bloc_is_not_taken_for_that_of_another(titles, tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    sources = {}
    for name, title, figure in zip(("k1", "k2"), titles, (70, 80), strict=True):
        values = parts({"1": figure})
        values["registrations"]["units"][0]["title"] = title
        sources[name] = cr.load(**values)
    links = {
        "sources": {"k1": {"match": {"a": "1"}}, "k2": {"match": {"b": "1"}}},
        "figures": {"x": {"from": ["k1", "k2"], "take": "points"}},
    }
    Path("k2.json").write_bytes(cr.record(sources["k2"]))
    Path("tinh.json").write_bytes(cr.record(year({"a": None, "b": None}, links=links, sources=sources)))
    assert run(["verify", "tinh.json", "--lang", "en"]) == 0
    printed = "".join(capsys.readouterr())
    assert "`k2`: compared" in printed
    assert "sources NOT compared: 1" in printed


@pytest.mark.parametrize("as_record", [False, True])
def test_a_record_that_took_a_figure_of_a_period_of_leave_verifies_with_its_source(as_record, tmp_path):
    """0.17.0 took 10 from the half-year of leave. Today the link finds no result there."""
    here = Path(__file__).parent
    source = (here / "source-with-leave.json").read_bytes()
    stored = record_file.read(source, "source").parts
    for name in ("covenant.yaml", "registrations.yaml", "reports.csv"):
        (tmp_path / name).write_text(stored[name], encoding="utf-8")

    record = (here / "figure-of-leave.json").read_bytes()
    verification = cr.verify(record, sources={"s": source if as_record else tmp_path})

    assert verification.standings["a"].total == 10
