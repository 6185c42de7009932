"""Decree 335/2025 by article: what the sheets give is counted here again from the same files, with the words of the decree."""

import csv
import re
from fractions import Fraction as F
from pathlib import Path
from shutil import copytree

import pytest
from docx import Document

import covenant_rules as cr
from covenant_rules._office.cli import run

YEAR = Path(__file__).parents[2] / "specs" / "nghi-dinh-335" / "2026"
MONTHS = range(1, 13)
HEAD = "ba-mai"


def rows(name: str) -> list[dict[str, str]]:
    with (YEAR / "cong-chuc" / "reports" / name).open(encoding="utf-8") as file:
        return [*csv.DictReader(file)]


def shares(who: str, month: int) -> list[F]:
    """Return quantity, quality and progress of a month as Article 14.2 counts them, each at most all that was assigned."""
    assigned = done = good = timely = F(0)
    for one in rows("nhiem-vu.csv"):
        if (one["unit"], one["period"]) == (who, f"t{month}"):
            weight, count = F(one["coefficient"]), F(one["done"])
            assigned += weight * F(one["assigned"])
            done += weight * count
            good += weight * max(F(0), count - F(one["defects"]) / 4)
            timely += weight * max(F(0), count - F(one["late"]) / 4)
    return [min(F(1), part / assigned) for part in (done, good, timely)]


def month_of(who: str, month: int) -> F:
    """Return the points of a month: Article 12.2 and 3, 15.3, 16.1 and 2, and 17.1."""
    said = {one["measure"]: one["value"] for one in rows("tieu-chi-chung.csv") if one["unit"] == who}
    common = sum(F(said[f"1.{item}@t{month}"]) for item in range(1, 11))
    parts = shares(who, month)
    if who == HEAD or (who == "l1" and month >= 7):
        parts.append(F(1))  # nobody of the example has a month under 50 points
        parts += [F(1) if said[f"{name}@t{month}"] == "yes" else F(1, 2) for name in ("organised", "united")]
    return common + 70 * sum(parts) / len(parts)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("who", "months"),
    [
        (HEAD, [*MONTHS]),
        ("ong-hung", [month for month in MONTHS if month != 5]),  # ill in May: Article 11.2
        ("co-thu", [*range(7, 13)]),  # began in July: Article 17.3
        ("l1", [*MONTHS]),  # a leading post since July: Article 16.2
        ("b6", [1, 2, 3, 4]),
    ],
)
def test_a_year_is_the_mean_of_the_months_worked(who: str, months: list[int]) -> None:
    """Common criteria, tasks with their coefficients, what heads are asked beside them, and the mean."""
    card = cr.score(cr.load(YEAR / "cong-chuc"))[who].card
    assert card.unrounded.exact == sum(month_of(who, month) for month in months) / len(months)


@pytest.mark.slow
def test_a_head_is_rated_no_better_than_the_body() -> None:
    """Over 90 points, but the commune is rated good beside it: Article 20.6."""
    bodies = cr.conclude(cr.score(cr.load(YEAR / "to-chuc"))).classes
    people = cr.conclude(cr.score(cr.load(YEAR / "cong-chuc")))
    assert people.standings[HEAD].total >= 90
    assert people.classes[HEAD] == bodies["xa-an-binh"] == "hoan-thanh-tot"
    assert people.classes["ong-hung"] == "hoan-thanh-tot"


@pytest.mark.bulk
def test_each_group_has_its_place_and_six_months_are_needed() -> None:
    """20.5 a: five good ones in each of two groups. 11.1: two months are too few. 11.2: four will do before maternity."""
    people = cr.conclude(cr.score(cr.load(YEAR / "cong-chuc")))
    assert {who for who, name in people.classes.items() if name == "hoan-thanh-xuat-sac"} == {"a1", "b1"}
    assert people.standings["ong-hung"].total > people.standings["b1"].total
    assert people.classes["a5"] is None
    assert "(11.1)" in people.verdict("hoan-thanh-xuat-sac", "a5").blockers[0].says.en
    assert people.classes["b6"] == people.classes["co-thu"] == "hoan-thanh-tot"


