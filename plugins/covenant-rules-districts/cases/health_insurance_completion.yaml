rule: districts.health_insurance_completion
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "An Minh: 84,973% khi lấy chỉ tiêu 70%"
    says: "3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên giao như huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%"
    evidence: {coverage: 84.9730}
    with: {target: 70}
    points: 100
    gives: "121.39"
    printed: {value: 121.39, decimals: 2, mode: half_up}
  - name: "An Biên: 77,315% khi lấy chỉ tiêu 70%"
    says: "3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên giao như huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%"
    evidence: {coverage: 77.3150}
    with: {target: 70}
    points: 100
    gives: "110.45"
    printed: {value: 110.45, decimals: 2, mode: half_up}
  - name: "U Minh Thượng: 70,49% khi lấy chỉ tiêu 70%"
    says: "3/5 đơn vị trong Cụm đạt và vượt chỉ tiêu trên giao như huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%"
    evidence: {coverage: 70.49}
    with: {target: 70}
    points: 100
    gives: "100.7"
    printed: {value: 100.7, decimals: 1, mode: half_up}
  - name: "bao phủ toàn dân trên chỉ tiêu 70%"
    evidence: {coverage: 100}
    with: {target: 70}
    points: 100
    gives: "1000/7"
