rule: districts.jobs
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "19.972 trên kế hoạch 35.000"
    says: "giải quyết việc làm cho 19.972 lượt người lao động đạt 57,06% kế hoạch"
    evidence: {found: 19972, plan: 35000}
    points: 100
    gives: "9986/175"
    printed: {value: 57.06, decimals: 2, mode: half_up}
  - name: "vượt kế hoạch vẫn chỉ đủ điểm chuẩn"
    source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
    says: "toàn Cụm giải quyết việc làm cho 20.802 lượt lao động đạt 161,27% kế hoạch"
    evidence: {found: 20802, plan: 12899}
    points: 35
    gives: "35"