def test_quality_force_majeure_and_the_raised_share_of_bodies() -> None:
    """8.2 asks for due quality, 8.4 b leaves force majeure to the authority, and by 8.5 b four good ones give a place."""
    folder = YEAR / "to-chuc"
    with (folder / "reports.csv").open(encoding="utf-8") as file:
        reports = [row | {"faulty": int(row["unit"] == "so-e")} for row in csv.DictReader(file)]
    policy = (folder / "awards.yaml").read_text(encoding="utf-8").replace("khang: []", "khang: [phong-l]")
    policy = policy.replace(
        "decided: []", "decided: [{unit: phong-l, class: hoan-thanh, authority: UBND, because: bão}]"
    )
    classes = cr.conclude(cr.score(cr.load(folder, reports=reports, awards=policy.encode()))).classes
    assert (classes["so-e"], classes["phong-l"], classes["so-a"]) == ("hoan-thanh", "hoan-thanh", "hoan-thanh-tot")

    policy += "  exceptions: [{quota: hoan-thanh-xuat-sac, percent: 25, authority: UBND, because: nổi trội}]\n"
    classes = cr.conclude(cr.score(cr.load(folder, reports=reports, awards=policy.encode()))).classes
    assert classes["so-a"] == "hoan-thanh-xuat-sac"


@pytest.mark.slow
def test_a_leader_s_month_follows_those_of_the_staff(tmp_path: Path) -> None:
    """15.3 a: A2 does no task in August, so both leaders lose half of one share of six in that month alone."""
    folder = copytree(YEAR, tmp_path / "2026") / "cong-chuc"
    tasks = folder / "reports/nhiem-vu.csv"
    others = re.sub("a2,t8,.*\n", "", tasks.read_text(encoding="utf-8"))
    for august, least_loss in (("a2,t8,Hồ sơ,1,10,0,0,0,\n", F(35, 6)), ("", 0)):
        tasks.write_text(others + august, encoding="utf-8")
        standings = cr.score(cr.load(folder))
        for who in (HEAD, "l1"):
            points = sum(month_of(who, month) for month in MONTHS)
            assert standings[who].card.unrounded == cr.Interval((points - F(35, 6)) / 12, (points - least_loss) / 12)


def test_the_authority_s_class_counts_for_the_body_above() -> None:
    """8.4 b, then 8.1 b: So A is excellent unless the authority fails its unit."""
    parts = cr.definition(cr.load(YEAR / "to-chuc"))
    parts["links"]["sources"]["cap-duoi"]["match"]["so-a"] = "phong-l"
    facts = parts["awards"]["facts"]
    facts["groups"]["bat-kha-khang"] = ["phong-l"]
    decision = {"unit": "phong-l", "authority": "UBND tỉnh", "because": "bão lụt"}
    for given, above in (("hoan-thanh", "hoan-thanh-xuat-sac"), ("khong-hoan-thanh", "hoan-thanh-tot"), (None, None)):
        facts["decided"] = [decision | {"class": given}] if given else []
        classes = cr.conclude(cr.score(cr.load(YEAR / "to-chuc", awards=parts["awards"], links=parts["links"]))).classes
        assert (classes["phong-l"], classes["so-a"]) == (given, above)


BODIES = [
    ("so-a", "hoan-thanh-xuat-sac", "8.1: 96 points, all done in time, 40 % beyond, nothing left to mend"),
    ("xa-an-binh", "hoan-thanh-tot", "8.1 a: 50 of 200 tasks beyond what was asked are 25 %, not 30"),
    ("so-c", "hoan-thanh-tot", "8.1 b: a subordinate unit is rated as not completed"),
    ("so-d", "hoan-thanh-tot", "8.1 c: shortcomings were not mended"),
    ("so-b", "hoan-thanh-tot", "8.5: 20 % of five rated good are one place, and So A has more points"),
    ("so-e", "hoan-thanh-tot", "8.2: 85 points, all done in time"),
    ("phong-g", "hoan-thanh", "8.2 and 8.3: 88 points, but 10 % were late"),
    ("phong-h", "hoan-thanh", "8.3: 60 points, 20 % late"),
    ("phong-i", None, "21 % late: the decree names no class"),
    ("phong-k", None, "80 % of the tasks done: the decree names no class"),
    ("phong-l", "khong-hoan-thanh", "8.4 b: 69 % of the tasks done"),
    ("phong-m", "khong-hoan-thanh", "8.4: 49.5 points"),
    ("chi-cuc-n", "khong-hoan-thanh", "8.4 a: misconduct was concluded"),
]


