rule: military.volunteers_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 75,10 % vượt 70 là 5,10 điểm %
    says: có 75,10% thanh niên viết đơn tình nguyện nhập ngũ, vượt 5,10% so chỉ tiêu thi đua
    evidence: {volunteered: 75.10}
    with: {target: 70, per: 1, each: 1}
    gives: "5.1"
    printed: {value: 5.10, decimals: 2, mode: half_up}
  - name: dưới chỉ tiêu thì không vượt
    evidence: {volunteered: 69}
    with: {target: 70, per: 1, each: 1}
    gives: "0"
