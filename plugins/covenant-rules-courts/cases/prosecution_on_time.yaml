rule: courts.prosecution_on_time
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: truy tố đúng hạn 100 %, chỉ tiêu 95
    says: các quyết định truy tố đúng hạn 100%, vượt 5% về số vụ
    evidence: {in_time: 100}
    with: {target: 95, below: nothing}
    points: 110
    gives: "110"
  - name: truy tố đúng hạn 100 %, tỷ lệ tính trên 100
    says: các quyết định truy tố đúng hạn 100%, vượt 5% về số vụ
    evidence: {in_time: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: 94,9 % là chưa đạt 95
    evidence: {in_time: 94.9}
    with: {target: 95, below: nothing}
    points: 110
    gives: "0"
