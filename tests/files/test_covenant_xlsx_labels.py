"""Labels of `covenant.xlsx` may be reworded, but a stored workbook keeps its meaning."""

import pytest

from covenant_rules.office.covenant_xlsx.cell_syntax import ids_to_words, words_to_ids
from covenant_rules.text.language import words


@pytest.mark.parametrize(
    ("key", "stored", "meaning"),
    [
        ("when", {"it is not that": {"has a violation": "any of"}}, {"not": {"violation": "any"}}),
        ("more", {"votes in writing": "is not so", "the manner": "in secret"}, {"written": "false", "manner": "secret"}),
        ("with", {"above the target": "stop there"}, {"exceed": "stop"}),
        ("when_missing", "wait for it", "pending"),
        ("when_missing", "no points", "zero"),
        ("when_missing", "tính 0 điểm", "zero"),
        ("when_missing", "không cộng, không trừ", "zero"),
    ],
)
def test_a_former_label_is_read_but_not_written(key, stored, meaning):
    awards = key in ("when", "more")
    written = ids_to_words(meaning, key, "en", awards=awards)

    assert words_to_ids(stored, key, awards=awards) == meaning
    assert words_to_ids(written, key, awards=awards) == meaning
    assert written != stored


def test_no_choice_has_a_comma_at_which_excel_would_split_its_list():
    assert [key for key, said in words("choices").items() if "," in said.vi + said.en] == []


def test_an_id_that_resembles_a_keyword_is_kept():
    assert words_to_ids({"in group": "IS"}, "when", awards=True) == {"group": "IS"}
