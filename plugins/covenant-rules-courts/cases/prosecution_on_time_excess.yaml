rule: courts.prosecution_on_time_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: truy tố đúng hạn 100 % vượt 95 là 5 điểm %
    says: các quyết định truy tố đúng hạn 100%, vượt 5% về số vụ
    evidence: {in_time: 100}
    with: {target: 95, per: 1, each: 1}
    gives: "5"
    printed: {value: 5, decimals: 0, mode: half_up}
  - name: đúng chỉ tiêu thì chưa vượt
    evidence: {in_time: 95}
    with: {target: 95, per: 1, each: 1}
    gives: "0"
