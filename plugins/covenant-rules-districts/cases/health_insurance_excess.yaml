rule: districts.health_insurance_excess
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "An Minh đạt 121,39% tức vượt 21,39% tương đối"
    says: "3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên giao như huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%"
    evidence: {coverage: 84.9730}
    with: {target: 70, counted: relative, per: 1, each: 1}
    gives: "21.39"
  - name: "cùng tỷ lệ tính theo điểm phần trăm"
    says: "3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên giao như huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%"
    evidence: {coverage: 84.9730}
    with: {target: 70, counted: points, per: 1, each: 1}
    gives: "14.973"
  - name: "dưới chỉ tiêu thì không vượt"
    evidence: {coverage: 69}
    with: {target: 70, counted: relative, per: 1, each: 1}
    gives: "0"