def test_classes_of_bodies_by_article() -> None:
    """Each body is a case of Article 8, and none is left out."""
    found = cr.conclude(cr.score(cr.load(YEAR / "to-chuc"))).classes
    assert found == {body: class_ for body, class_, _ in BODIES}


def test_the_gap_of_article_8_is_named() -> None:
    """`check` tells the unit that no class takes: 50 points, and 70 % of its tasks done."""
    (found,) = [one for one in cr.load(YEAR / "to-chuc").warnings if one.code == "W874"]
    assert "50" in found.message("en")
    assert "70" in found.message("en")


@pytest.mark.slow
def test_the_slip_of_the_year_is_ready_to_sign(tmp_path: Path) -> None:
    """Form 02 of Appendix II: twelve months, the mean, and the class ticked; a month of illness says why it is left out."""
    out = tmp_path / "phieu.docx"
    assert run(["explain", str(YEAR / "cong-chuc"), "ong-hung", "--out", str(out)]) == 0
    document = Document(str(out))
    months = {row.cells[0].text: [cell.text for cell in row.cells[1:]] for row in document.tables[1].rows[1:]}
    assert len(months) == 13
    assert months["Tháng 5"] == ["—", "nghỉ ốm cả tháng 5 (Điều 11.2)"]
    assert months["Tháng 1"][0] == f"{float(round(month_of('ong-hung', 1), 2)):.2f}".replace(".", ",")
    ticked = [one.text for one in document.paragraphs if one.text.startswith("☒")]
    assert ticked == ["☒ Hoàn thành tốt nhiệm vụ"]
    assert run(["explain", str(YEAR / "cong-chuc"), "ong-hung", "--out", str(tmp_path / "phieu.pdf")]) == 1


def test_check_names_the_gap_of_article_8(capsys: pytest.CaptureFixture[str]) -> None:
    """A body with 50 points that did 70 % of its tasks belongs to no class."""
    assert run(["check", str(YEAR / "to-chuc"), "--lang", "en"]) == 0
    printed = capsys.readouterr()
    assert (
        "warning[W874]: a unit like this gets no class: total 50 points and Share of tasks done: 70 %"
        in printed.out + printed.err
    )


# Hướng dẫn 05-HD/TU of 16 June 2026 (Tỉnh ủy Đắk Lắk), Phụ lục 2: six tasks of a deputy head, as it prints them.
PRINTED = """unit,task,coefficient,assigned,done,defects,late
nine-tasks,1,1,3,3,1,4
nine-tasks,2,1,1,0,0,0
nine-tasks,3,1.5,1,1,0,0
nine-tasks,4,2.5,1,1,0,2
nine-tasks,5,1.8,1,1,2,1
nine-tasks,6,1,3,2,0,0
"""


def test_the_examples_that_a_province_prints() -> None:
    """Tables 2.1 and 2.3 print 84.4 % for quantity and 63.3 % for progress, as we find: 10.8 and 8.1 of 12.8.

    Table 2.2 prints 90.3 % for quality. It divides by what was done, where Article 14.2 b and its own formula say assigned, and
    its sums are one too high: the rows, which are ours too, come to 9.65, and 9.65 of 12.8 are 75.4 %.
    """
    bloc = cr.load(YEAR.parents[1] / "rule-forms" / "R36", reports=PRINTED.encode())
    quantity, quality, progress = cr.score(bloc)["nine-tasks"].card.lines.values()
    assert [round(float(points.exact) / 0.7, 1) for points in (quantity, progress)] == [84.4, 63.3]
    assert quality.exact == 70 * F("9.65") / F("12.8")


