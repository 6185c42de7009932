rule: police.wanted_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 125 trong 289 đối tượng vượt 30 là 13,25 điểm %
    says: đạt 43,25%, vượt 13,25% so chỉ tiêu kế hoạch
    evidence: {caught: 125, listed: 289}
    with: {target: 30, per: 1, each: 1}
    gives: 3830/289
    printed: {value: 13.25, decimals: 2, mode: half_up}
  - name: dưới chỉ tiêu thì không vượt
    evidence: {caught: 29, listed: 100}
    with: {target: 30, per: 1, each: 1}
    gives: "0"
