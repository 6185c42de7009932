rule: districts.weak_party_bases
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "hai cơ sở yếu kém"
    says: "thi đua xây dựng cơ sở đảng trong sạch, vững mạnh, hạn chế cơ sở yếu kém"
    evidence: {weak: 2}
    with: {each: 2.5}
    gives: "5"
