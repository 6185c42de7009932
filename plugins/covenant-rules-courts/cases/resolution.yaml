rule: courts.resolution
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: giải quyết 97,55 % số vụ, chỉ tiêu 95
    says: đã giải quyết đạt 97,55% vụ, vượt 2,55% so chỉ tiêu đăng ký thi đua
    evidence: {resolved: 97.55}
    with: {target: 95, below: nothing}
    points: 110
    gives: "110"
  - name: dưới 95 là không đạt
    evidence: {resolved: 94.99}
    with: {target: 95, below: nothing}
    points: 110
    gives: "0"
  - name: 57 % so với chỉ tiêu 95 được ba phần năm
    evidence: {resolved: 57}
    with: {target: 95, below: proportion}
    points: 110
    gives: "66"
