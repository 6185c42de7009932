rule: districts.budget_revenue
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "57,75% dự toán, lấy dự toán bằng 10 000"
    says: "Tổng thu ngân sách ước đạt 57,75% dự toán Hội đồng nhân dân tỉnh giao, tăng 15,35% so cùng kỳ"
    evidence: {collected: 5775, plan: 10000}
    points: 100
    gives: "57.75"
    printed: {value: 57.75, decimals: 2, mode: half_up}
  - name: "vượt kế hoạch vẫn chỉ đủ điểm chuẩn"
    source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192583, plan: 136303}
    points: 35
    gives: "35"
  - name: "không giao kế hoạch thì coi như đạt"
    evidence: {collected: 0, plan: 0}
    points: 35
    gives: "35"
