rule: districts.cultural_hamlets
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "70% trên chỉ tiêu 65% thì đủ điểm chuẩn"
    says: "tỷ lệ ấp đạt chuẩn văn hoá có 4/5 huyện đạt và vượt chỉ tiêu kế hoạch"
    evidence: {achieved: 70}
    with: {target: 65}
    points: 35
    gives: "35"
  - name: "52% trên chỉ tiêu 65% được 4/5"
    evidence: {achieved: 52}
    with: {target: 65}
    points: 35
    gives: "28"
