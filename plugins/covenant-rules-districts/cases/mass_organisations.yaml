rule: districts.mass_organisations
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "An Minh và Vĩnh Thuận: cả 7"
    says: "có 2 đơn vị là huyện An Minh và Vĩnh Thuận cả 7 tổ chức chính trị- xã hội đạt từ loại tốt trở lên"
    evidence: {good: 7}
    with: {organisations: 7}
    points: 50
    gives: "50"
  - name: "6 trên 7 là chưa đạt"
    evidence: {good: 6}
    with: {organisations: 7}
    points: 50
    gives: "0"
