rule: oversight.participation
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
cases:
  - name: "7/7 đơn vị xây dựng kế hoạch"
    says: "7/7 đơn vị trong khối đã xây dựng kế hoạch thực hiện PTTĐ"
    evidence: {joined: 7, members: 7}
    points: 10
    gives: "10"
  - name: "7/7 đơn vị đăng ký Cờ thi đua"
    says: "có 7/7 đơn vị trong Khối đăng ký danh hiệu thi đua “Cờ thi đua của UBND tỉnh”"
    evidence: {joined: 7, members: 7}
    points: 10
    gives: "10"
  - name: "6/6 đơn vị đạt 6 tiêu chí"
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: "có 6/6 đơn vị đều đạt 6 tiêu chí trong nội dung này"
    evidence: {joined: 6, members: 6}
    points: 10
    gives: "10"
  - name: "5/6 đơn vị"
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: "kết quả có 5/6 đơn vị đạt điểm số từ 75/100 điểm chuẩn"
    evidence: {joined: 5, members: 6}
    points: 10
    gives: "25/3"
