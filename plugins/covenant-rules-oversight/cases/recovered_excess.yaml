rule: oversight.recovered_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "đạt 100% khi chỉ tiêu bằng 0"
    says: "thu nộp ngân sách 4 tỷ 036 triệu đồng, đạt 100%, vượt 20% so chỉ tiêu thi đua"
    evidence: {paid_in: 4036, due: 4036}
    with: {target: 0, per: 1, each: 1}
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: "100% trên chỉ tiêu 80% là vượt 20 điểm phần trăm"
    says: "thu nộp ngân sách 4 tỷ 036 triệu đồng, đạt 100%, vượt 20% so chỉ tiêu thi đua"
    evidence: {paid_in: 4036, due: 4036}
    with: {target: 80, per: 1, each: 1}
    gives: "20"
    printed: {value: 20, decimals: 0, mode: half_up}
  - name: "chỉ tiêu 83,33% của cách đọc tương đối không ra 20"
    says: "thu nộp ngân sách 4 tỷ 036 triệu đồng, đạt 100%, vượt 20% so chỉ tiêu thi đua"
    evidence: {paid_in: 4036, due: 4036}
    with: {target: 83.33, per: 1, each: 1}
    gives: "16.67"
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: "dưới chỉ tiêu thì không vượt"
    evidence: {paid_in: 79, due: 100}
    with: {target: 80, per: 1, each: 1}
    gives: "0"
