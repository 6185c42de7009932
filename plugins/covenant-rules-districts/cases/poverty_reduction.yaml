rule: districts.poverty_reduction
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "giảm đúng chỉ tiêu 1,5 điểm %"
    says: "giảm tỷ lệ hộ nghèo, có 4/5 huyện vượt chỉ tiêu trên giao"
    evidence: {now: 6.5, before: 8}
    with: {target: 1.5}
    points: 35
    gives: "35"
  - name: "giảm 1 trên chỉ tiêu 2 điểm % được nửa điểm"
    evidence: {now: 7, before: 8}
    with: {target: 2}
    points: 35
    gives: "17.5"
  - name: "tỷ lệ tăng thì không có điểm"
    evidence: {now: 9, before: 8}
    with: {target: 2}
    points: 35
    gives: "0"
