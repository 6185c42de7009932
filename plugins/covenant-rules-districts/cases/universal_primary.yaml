rule: districts.universal_primary
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "145/145 xã, phường, thị trấn"
    says: "có 145/145 xã, phường, thị trấn đạt chuẩn quốc gia về phổ cập giáo dục tiểu học đúng độ tuổi"
    evidence: {reached: 145, communes: 145}
    points: 100
    gives: "100"
  - name: "thiếu một xã thì không có điểm"
    evidence: {reached: 144, communes: 145}
    points: 100
    gives: "0"
