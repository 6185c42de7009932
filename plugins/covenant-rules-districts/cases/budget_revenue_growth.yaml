rule: districts.budget_revenue_growth
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "tăng 15,35%, lấy cùng kỳ bằng 10 000"
    says: "Tổng thu ngân sách ước đạt 57,75% dự toán Hội đồng nhân dân tỉnh giao, tăng 15,35% so cùng kỳ"
    evidence: {collected: 11535, before: 10000}
    with: {per: 1, each: 1}
    gives: "15.35"
    printed: {value: 15.35, decimals: 2, mode: half_up}
  - name: "giảm thì không có điểm"
    evidence: {collected: 9000, before: 10000}
    with: {per: 1, each: 1}
    gives: "0"
