rule: oversight.recovered
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "đã nộp đủ 4.036 triệu đồng"
    says: "thu nộp ngân sách 4 tỷ 036 triệu đồng, đạt 100%, vượt 20% so chỉ tiêu thi đua"
    evidence: {paid_in: 4036, due: 4036}
    with: {target: 80}
    points: 110
    gives: "110"
  - name: "đúng 80% là đạt"
    evidence: {paid_in: 80, due: 100}
    with: {target: 80}
    points: 110
    gives: "110"
  - name: "79,99% là chưa đạt"
    evidence: {paid_in: 7999, due: 10000}
    with: {target: 80}
    points: 110
    gives: "0"
  - name: "không có gì phải nộp thì coi như đạt"
    evidence: {paid_in: 0, due: 0}
    with: {target: 80}
    points: 110
    gives: "110"
