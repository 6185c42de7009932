rule: districts.policies_in_time
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "mọi văn bản kịp thời"
    says: "tập trung chỉ đạo triển khai kịp thời các chủ trương, nghị quyết của Đảng, pháp luật của Nhà nước"
    evidence: {in_time: 12, received: 12}
    points: 50
    gives: "50"
  - name: "9 trên 12"
    evidence: {in_time: 9, received: 12}
    points: 50
    gives: "37.5"
