"""The facts of `awards.yaml` may use the names that reports may use."""

import pytest
from tests.load.links.years import BALLOT, award, parts, titled

import covenant_rules as cr
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._office.cli import run

TITLES = {"a": "UBND xã An Bình", "b": "Xã Tân Hòa", "c": "Phường Tân Hòa"}


def with_votes(votes, **facts):
    facts["ballots"] = {"Biểu quyết": {"present": 7, "votes": votes}}
    values = titled(
        parts({"a": 90, "b": 80, "c": 70}, awards=[award("cup", {"passed": "vote"}, title="Cúp")], facts=facts),
        **TITLES,
    )
    values["awards"] |= {"ballots": [BALLOT], "withdrawal": "stay"}
    return values


def test_units_awards_and_ballots_are_called_by_name():
    withdrawn = [{"unit": "P. Tân Hoà", "from": "Cúp", "because": "xin rút"}]
    conclusions = cr.conclude(
        cr.score(cr.load(**with_votes({"An Bình": 3, "XÃ TÂN HÒA": 4, "c": 5}, withdrawn=withdrawn)))
    )
    assert [given.unit for given in conclusions.awards if given.name == "cup"] == ["b"]


def test_units_that_only_the_reports_name_are_voted_on():
    values = with_votes({"An Bình": 4}) | {"registrations": None, "reports": [{"unit": "Xã An Bình", "x": 1}]}
    assert cr.conclude(cr.score(cr.load(**values))).of("Xã An Bình") == ("flag", "cup")


@pytest.mark.parametrize(
    ("votes", "code", "name"),
    [
        ({"Tân Hòa": 4}, "E484", "Tân Hòa"),
        ({"a": 1, "An Bình": 4}, "E885", "An Bình"),
        ({"An Lạc": 4}, "E870", "An Lạc"),
        ({"An Bình": 9}, "E883", None),
    ],
)
def test_a_name_that_is_ambiguous_repeated_or_unknown(votes, code, name):
    (error,) = [problem for problem in cr.check(**with_votes(votes)) if problem.severity == "error"]
    assert error.code == code
    assert name is None or name in error.span.path


@pytest.mark.slow
def test_names_go_into_a_workbook(tmp_path):
    values = with_votes({"An Bình": 3, "Xã Tân Hòa": 4})
    for name, part in (("covenant", "path"), ("registrations", "registrations"), ("awards", "awards")):
        (tmp_path / f"{name}.yaml").write_text(to_yaml_text(values[part]), encoding="utf-8")
    assert run(["sheet", str(tmp_path), "--out", str(tmp_path / "book.xlsx")]) == 0
    assert cr.load((tmp_path / "book.xlsx").read_bytes()).awards.year.ballots["vote"].votes == {"a": 3, "b": 4}
