rule: courts.resolution_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 97,55 % vượt 95 là 2,55 điểm %
    says: đã giải quyết đạt 97,55% vụ, vượt 2,55% so chỉ tiêu đăng ký thi đua
    evidence: {resolved: 97.55}
    with: {target: 95, per: 1, each: 1}
    gives: "2.55"
    printed: {value: 2.55, decimals: 2, mode: half_up}
  - name: dưới chỉ tiêu thì không vượt
    evidence: {resolved: 94}
    with: {target: 95, per: 1, each: 1}
    gives: "0"
