rule: districts.cultural_hamlets_excess
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "An Minh, tính tương đối: 70% trên chỉ tiêu 65% là 1/13"
    says: "các đơn vị vượt cao như huyện U Minh Thượng vượt 23,4%, huyện An Minh vượt 7,69%"
    evidence: {achieved: 70}
    with: {target: 65, counted: relative, per: 1, each: 1}
    gives: "100/13"
    printed: {value: 7.69, decimals: 2, mode: half_up}
  - name: "An Minh, cùng tỷ lệ tính theo điểm phần trăm"
    says: "các đơn vị vượt cao như huyện U Minh Thượng vượt 23,4%, huyện An Minh vượt 7,69%"
    evidence: {achieved: 70}
    with: {target: 65, counted: points, per: 1, each: 1}
    gives: "5"
    printed: {value: 7.69, decimals: 2, mode: half_up, agrees: false}
  - name: "U Minh Thượng, tính tương đối: 80,21% trên chỉ tiêu 65%"
    says: "các đơn vị vượt cao như huyện U Minh Thượng vượt 23,4%, huyện An Minh vượt 7,69%"
    evidence: {achieved: 80.21}
    with: {target: 65, counted: relative, per: 1, each: 1}
    gives: "23.4"
    printed: {value: 23.4, decimals: 1, mode: half_up}
  - name: "U Minh Thượng, tính theo điểm phần trăm: 88,4% trên chỉ tiêu 65%"
    says: "các đơn vị vượt cao như huyện U Minh Thượng vượt 23,4%, huyện An Minh vượt 7,69%"
    evidence: {achieved: 88.4}
    with: {target: 65, counted: points, per: 1, each: 1}
    gives: "23.4"
    printed: {value: 23.4, decimals: 1, mode: half_up}
