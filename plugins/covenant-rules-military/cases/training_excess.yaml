rule: military.training_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: bộ chỉ huy quân sự, 80 % vượt 75 là 5 điểm %
    says: tỷ lệ khá, giỏi đạt 80%, vượt 5% chỉ tiêu thi đua
    evidence: {good: 80}
    with: {target: 75, per: 1, each: 1}
    gives: "5"
    printed: {value: 5, decimals: 0, mode: half_up}
  - name: bộ đội biên phòng, 77,4 % vượt 75 là 2,4 điểm %
    says: khá, giỏi đạt 77,4% vượt 2,4% so chỉ tiêu đăng ký thi đua
    evidence: {good: 77.4}
    with: {target: 75, per: 1, each: 1}
    gives: "2.4"
    printed: {value: 2.4, decimals: 1, mode: half_up}
  - name: dưới chỉ tiêu thì không vượt
    evidence: {good: 74}
    with: {target: 75, per: 1, each: 1}
    gives: "0"
