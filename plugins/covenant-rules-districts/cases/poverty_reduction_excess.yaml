rule: districts.poverty_reduction_excess
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "giảm 2 trên chỉ tiêu 1,6 điểm % là vượt 25%"
    says: "giảm tỷ lệ hộ nghèo, có 4/5 huyện vượt chỉ tiêu trên giao"
    evidence: {now: 6, before: 8}
    with: {target: 1.6, per: 10, each: 1}
    gives: "2.5"
  - name: "đúng chỉ tiêu thì không vượt"
    evidence: {now: 6, before: 8}
    with: {target: 2, per: 10, each: 1}
    gives: "0"
