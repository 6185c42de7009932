rule: districts.health_insurance_coverage
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "trên 70% là đạt"
    says: "tỷ lệ tham gia bảo hiểm y tế toàn dân trong toàn Cụm đạt trên 70%"
    evidence: {insured: 7001, population: 10000}
    with: {above: 70}
    points: 35
    gives: "35"
  - name: "đúng 70% là chưa trên 70%"
    says: "tỷ lệ tham gia bảo hiểm y tế toàn dân trong toàn Cụm đạt trên 70%"
    evidence: {insured: 7000, population: 10000}
    with: {above: 70}
    points: 35
    gives: "0"
