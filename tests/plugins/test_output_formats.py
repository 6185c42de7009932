"""Formats of results that installed packages add."""

from pathlib import Path

import pytest

from covenant_rules._office.cli import run

pytestmark = pytest.mark.slow

DEMO = Path(__file__).parents[2] / "specs/kien-giang/khoi-1/2017-illustration"
PLACES = """
    from covenant_rules._office.formats import Format

    def write(standings, language):
        return "".join(f"{r.position.shown} {r.card.title.in_(language)}\\n" for r in standings)

    def in_bytes(standings, language):
        return write(standings, language).encode("utf-16")

    text, binary, word = Format(write), Format(in_bytes, printed=False), "places"
    """


def points(name, attribute="text"):
    return f"[covenant_rules.formats]\n{name} = zz_{name}_plugin:{attribute}\n"


@pytest.fixture
def score(capsys):
    def run_score(*arguments):
        code = run(["score", str(DEMO), "--lang", "en", *map(str, arguments)])
        return (code, *capsys.readouterr())

    return run_score


def test_a_package_adds_a_format(install, score, tmp_path):
    """Its name is a choice of `--format` and an ending for `--out`."""
    install("places", PLACES, points=points("places"))
    code, out, _ = score("--format", "places")
    assert (code, out.splitlines()[0]) == (0, "1 Provincial police")
    file = tmp_path / "result.places"
    assert score("--format", "csv", "--out", file)[0] == 0
    assert file.read_text(encoding="utf-8") == out


def test_what_is_no_text_goes_into_files_alone(install, score, tmp_path):
    """A format of bytes is none of `--format`, whose message names those that are."""
    install("places", PLACES, points=points("places", "binary"))
    code, _, err = score("--format", "places")
    assert code == 2
    assert "json, csv" in err
    assert score("--format", "csv", "--out", tmp_path / "a.places")[0] == 0
    assert (tmp_path / "a.places").read_bytes().decode("utf-16").startswith("1 Prov")


@pytest.mark.parametrize(
    ("source", "attribute", "said"),
    [
        ("raise RuntimeError('no paper')", "text", "RuntimeError: no paper"),
        (PLACES, "word", "is a str, no Format"),
        (PLACES, "nothing", "AttributeError"),
    ],
)
def test_a_faulty_format_is_named(install, score, tmp_path, source, attribute, said):
    """A package that cannot be loaded is told with its name, before anything is scored or written."""
    install("places", source, points=points("places", attribute))
    code, out, err = score("--out", tmp_path / "a.places")
    assert (code, out) == (1, "")
    assert "covenant-rules-places" in err
    assert said in err
    assert not (tmp_path / "a.places").exists()


def test_a_format_has_one_supplier_that_is_allowed(install, score, tmp_path, monkeypatch):
    """Two packages with one name are refused, and so is one that the allow-list leaves out."""
    install("places", PLACES, points=points("places"))
    monkeypatch.setenv("COVENANT_RULES_PLUGINS", "")
    assert "error[P141]" in score("--out", tmp_path / "a.places")[2]
    monkeypatch.delenv("COVENANT_RULES_PLUGINS")
    install("others", PLACES, points=points("places"))
    assert "error[P142]" in score("--out", tmp_path / "a.places")[2]


def test_no_package_replaces_a_format_of_ours(install, score):
    """`csv` stays what it is, whoever claims it."""
    before = score("--format", "csv")
    install("csv", PLACES, points=points("csv"))
    assert score("--format", "csv") == before
