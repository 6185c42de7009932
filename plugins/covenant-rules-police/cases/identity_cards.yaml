rule: police.identity_cards
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: cấp cho 100 % công dân đủ điều kiện
    says: đã hoàn thành cấp căn cước công dân gắn chíp cho 100% công dân đủ điều kiện trên địa bàn
    evidence: {issued: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: 99,99 % là chưa hoàn thành
    evidence: {issued: 99.99}
    with: {target: 100, below: nothing}
    points: 100
    gives: "0"
