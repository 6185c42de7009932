"""The things of two editions are paired by their titles, and never by a number alone."""

import pytest

import covenant_rules as cr
from covenant_rules.compiled.pairing import pair_measures


def under(title, heading):
    return [(title, heading), (title,)]


@pytest.mark.parametrize(
    ("old", "new", "pairs"),
    [
        ({1: "a", 2: "b"}, {1: "b", 2: "a"}, {1: 2, 2: 1}),
        ({1: "a"}, {1: "b"}, {}),
        ({1: "Hoà  giải."}, {2: "hòa giải"}, {1: 2}),
        ({1: "a", 2: "a"}, {1: "a", 2: "a"}, {1: 1, 2: 2}),
        ({1: "a", 2: "a"}, {1: "b", 2: "a", 3: "a"}, {}),
        ({1: "a", 2: "a"}, {1: "a"}, {}),
        ({1: under("a", "I"), 2: under("a", "II")}, {1: under("a", "II")}, {2: 1}),
        ({1: under("a", "I")}, {2: under("a", "II")}, {1: 2}),
        ({1: [("a", "I"), ("a", "II")]}, {1: [("a", "I")], 2: [("a", "II")]}, {}),
    ],
)
def test_only_sure_pairs_are_given(old, new, pairs):
    assert cr.pair_by_title(old, new) == pairs
    assert cr.pair_by_title(new, old) == {partner: key for key, partner in pairs.items()}


def covenant(*titles):
    rows = [f"{n};{title};10;Mỗi trường hợp trừ 1 điểm" for n, title in enumerate(titles, 1)]
    table = "\n".join(["TT;Nội dung;Điểm;Cách chấm", *rows])
    return cr.load(cr.import_table(table.encode()).definition()).covenant


def test_measures_of_one_title_follow_their_criteria():
    old = covenant("Báo cáo", "Dự họp")
    new = covenant("Dự họp", "Bảo mật")
    assert pair_measures(old, new) == {list(old.measures)[1]: next(iter(new.measures))}
