"""Records from strangers: whatever one holds, the answer is quick, small and short, and nothing is loaded or written."""

import sys

import pytest
from attrs import evolve
from tests.fuzz.blocs import put_bloc
from tests.fuzz.execute import Executor
from tests.fuzz.kinds import KINDS
from tests.support.patience import SECONDS

from covenant_rules._office.cli import run
from covenant_rules._records import record as form
from covenant_rules._records.chain import read_record, records_of
from covenant_rules._records.record import RecordError, read, serialize_record

pytestmark = pytest.mark.slow

SIZE = 32_000_000  # of what a stranger fills in; the rest of a record is small


@pytest.fixture(scope="module")
def executor():
    return Executor()


@pytest.fixture(scope="module")
def record():
    """The record of a small bloc-year."""
    return read(KINDS["records"].bases()[0]["R.json"], "R.json")


def forged(record, **parts):
    """Return the record with other parts, every hash made anew."""
    return evolve(record, parts={**record.parts, **parts})


HOSTILE = {
    "a list of millions": b"[" + b"[]," * (SIZE // 3) + b"[]]",
    "a key twice among millions": b"{" + b"".join(b'"%d":"",' % n for n in range(SIZE // 12)) + b'"1":""}',
    "rules that nobody has": {"rules": {f"core.unknown_{n}@1": "x" for n in range(400)}},
    "a rule with a long name": {"rules": {"core." + "x" * SIZE: "x"}},
    "a long stage": {"decision": {"stage": "x" * SIZE}},
    "a long sheet": {"covenant.yaml": "a: " + "[x, " * (SIZE // 4)},
    "millions of reports": {"reports.csv": "unit,measure,value\n" + "a,n,1\n" * (SIZE // 7)},
}


@pytest.mark.parametrize("name", HOSTILE)
def test_a_hostile_record_is_answered(name, record, executor, monkeypatch):
    """Within 2 seconds and 500 MB, with nothing written and no process started, however the 32 MB are filled."""
    monkeypatch.setattr("tests.fuzz.execute.SECONDS", SECONDS)
    data = HOSTILE[name]
    data = data if isinstance(data, bytes) else serialize_record(forged(record, **data))
    assert executor.run("records", 0, data).fault == ""


def test_a_package_that_is_only_named_is_not_loaded(record, install, tmp_path, capsys):
    """A record cannot have a plugin loaded by naming it; a rule that is not installed is said to be unchecked."""
    install("wards", "raise SystemExit('loaded')", module="zz_wards")
    file = tmp_path / "R.json"
    file.write_bytes(serialize_record(forged(record, plugins={"wards": "covenant-rules-wards 1.0"})))
    assert run(["verify", str(file), "--lang", "en"]) == 0
    assert "zz_wards" not in sys.modules
    file.write_bytes(
        serialize_record(forged(record, sectors=None, rules={"parks.trees@1": "x"}, plugins={"parks": "parks 2"}))
    )
    assert run(["verify", str(file), "--lang", "en"]) == 1
    assert "sector `parks` is missing; the record was made with parks 2" in capsys.readouterr().err


@pytest.mark.parametrize("where", ["--out", "--chain"])
def test_nothing_is_written_that_cannot_be_read_back(where, record, tmp_path, monkeypatch, capsys):
    """A record that would be too large to be read is refused, and no file of it blocks its chain."""
    for name, text in record.parts.items():
        if name in form.INPUTS:
            (tmp_path / name).write_text(text, encoding="utf-8")
    (tmp_path / "chain").mkdir()
    to = tmp_path / "chain" / ("" if where == "--chain" else "R.json")
    size = len(serialize_record(record))
    monkeypatch.setattr(form, "LARGEST", size - 1)
    assert run(["record", str(tmp_path), where, str(to), "--lang", "en"]) == 1
    assert "E718" in capsys.readouterr().err
    assert [*(tmp_path / "chain").iterdir()] == []
    monkeypatch.setattr(form, "LARGEST", size)
    assert run(["record", str(tmp_path), where, str(to)]) == 0
    (written,) = records_of(to) if to.is_dir() else [to]
    assert len(serialize_record(read_record(written))) == size


@pytest.mark.parametrize("stage", ["x" * 1_001, "a\nb"])
def test_no_name_is_written_that_cannot_be_read_back(stage, tmp_path, capsys):
    """A stage whose name no reader of records takes is refused before it blocks a chain."""
    bloc = put_bloc(tmp_path / "bloc")
    reports = (bloc / "reports.csv").read_text(encoding="utf-8")
    (bloc / "reports.csv").write_text(reports.replace("final", f'"{stage}"'), encoding="utf-8")
    (tmp_path / "chain").mkdir()
    assert run(["record", str(bloc), "--chain", str(tmp_path / "chain"), "--lang", "en"]) == 1
    assert "error[E726]: part `decision`" in capsys.readouterr().err
    assert [*(tmp_path / "chain").iterdir()] == []


@pytest.mark.parametrize("part", [{"engine": "x" * SIZE}, {"previous": "x" * SIZE}, {"engine": "1\nR.json: SAME"}])
def test_who_made_a_record_is_said_in_a_few_words(part, record, tmp_path, capsys):
    """What `verify` repeats of a record fills no screen, and passes for no other line."""
    (tmp_path / "R.json").write_bytes(serialize_record(forged(record, **part)))
    assert run(["verify", str(tmp_path / "R.json"), "--lang", "en"]) == 1
    printed = capsys.readouterr()
    assert f"part `{next(iter(part))}` is malformed" in printed.err
    assert len(printed.out + printed.err) < 1_000


def test_a_large_record_has_one_value_on_a_line(record, monkeypatch):
    """What is too large to be read just to say what is wrong is refused at the place where its form ends."""
    odd = {"a": ["", '"]}\n\\', "\u2028\x7f", [], {}, [{"ý": None}], [["1"], True]], 'b": ': "x"}
    data = serialize_record(forged(record, results=odd))
    monkeypatch.setattr(form, "ALWAYS_PARSED", 0)
    assert read(data, "R.json").parts["results"] == odd
    for right, wrong in ((b'        "",\n', b'        "", '), (b'          "1"\n', b'           "1"\n')):
        assert right in data
        with pytest.raises(RecordError) as caught:
            read(data.replace(right, wrong), "R.json")
        (found,) = caught.value.diagnostics
        line = data[: data.index(right)].count(b"\n") + 1
        assert (found.code, line - found.span.line in (0, 1)) == ("E704", True)
