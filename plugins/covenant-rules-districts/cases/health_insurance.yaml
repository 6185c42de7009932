rule: districts.health_insurance
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "U Minh Thượng đạt chỉ tiêu: 70,49% trên 70%"
    says: "3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên giao như huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%"
    evidence: {coverage: 70.49}
    with: {target: 70}
    points: 35
    gives: "35"
  - name: "63% trên chỉ tiêu 70% được 9/10"
    evidence: {coverage: 63}
    with: {target: 70}
    points: 35
    gives: "31.5"
