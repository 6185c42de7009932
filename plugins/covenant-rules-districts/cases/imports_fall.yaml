rule: districts.imports_fall
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "giảm 1,12%, lấy cùng kỳ bằng 10 000"
    says: "tổng kim ngạch nhập khẩu ước đạt đạt 74% kế hoạch và giảm 1,12% so cùng kỳ"
    evidence: {imported: 9888, before: 10000}
    with: {per: 1, each: 1}
    gives: "1.12"
    printed: {value: 1.12, decimals: 2, mode: half_up}
  - name: "tăng thì không có điểm"
    evidence: {imported: 10001, before: 10000}
    with: {per: 1, each: 1}
    gives: "0"
