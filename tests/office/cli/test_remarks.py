"""Commands print a remark as one line after the verdict, and do not count it."""

import json

import pytest

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._office.cli import run

REMARKS = ["W315"]
REPORTS = "unit,1.1,2.1,2.2\nan,100,30,90\nbinh,100,25,80\n"


@pytest.fixture
def year(tmp_path, monkeypatch):
    """Write a year that cites nothing."""
    rate = cr.Criterion("1.1", "Hồ sơ", 50, rule="core.percentage")
    judged = cr.Criterion("2.1", "Phong trào", 30, rule="core.graded", with_={"step": 1})
    other_rate = cr.Criterion("2.2", "Báo cáo", 20, rule="core.percentage")
    covenant = m.to_dict(cr.covenant_of("Giao ước", [rate, judged, other_rate]))
    criteria = covenant["contents"][0]["criteria"]
    covenant["contents"] = [
        {"id": "1", "title": "Nhiệm vụ", "points": 50, "criteria": criteria[:1]},
        {"id": "2", "title": "Thi đua", "points": 50, "criteria": criteria[1:]},
    ]
    units = [{"unit": name, "title": name.title()} for name in ("an", "binh")]
    files = {
        "covenant.yaml": json.dumps(covenant),
        "registrations.yaml": json.dumps({"covenant": "covenant", "units": units}),
        "reports.csv": REPORTS,
    }
    for name, text in files.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
    monkeypatch.chdir(tmp_path)
    return tmp_path


def remark_lines(language, lead):
    remarks = [problem for problem in cr.check("covenant.yaml") if problem.code in REMARKS]
    assert sorted(remark.code for remark in remarks) == REMARKS
    return [f"{lead} covenant.yaml: {remark.message(language)}." for remark in remarks]


@pytest.mark.usefixtures("year")
@pytest.mark.parametrize(
    ("language", "verdict", "lead"), [("en", "No errors.", "Remark on"), ("vi", "Không có lỗi.", "Nhận xét về")]
)
def test_remarks_follow_the_verdict(language, verdict, lead, capsys):
    assert run(["check", "covenant.yaml", "--lang", language]) == 0

    assert capsys.readouterr().err.splitlines()[:2] == [verdict, *remark_lines(language, lead)]


def test_a_warning_beside_them_is_counted_alone(year, capsys):
    covenant = json.loads((year / "covenant.yaml").read_text(encoding="utf-8"))
    (year / "covenant.yaml").write_text(json.dumps(covenant | {"scale": 25}), encoding="utf-8")

    assert run(["check", "covenant.yaml", "--lang", "en"]) == 0

    warning, _, rest = capsys.readouterr().err.partition("\n1 warning.\n")
    assert warning.startswith("warning[W303]")
    assert rest.splitlines()[:1] == remark_lines("en", "Remark on")


@pytest.mark.parametrize("command", ["check", "score"])
def test_an_error_beside_them_is_counted_alone(year, command, capsys):
    (year / "reports.csv").write_text(REPORTS.replace("90", "many"), encoding="utf-8")

    assert run([command, "covenant.yaml", "--lang", "en"]) == 1

    printed = capsys.readouterr().err
    assert "\n1 error; nothing was scored.\n" in printed
    assert "warning" not in printed


@pytest.mark.usefixtures("year")
def test_programs_still_get_them(capsys):
    assert run(["check", "--format", "json"]) == 0

    printed = capsys.readouterr().out
    assert all(f'"{code}"' in printed for code in REMARKS)
    assert [warning.code for warning in cr.load(".").warnings] == ["W315"]


@pytest.mark.usefixtures("year")
def test_a_proof_is_its_own_verdict(capsys):
    assert run(["check", "covenant.yaml", "--prove", "--lang", "en"]) == 0

    assert capsys.readouterr().err.splitlines() == remark_lines("en", "Remark on")
