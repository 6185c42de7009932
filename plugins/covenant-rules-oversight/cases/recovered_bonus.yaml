rule: oversight.recovered_bonus
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "100% trên chỉ tiêu 80% là vượt 20 điểm phần trăm"
    says: "thu nộp ngân sách 4 tỷ 036 triệu đồng, đạt 100%, vượt 20% so chỉ tiêu thi đua"
    evidence: {paid_in: 4036, due: 4036}
    with: {target: 80, per: 1, each: 1}
    gives: "20"
    printed: {value: 20, decimals: 0, mode: half_up}
  - name: "dưới chỉ tiêu thì không vượt"
    evidence: {paid_in: 79, due: 100}
    with: {target: 80, per: 1, each: 1}
    gives: "0"
  - name: "không phát sinh thì không có điểm thưởng"
    evidence: {paid_in: 0, due: 0}
    with: {target: 80, per: 1, each: 1}
    gives: "0"
