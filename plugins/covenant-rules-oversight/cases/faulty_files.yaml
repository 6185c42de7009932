rule: oversight.faulty_files
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "hai hồ sơ sai"
    says: "đảm bảo chính xác, kịp thời, công khai, minh bạch"
    evidence: {faulty: 2}
    with: {each: 1}
    gives: "2"
