rule: districts.exports_growth
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "tăng 45,03%, lấy cùng kỳ bằng 10 000"
    says: "Tổng kim ngạch xuất khẩu ước đạt 51,71% kế hoạch và tăng 45,03% so cùng kỳ"
    evidence: {exported: 14503, before: 10000}
    with: {per: 1, each: 1}
    gives: "45.03"
    printed: {value: 45.03, decimals: 2, mode: half_up}
