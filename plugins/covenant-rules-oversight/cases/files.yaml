rule: oversight.files
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "9 trên 10 hồ sơ"
    says: "đảm bảo chính xác, kịp thời, công khai, minh bạch"
    evidence: {correct: 9, submitted: 10}
    points: 15
    gives: "13.5"
