rule: districts.party_bases
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "đúng chỉ tiêu 50%"
    says: "thi đua xây dựng cơ sở đảng trong sạch, vững mạnh, hạn chế cơ sở yếu kém"
    evidence: {strong: 20, bases: 40}
    with: {target: 50}
    points: 50
    gives: "50"
  - name: "nửa chỉ tiêu"
    evidence: {strong: 10, bases: 40}
    with: {target: 50}
    points: 50
    gives: "25"