@pytest.mark.slow
def test_the_account_cites_article_document_and_edition() -> None:
    """Who asks for a review sees what each part rests on (Article 22), month by month of those worked."""
    account = cr.score(cr.load(YEAR / "cong-chuc"))["co-thu"].ledger.text("vi", "2.1")
    assert "căn cứ: Điều 14; Điều 16.1, Nghị định 335/2025/NĐ-CP, 2026" in account
    assert "Tháng 7" in account
    assert "Tháng 6" not in account


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("total", "class_"),
    [("90", "hoan-thanh-xuat-sac"), ("89.99", "hoan-thanh-tot"), ("70", "hoan-thanh-tot"), ("69.99", "hoan-thanh"), ("50", "hoan-thanh"), ("49.99", "khong-hoan-thanh")],
)  # fmt: skip
def test_classes_of_people_at_their_limits(total: str, class_: str) -> None:
    """Article 20.1 to 4 a: 90, 70 and 50 belong to the class above. Five good ones beside leave one place for the best (20.5)."""
    assert rated({"x": total, **dict.fromkeys("abcde", "80")})["x"] == class_


@pytest.mark.slow
@pytest.mark.parametrize(("good", "best"), [(4, 0), (5, 1), (9, 1), (10, 2)])
def test_the_share_of_the_best(good: int, best: int) -> None:
    """Article 20.5 a: of so many rated good at most 20 % are excellent; who is cut is good as well, and counted."""
    found = rated({**{f"a{n}": "80" for n in range(good)}, **{f"b{n}": f"9{n}" for n in range(best)}})
    assert [*found.values()].count("hoan-thanh-xuat-sac") == best


@pytest.mark.bulk
@pytest.mark.parametrize("kind", ["suy-thoai", "ky-luat", "tham-nhung"])
def test_what_bars_from_every_class_above_the_last(kind: str) -> None:
    """Article 20.4 b to d, whatever the points."""
    found = rated({"x": "95", **dict.fromkeys("abcde", "80")}, f"violations: [{{unit: x, kind: {kind}}}]")
    assert found["x"] == "khong-hoan-thanh"


@pytest.mark.bulk
@pytest.mark.parametrize(
    ("body", "class_"),
    [("to-chuc-xuat-sac", "hoan-thanh-xuat-sac"), ("to-chuc-tot", "hoan-thanh-tot"), ("to-chuc-hoan-thanh", "hoan-thanh"), ("not-listed", None), ("to-chuc-khong-hoan-thanh", "khong-hoan-thanh")],
)  # fmt: skip
def test_a_head_with_95_points_is_rated_as_the_body(body: str, class_: str) -> None:
    """Article 20.6, for each class of the body."""
    assert (
        rated({"x": "95", **dict.fromkeys("abcde", "80")}, "violations: []", {"dung-dau": "x", body: "x"})["x"]
        == class_
    )


def rated(
    totals: dict[str, str], violations: str = "violations: []", groups: dict[str, str] | None = None
) -> dict[str, str | None]:
    """Return the classes of people with these totals, under the policy of the folder."""
    policy = (YEAR / "cong-chuc" / "awards.yaml").read_text(encoding="utf-8")
    named = (
        "om-dau-thai-san",
        "to-chuc-hoan-thanh",
        "dung-dau",
        "to-chuc-xuat-sac",
        "to-chuc-tot",
        "to-chuc-khong-hoan-thanh",
    )
    held = ", ".join(f"{name}: [{(groups or {}).get(name, '')}]" for name in named)
    policy = policy[: policy.index("facts:")] + f"facts:\n  {violations}\n  groups: {{{held}}}\n"
    units = "".join(f"  - {{unit: {who}, title: {who}, post: chuyen-mon}}\n" for who in totals)
    reports = [{"unit": who, "agreed:2": total, "points:1": 0, "note": "thử"} for who, total in totals.items()]
    bloc = cr.load(
        (YEAR / "cong-chuc" / "covenant.yaml").read_bytes(),
        registrations=f"covenant: nghi-dinh-335\nunits:\n{units}".encode(),
        reports=reports,
        awards=policy.encode(),
    )
    return dict(cr.conclude(cr.score(bloc)).classes)
