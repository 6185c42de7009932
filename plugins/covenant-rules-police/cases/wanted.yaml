rule: police.wanted
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 125 trong 289 đối tượng (289 suy ra từ 43,25 %), tỷ lệ tính trên 100
    says: bắt, vận động đối tượng … trong tổng số đối tượng truy nã là 125 đối tượng đạt 43,25%
    evidence: {caught: 125, listed: 289}
    with: {target: 100, below: proportion}
    points: 100
    gives: 12500/289
    printed: {value: 43.25, decimals: 2, mode: half_up}
  - name: nếu tổng số là 288 thì không phải 43,25 %
    says: 125 đối tượng đạt 43,25%
    evidence: {caught: 125, listed: 288}
    with: {target: 100, below: proportion}
    points: 100
    gives: 12500/288
    printed: {value: 43.25, decimals: 2, mode: half_up, agrees: false}
  - name: nếu tổng số là 290 thì không phải 43,25 %
    says: 125 đối tượng đạt 43,25%
    evidence: {caught: 125, listed: 290}
    with: {target: 100, below: proportion}
    points: 100
    gives: 12500/290
    printed: {value: 43.25, decimals: 2, mode: half_up, agrees: false}
  - name: đạt chỉ tiêu 30
    says: đạt 43,25%, vượt 13,25% so chỉ tiêu kế hoạch
    evidence: {caught: 125, listed: 289}
    with: {target: 30, below: nothing}
    points: 110
    gives: "110"
  - name: 29 trong 100 là chưa đạt 30
    evidence: {caught: 29, listed: 100}
    with: {target: 30, below: nothing}
    points: 110
    gives: "0"
