rule: districts.disbursement
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "đúng 80% là đạt"
    says: "Tỷ lệ giải ngân vốn xây dựng cơ bản trên địa bàn có 4/5 đơn vị đạt từ 80% trở lên"
    evidence: {disbursed: 80, allocated: 100}
    with: {target: 80}
    points: 35
    gives: "35"
  - name: "79,99% là chưa đạt"
    says: "Tỷ lệ giải ngân vốn xây dựng cơ bản trên địa bàn có 4/5 đơn vị đạt từ 80% trở lên"
    evidence: {disbursed: 7999, allocated: 10000}
    with: {target: 80}
    points: 35
    gives: "0"
  - name: "không được giao vốn thì coi như đạt"
    evidence: {disbursed: 0, allocated: 0}
    with: {target: 80}
    points: 35
    gives: "35"
