rule: oversight.common_theme
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "chưa tổ chức được"
    says: "chưa tổ chức được chuyên đề thi đua chung của Khối"
    evidence: {organised: không}
    points: 5
    gives: "0"
  - name: "đã tổ chức"
    evidence: {organised: có}
    points: 5
    gives: "5"
