rule: districts.exports
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "51,71% kế hoạch, lấy kế hoạch bằng 10 000"
    says: "Tổng kim ngạch xuất khẩu ước đạt 51,71% kế hoạch và tăng 45,03% so cùng kỳ"
    evidence: {exported: 5171, plan: 10000}
    points: 100
    gives: "51.71"
    printed: {value: 51.71, decimals: 2, mode: half_up}
