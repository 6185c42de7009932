"""Comparing two editions does the work on a bloc once, not for each unit."""

import covenant_rules as cr
from covenant_rules.analysis.impact import award_changes


def test_classes_are_collected_once_for_each_edition(monkeypatch):
    bloc = cr.load("specs/kien-giang/cum-1/2017-illustration")
    impact = cr.compare_editions(bloc, bloc)
    collect = cr.Conclusions.classes.fget
    calls = []

    def counted(conclusions):
        calls.append(conclusions)
        return collect(conclusions)

    monkeypatch.setattr(cr.Conclusions, "classes", property(counted))

    assert {} == award_changes(impact)
    assert 2 == len(calls)
