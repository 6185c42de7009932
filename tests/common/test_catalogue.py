"""The catalogue of words: every entry is whole in both languages."""

import re
import tomllib
from importlib.resources import files

import pytest

from covenant_rules._common.language import key_for_count, say, word, words

FOLDER = files("covenant_rules._common").joinpath("catalogue")
SUBJECTS = sorted(f.name.removesuffix(".toml") for f in FOLDER.iterdir() if f.name not in ("help.toml", "messages"))


def gaps(text):
    return sorted(re.findall(r"(?<!{){(\w*)(?:[:!][^}]*)?}(?!})", text))


@pytest.mark.parametrize("subject", SUBJECTS)
def test_a_word_alone_is_that_of_the_whole_file(subject):
    assert {key: word(f"{subject}.{key}") for key in words(subject)} == words(subject)


@pytest.mark.parametrize("subject", SUBJECTS)
def test_both_languages_have_the_same_gaps(subject):
    """A sentence has as many blanks in English as in Vietnamese, and neither is empty."""
    for key, text in words(subject).items():
        assert text.vi.strip(), key
        assert text.en.strip(), key
        assert gaps(text.vi) == gaps(text.en) or {*gaps(text.en)} - {*gaps(text.vi)} <= {"points"}, key


def test_every_diagnostic_has_the_same_gaps_in_both_languages():
    """What a message names in one language it names in the other."""
    # Parsed as one document, so that a code which two topics define is an error.
    topics = [topic.read_text(encoding="utf-8") for topic in FOLDER.joinpath("messages").iterdir()]
    for code, entry in tomllib.loads("\n".join(topics)).items():
        assert {*gaps(entry["vi"])} == {*gaps(entry["en"])}, code


def test_a_word_is_found_by_its_file_and_key():
    """The key names the file, then the entry; values fill the gaps."""
    assert word("standings.rank").vi == "Hạng"
    assert say("standings.content", "en", 3) == "C 3"


@pytest.mark.parametrize(
    ("key", "plural", "singular"),
    [
        ("commands.scored", "units", "unit"),
        ("drafting.rows", "rows", "row"),
        ("minutes.rounding", "decimals", "decimal"),
        ("page.count", "units", "unit"),
        ("papers.filling_decimals", "decimals", "decimal"),
        ("verify.not", "errors", "error"),
        ("verify.rules", "rules", "rule"),
        ("verify.units", "units", "unit"),
    ],
)
def test_one_thing_is_singular_in_english(key, plural, singular):
    """The word for one differs from that for several in its English noun alone."""
    one = word(key_for_count(key, 1))
    several = word(key_for_count(key, 2))
    assert plural in several.en
    assert one.en == several.en.replace(plural, singular)
    assert one.vi == several.vi
