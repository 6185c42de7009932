rule: oversight.complaints_bonus
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "100% trên chỉ tiêu 95% là vượt 5 điểm phần trăm"
    says: "giải quyết 70/70 đơn khiếu nại, tố cáo thuộc thẩm quyền …, đạt 100%, vượt 5% so chỉ tiêu kế hoạch"
    evidence: {resolved: 70, received: 70}
    with: {target: 95, per: 1, each: 1}
    gives: "5"
    printed: {value: 5, decimals: 0, mode: half_up}
  - name: "đúng chỉ tiêu thì không vượt"
    evidence: {resolved: 19, received: 20}
    with: {target: 95, per: 1, each: 1}
    gives: "0"
  - name: "không phát sinh thì không có điểm thưởng"
    evidence: {resolved: 0, received: 0}
    with: {target: 80, per: 1, each: 1}
    gives: "0"
