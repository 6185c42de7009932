rule: districts.standard_schools
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "232 trên 672 trường"
    says: "toàn tỉnh có 232 trường đạt chuẩn quốc gia, đạt 34,52%"
    evidence: {standard: 232, schools: 672}
    with: {target: 100}
    points: 100
    gives: "725/21"
    printed: {value: 34.52, decimals: 2, mode: half_up}
