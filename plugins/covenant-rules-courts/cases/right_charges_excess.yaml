rule: courts.right_charges_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: bị can đúng tội 100 % vượt 95 là 5 điểm %
    says: 100% bị can đúng tội, vượt 5% so chỉ tiêu đăng ký
    evidence: {right: 100}
    with: {target: 95, per: 1, each: 1}
    gives: "5"
    printed: {value: 5, decimals: 0, mode: half_up}
  - name: đúng chỉ tiêu thì chưa vượt
    evidence: {right: 95}
    with: {target: 95, per: 1, each: 1}
    gives: "0"
