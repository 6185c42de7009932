"""Mistakes that a type checker must find: an ignore that is not needed fails the check."""

import covenant_rules as cr
from covenant_rules import model as m

criterion = cr.Criterion("1.1", "Dự họp", 4, graded=1, limits=m.Limits(bonus=1))
m.AwardRule("co", "Cờ", [m.Measured("rank", 1), m.Not(m.Marked("violation", "any"))], None)
cr.Awards("khoi", m.Compare.ROUNDED, classes=[cr.ClassRule("tot", "Tốt", ">= 70")])
m.Ranking(m.Method.DENSE, precision=1, ties="shared")
m.Slot(m.Unknown.ZERO, floors={"target": 70})
m.Registration("x", "X", merged_from=["y"], shares={"y": 40}, former_names={"y": "Cũ"})
m.Facts(registered={"co": ["a"]}, groups={"bac": ["a"]}, staff={"a": 12})
m.Links(sources={"s": m.Source()}, figures={"x": m.Link(from_="s", take=m.Take.RANK)})
m.Rounding(2, "half_up", at="total").mode.value.upper()
m.Link(from_="s", take="rank", over="mean")
m.Ranking("dense", precision=1, ties="shared")
numbered = cr.covenant_of("2026", [cr.Content(1, "Nhiệm vụ", 4, [cr.Criterion(2, "Dự họp", 4)])])
cr.load(numbered, registrations=[m.Registration(7, "X", targets={2: {"target": None}})])
cr.Awards(compare="rounded", awards=[m.AwardRule("co", "Cờ", [], m.Quota(at_most=1, order="rank"))])
standings = cr.score(cr.load(numbered))
points = standings[:2][0].card.score(2).points
is_high: bool = (100 - points) / 2 >= 40

print(points >= "27.3")  # type: ignore[operator]
m.Quota(at_most=1)  # type: ignore[call-arg]
m.Quota(at_most=1, order="rnak")  # type: ignore[arg-type]
m.Criterion(1.1, "Dự họp", 4)  # type: ignore[arg-type]
m.Ranking("dence", precision=1, ties="shared")  # type: ignore[arg-type]
cr.Criterium("1.1", "Dự họp", 4)  # type: ignore[attr-defined]
m.Criterion("1.1", "Dự họp", 4, grade=1)  # type: ignore[call-arg]
m.Criterion("1.1", "Dự họp", "bốn")  # type: ignore[arg-type]
m.Criterion("1.1", 4, 4)  # type: ignore[arg-type]
m.Criterion("1.1", "Dự họp", 4, lines=[criterion])  # type: ignore[list-item]
m.Content("1", "Nhiệm vụ", 4, ["1.1"])  # type: ignore[list-item]
m.Limits(bonuses=1)  # type: ignore[call-arg]
m.Registration("a", "An Bình", signed="2026-01-05")  # type: ignore[arg-type]
cr.load(criterion)  # type: ignore[arg-type]
criterion.id = "1.2"  # type: ignore[misc]
cr.covenant_of("2026", [criterion], when_missing="zero", periods=m.periods_of(2026), **m.USUAL)
cr.covenant_of("2026", [criterion], editon="2017")  # type: ignore[call-arg]
cr.covenant_of("2026", [criterion], year=2017)  # type: ignore[arg-type]
cr.covenant_of("2026", [criterion], when_missing="zeros")  # type: ignore[arg-type]
cr.covenant_of("2026", [criterion], limits=5)  # type: ignore[arg-type]
