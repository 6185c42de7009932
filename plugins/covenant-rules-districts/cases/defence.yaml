rule: districts.defence
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "được bảo đảm"
    says: "công tác quốc phòng, an ninh trong Cụm được đảm bảo"
    evidence: {ensured: có}
    points: 35
    gives: "35"
  - name: "không được bảo đảm"
    evidence: {ensured: không}
    points: 35
    gives: "0"
