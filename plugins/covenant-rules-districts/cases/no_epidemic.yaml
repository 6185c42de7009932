rule: districts.no_epidemic
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "không xảy ra"
    says: "khống chế kịp thời không để dịch bệnh xảy ra trên diện rộng"
    evidence: {outbreaks: 0}
    points: 25
    gives: "25"
  - name: "một lần là mất hết"
    evidence: {outbreaks: 1}
    points: 25
    gives: "0"
