rule: communes.budget_revenue_growth
cases:
  - name: "năm trước 2 400 + 2 600 triệu đồng, năm nay 5 800: tăng 16%"
    evidence: {collected: 5800, before: 5000}
    with: {per: 10, each: 1}
    gives: "1.6"
  - name: "cách tính của cấp huyện: tăng 15,35%, lấy cùng kỳ bằng 10 000"
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: "Tổng thu ngân sách ước đạt 57,75% dự toán Hội đồng nhân dân tỉnh giao, tăng 15,35% so cùng kỳ"
    evidence: {collected: 11535, before: 10000}
    with: {per: 1, each: 1}
    gives: "15.35"
    printed: {value: 15.35, decimals: 2, mode: half_up}
