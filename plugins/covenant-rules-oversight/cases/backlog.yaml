rule: oversight.backlog
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "giải quyết dứt điểm"
    says: "Tập trung giải quyết dứt điểm hồ sơ thành tích kháng chiến còn tồn đọng"
    evidence: {settled: 12, outstanding: 12}
    points: 10
    gives: "10"
  - name: "còn lại một phần tư"
    evidence: {settled: 9, outstanding: 12}
    points: 10
    gives: "7.5"
