"""One pass over the names of a large table finds what a look at each name finds."""

import re
from collections import Counter
from unittest.mock import patch

import numpy as np
import polars as pl
import pytest
from attrs import evolve
from hypothesis import given, settings
from hypothesis import strategies as st

from covenant_rules._frames.reading import spellings, usual_names
from covenant_rules._frames.reading.codes import have_template
from covenant_rules._frames.reading.lost_letters import SIGNS
from covenant_rules._frames.reading.sources import Source

ODD_NAMES = ["", " CB100", "CB100 ", "CB1001", "CB10?1", "CB10O1", "CB10:1", "CB10/1", "cb1001", "Tổng cộng"]
ODD_NAMES += ["a\nb", "a\n", "a\rb", "a: b", "káº¿t", "x\0y", "I. Cụm", "XÃ TÂN HOÀ 1001"]


def survey_of(names):
    with patch.multiple(usual_names, MANY_NAMES=0, SLICE=16):
        return usual_names.survey_of(names)


@given(
    st.sampled_from(["CB{}", "Xã Tân Hòa {}", "Tổng {}"]),
    st.sampled_from([None, *ODD_NAMES]),
    st.sampled_from([0, 7, 15, 16, 39]),
)
@settings(max_examples=60, deadline=None)
def test_a_survey_doubts_what_a_search_of_each_name_doubts(template, odd, row):
    listed = [template.format(1000 + number) for number in range(40)]
    if odd is not None:
        listed[row] = odd
    names = pl.Series(listed)

    survey = survey_of(names)

    assert survey.doubtful.to_list() == names.filter(names.str.contains(usual_names.doubtful_pattern())).to_list()
    assert (survey.hashes is None) == names.str.contains(usual_names.UNUSUAL).any()
    if survey.hashes is not None:
        assert pl.Series(survey.hashes).is_duplicated().equals(usual_names.skeletons(names).is_duplicated())


def test_the_pattern_takes_any_digit_for_any_other():
    """Or the first code could not answer for all."""
    without_any_digit = re.sub(r"\[0-9]|\{[0-9,]+}", "", usual_names.doubtful_pattern())

    assert not re.search("[0-9]", without_any_digit)


@pytest.mark.parametrize("odd", [*ODD_NAMES, "CB9999", "CA1001", "CC1001", "CB10á"])
def test_codes_may_differ_only_in_their_digits(odd):
    names = pl.Series(["", "CB0420", odd, "CB0017"])[1:]

    assert have_template(names, "CB0420") == bool(re.fullmatch("CB[0-9]{4}", odd))


@pytest.mark.parametrize("sign", [*SIGNS, ": "])
def test_a_sign_of_lost_letters_or_of_a_note_makes_a_name_doubtful(sign):
    assert survey_of(pl.Series(["Xã Tân Hòa", f"Xã T{sign}n"])).doubtful.to_list() == [f"Xã T{sign}n"]


def test_copies_of_a_source_share_a_survey_only_of_the_same_names():
    source = Source.of(pl.DataFrame({"unit": ["An", "Bình"], "late": [0, 1]}))
    survey = source.unit_survey

    assert evolve(source, rows=source.rows.drop("late")).unit_survey is survey
    assert evolve(source, rows=source.rows.reverse()).unit_survey.names.to_list() == ["Bình", "An"]


@given(st.lists(st.tuples(st.integers(1, 8), st.integers(0, 5)), min_size=1, max_size=30), st.booleans())
@settings(max_examples=60, deadline=None)
def test_a_name_is_found_twice_in_its_bloc_wherever_the_slices_end(rows, is_in_order):
    if is_in_order:
        rows = sorted(rows, key=lambda row: row[0])
    blocs = np.array([bloc for bloc, _ in rows])
    names = pl.Series([f"Tổ {number}" for _, number in rows])
    counts = Counter(rows)

    with patch.object(spellings, "SLICE", 5):
        for hashes in (None, survey_of(names).hashes):
            repeats = spellings.may_repeat(names, blocs, are_usual=True, name_hashes=hashes)
            assert repeats.tolist() == [counts[row] > 1 for row in rows]
