rule: oversight.state_awards
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "74 danh hiệu và 08 cờ"
    says: "Khen cấp nhà nước, tổng số 82 tập thể, cá nhân, trong đó 74 Danh hiệu vinh dự Nhà nước Bà mẹ Việt Nam anh hùng và 08 Cờ thi đua của Chính phủ"
    evidence: {titles: 74, flags: 8}
    with: {each: 1}
    gives: "82"
    printed: {value: 82, decimals: 0, mode: half_up}
