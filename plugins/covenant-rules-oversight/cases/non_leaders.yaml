rule: oversight.non_leaders
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "55,31% chưa đến 60%"
    says: "Khen cấp tỉnh, tổng số 3.304 tập thể, cá nhân, trong đó cá nhân không là lãnh đạo, quản lý chiếm 55,31%"
    evidence: {not_leading: 5531, individuals: 10000}
    with: {target: 60}
    points: 15
    gives: "0"
  - name: "đúng 60% là đạt"
    says: "nâng cao tỷ lệ khen thưởng cá nhân trực tiếp lao động, …, phấn đấu đạt từ 60% so với tổng số cá nhân được khen thưởng"
    evidence: {not_leading: 3, individuals: 5}
    with: {target: 60}
    points: 15
    gives: "15"
  - name: "59,99% là chưa đạt"
    says: "nâng cao tỷ lệ khen thưởng cá nhân trực tiếp lao động, …, phấn đấu đạt từ 60% so với tổng số cá nhân được khen thưởng"
    evidence: {not_leading: 5999, individuals: 10000}
    with: {target: 60}
    points: 15
    gives: "0"
