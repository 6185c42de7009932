"""One chain of records, many writers: no link is lost, none is forged, and nothing is written over."""

import os
import subprocess
import sys
from pathlib import Path

import pytest
from tests.fuzz.blocs import put_bloc

from covenant_rules._common.atomic_write import create_atomically
from covenant_rules._common.diagnostics import SpecError
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._load.loader import load
from covenant_rules._load.year_files import Files
from covenant_rules._office.cli import run
from covenant_rules._office.cli.blocs import opened
from covenant_rules._records.chain import append_record, read_record, records_of
from covenant_rules._records.record import RecordError, broken_link_error, serialize_record
from covenant_rules._records.replay import make_record

pytestmark = pytest.mark.slow

WRITERS, EACH = 8, 12
WRITER = """
import sys
from pathlib import Path
from covenant_rules._records.chain import append_record, read_record
record, folder = read_record(Path(sys.argv[1])), Path(sys.argv[2])
sys.stdout.write("ready\\n"); sys.stdout.flush(); sys.stdin.readline()
for _ in range(int(sys.argv[3])):
    path, sealed = append_record(folder, record, lambda record: record)
    print(path.name, sealed.hash)
"""


@pytest.fixture
def record(tmp_path):
    """The record of a small bloc-year, and its file."""
    return make_record(load(put_bloc(tmp_path / "bloc"), registry=Registry.of()), Registry.of())


@pytest.fixture
def chain(tmp_path):
    folder = tmp_path / "chain"
    folder.mkdir()
    return folder


def links(folder):
    """Return the records of a chain by their names."""
    return [(path.name, read_record(path)) for path in records_of(folder)]


def unsigned(record):
    return record


def test_records_are_numbered_and_linked(record, chain):
    """Each record of a chain continues the one before; the first continues nothing."""
    hashes = [append_record(chain, record, unsigned)[1].hash for _ in range(3)]
    found = links(chain)
    assert [name for name, _ in found] == ["0001.json", "0002.json", "0003.json"]
    assert [one.previous for _, one in found] == [None, *hashes[:2]]


def test_eight_writers_lose_no_link(tmp_path, chain, capsys):
    """Eight processes write twelve records each: all 96 are there, one chain, each as its writer said."""
    assert run(["record", str(put_bloc(tmp_path / "bloc")), "--out", str(tmp_path / "R.json")]) == 0
    capsys.readouterr()
    command = [sys.executable, "-c", WRITER, str(tmp_path / "R.json"), str(chain), str(EACH)]
    writers = [
        subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) for _ in range(WRITERS)
    ]
    for writer in writers:  # all begin at once
        assert writer.stdout.readline() == "ready\n"
    for writer in writers:
        writer.stdin.write("go\n")
        writer.stdin.flush()
    said = [line.split() for writer in writers for line in writer.communicate(timeout=120)[0].splitlines()]
    found = links(chain)
    assert len(found) == WRITERS * EACH
    assert [broken_link_error(found, number) for number in range(len(found))] == [None] * len(found)
    assert sorted(said) == [[name, one.hash] for name, one in found]
    assert [path.name for path in chain.iterdir() if path.name.startswith(".")] == []


def test_the_number_of_a_record_belongs_to_one_writer(chain):
    """A file that is there is never written over: the second writer is told, and nothing is left behind."""
    file = chain / "0001.json"
    assert create_atomically(file, b"first")
    assert not create_atomically(file, b"second")
    assert file.read_bytes() == b"first"
    assert [path.name for path in chain.iterdir()] == ["0001.json"]


def test_a_writer_that_comes_second_links_to_the_first(record, chain):
    """Between looking and writing somebody else was quicker: the record continues theirs."""
    others = []

    def seal(sealed):
        if not others:
            others.append(None)
            others[0] = append_record(chain, record, unsigned)[1].hash
        return sealed

    path, sealed = append_record(chain, record, seal)
    assert (path.name, sealed.previous) == ("0002.json", others[0])


def test_what_a_killed_writer_leaves_stops_nobody(record, chain):
    """There is no lock to be left behind; a forgotten temporary file is not part of the chain."""
    (chain / ".0001.json.abcd1234").write_bytes(b"{")
    (chain / "0001.json.lock").touch()
    (chain / "README.txt").touch()
    assert append_record(chain, record, unsigned)[0].name == "0001.json"


def test_after_ten_thousand_comes_the_next(record, chain):
    """Numbers grow past four digits and are compared as numbers; a second name for one is no record."""
    for name in ("9999.json", "10000.json", "00003.json", "0.json"):
        (chain / name).touch()
    assert [path.name for path in records_of(chain)] == ["9999.json", "10000.json"]


def test_a_chain_of_any_length_has_a_next_record(record, chain):
    """There is no last number, after which a writer would look for the next one for ever."""
    (chain / "999999999.json").write_bytes(serialize_record(record))
    assert [append_record(chain, record, unsigned)[0].name for _ in range(2)] == ["1000000000.json", "1000000001.json"]


