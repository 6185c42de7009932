rule: military.volunteers
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 75,10 % tình nguyện, chỉ tiêu 70
    says: trong đó có 75,10% thanh niên viết đơn tình nguyện nhập ngũ, vượt 5,10% so chỉ tiêu thi đua
    evidence: {volunteered: 75.10}
    with: {target: 70, below: nothing}
    points: 110
    gives: "110"
  - name: 35 % so với chỉ tiêu 70 được một nửa
    evidence: {volunteered: 35}
    with: {target: 70, below: proportion}
    points: 110
    gives: "55"
  - name: 69,99 % là chưa đạt
    evidence: {volunteered: 69.99}
    with: {target: 70, below: nothing}
    points: 110
    gives: "0"
