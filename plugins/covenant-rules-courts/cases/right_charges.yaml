rule: courts.right_charges
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: bị can đúng tội 100 %, chỉ tiêu 95
    says: 100% bị can đúng tội, vượt 5% so chỉ tiêu đăng ký
    evidence: {right: 100}
    with: {target: 95, below: nothing}
    points: 110
    gives: "110"
  - name: bị can đúng tội 100 %, tỷ lệ tính trên 100
    says: 100% bị can đúng tội, vượt 5% so chỉ tiêu đăng ký
    evidence: {right: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: 94,9 % là chưa đạt 95
    evidence: {right: 94.9}
    with: {target: 95, below: nothing}
    points: 110
    gives: "0"