@pytest.mark.skipif(not hasattr(os, "mkfifo"), reason="pipes of POSIX")
def test_a_pipe_in_a_chain_is_no_record(chain):
    """A folder from a stranger may hold what never ends: it is named, not waited for."""
    os.mkfifo(chain / "0001.json")
    with pytest.raises(RecordError, match="0001"):
        records_of(chain)


def test_a_chain_is_not_continued_after_a_forged_record(record, chain):
    """Nothing is linked to a record that was changed, and the chain stays as it is."""
    append_record(chain, record, unsigned)
    path, _ = append_record(chain, record, unsigned)
    path.write_text(path.read_text().replace('"10"', '"11"'))
    with pytest.raises(RecordError, match="results"):
        append_record(chain, record, unsigned)
    assert len(records_of(chain)) == 2


def test_a_lost_or_exchanged_record_is_named(record, chain, capsys, monkeypatch):
    """`verify FOLDER` takes the chain as it stands: a gap or another order is an error with both names."""
    monkeypatch.setenv("LANG", "en_US.UTF-8")
    monkeypatch.delenv("LC_ALL", raising=False)
    for _ in range(4):
        append_record(chain, record, unsigned)
    assert run(["verify", str(chain)]) == 0
    lost = (chain / "0002.json").read_bytes()
    (chain / "0002.json").unlink()
    assert run(["verify", str(chain)]) == 1
    assert "E707" in capsys.readouterr().err
    (chain / "0002.json").write_bytes((chain / "0003.json").read_bytes())
    (chain / "0003.json").write_bytes(lost)
    assert run(["verify", str(chain)]) == 1
    assert "E706" in capsys.readouterr().err


def test_a_chain_whose_beginning_is_missing_is_named(record, chain, capsys, monkeypatch):
    """Without its first record a chain is not as recorded, in a folder or file by file, down to its last one; a
    record checked alone, or after the one before it, is."""
    monkeypatch.setenv("LANG", "en_US.UTF-8")
    monkeypatch.delenv("LC_ALL", raising=False)
    one, two, three = (append_record(chain, record, unsigned)[0] for _ in range(3))
    first = one.rename(chain.parent / "first.json")
    for asked in ([chain], [two, three], [three, "--previous", chain]):
        assert run(["verify", *map(str, asked)]) == 1
        printed = capsys.readouterr()
        assert ("E719" in printed.err, f"{two}: NOT VERIFIED" in printed.out) == (True, True)
    for asked in ([two], [three, "--previous", two], [chain, "--previous", first]):
        assert run(["verify", *map(str, asked)]) == 0
    two.unlink()
    assert run(["verify", str(chain)]) == 1


def test_one_place_and_one_record_before(tmp_path, chain, capsys):
    """A record goes to a file or to a chain, and continues one record: anything else is wrong usage."""
    bloc = str(put_bloc(tmp_path / "bloc"))
    assert run(["record", bloc]) == 2
    assert run(["record", bloc, "--out", "R.json", "--chain", str(chain)]) == 2
    assert run(["record", bloc, "--previous", "R.json", "--chain", str(chain)]) == 2
    capsys.readouterr()
    assert list(chain.iterdir()) == []
    assert run(["record", bloc, "--chain", str(tmp_path / "nowhere")]) == 1
    assert "E101" in capsys.readouterr().err


# A file that changes while it is read


def recorded(files):
    """Return the record as the command makes it."""
    with opened(files, language="en") as bloc:
        return make_record(bloc, Registry.of())


def test_a_file_that_changes_meanwhile_is_noticed(tmp_path, monkeypatch):
    """Where a file no longer has the hash of what was scored, there is no record, and it is named."""
    files = Files.of(put_bloc(tmp_path / "bloc"))
    reports = tmp_path / "bloc" / "reports.csv"
    right = reports.read_bytes()

    def scored(text):
        def score(*arguments, **options):
            reports.write_bytes(text)
            return original(*arguments, **options)

        return score

    from covenant_rules._records import replay

    original = replay.score
    for text in (right + b"\n", right.replace(b"8", b"7"), b""):
        reports.write_bytes(right)
        monkeypatch.setattr(replay, "score", scored(text))
        with pytest.raises(SpecError, match="changed while") as caught:
            recorded(files)
        assert [(d.code, d.message("en").count("reports.csv")) for d in caught.value.diagnostics] == [("E709", 1)]
    reports.write_bytes(right)
    monkeypatch.setattr(replay, "score", scored(right))
    assert recorded(files).parts["reports.csv"] == right.decode()


@pytest.mark.skipif(os.name != "posix", reason="an open file can be removed")
def test_a_file_that_vanishes_meanwhile_is_noticed(tmp_path, monkeypatch):
    """A file that is gone when its record is made is named too."""
    files = Files.of(put_bloc(tmp_path / "bloc"))
    from covenant_rules._records import replay

    original = replay.score

    def score(*arguments, **options):
        Path(files.reports).unlink()
        return original(*arguments, **options)

    monkeypatch.setattr(replay, "score", score)
    with pytest.raises(SpecError, match="changed while"):
        recorded(files)
