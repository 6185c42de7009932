rule: districts.imports
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "74% kế hoạch, lấy kế hoạch bằng 10 000"
    says: "tổng kim ngạch nhập khẩu ước đạt đạt 74% kế hoạch và giảm 1,12% so cùng kỳ"
    evidence: {imported: 7400, plan: 10000}
    points: 100
    gives: "74"
    printed: {value: 74, decimals: 0, mode: half_up}
