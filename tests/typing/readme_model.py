"""The programmer's example of the README."""

import covenant_rules as cr
from covenant_rules import model as m

on_time = m.Criterion("1.1", "Hồ sơ đúng hạn", 60, rule="core.percentage", from_={"value": "rate"})
meetings = m.Criterion("1.2", "Dự họp", 40, graded=1)
covenant = m.Covenant(
    covenant="khoi-xa",
    edition="2026",
    title="Giao ước thi đua khối xã",
    rounding=m.Rounding(2, m.RoundingMode.HALF_UP, at=m.Stage.TOTAL),
    ranking=m.Ranking(m.Method.COMPETITION, precision="rounded", ties="shared"),
    when_missing=m.Unknown.PENDING,
    measures={"rate": m.Measure("Tỷ lệ đúng hạn", m.Unit.PERCENT, low=0, high=100)},
    contents=[m.Content("1", "Nhiệm vụ", 100, [on_time, meetings])],
)
rows = [{"unit": "An Bình", "rate": 96, "1.2": 35}, {"unit": "Hòa Lợi", "rate": 85, "1.2": 40}]
bloc = cr.load(covenant, reports=rows)
for result in cr.score(bloc):
    print(result.rank, result.unit, f"{result.total:.2f}")  # 1 An Bình 92.60, 2 Hòa Lợi 91.00
