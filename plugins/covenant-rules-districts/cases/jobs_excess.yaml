rule: districts.jobs_excess
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "Vĩnh Thuận, lấy kế hoạch bằng 1 000"
    says: "huyện Vĩnh Thuận vượt 107,4%, huyện U Minh Thượng vượt 98,9%, huyện An Minh vượt 88,2%"
    evidence: {found: 2074, plan: 1000}
    with: {per: 1, each: 1}
    gives: "107.4"
    printed: {value: 107.4, decimals: 1, mode: half_up}
  - name: "U Minh Thượng, lấy kế hoạch bằng 1 000"
    says: "huyện Vĩnh Thuận vượt 107,4%, huyện U Minh Thượng vượt 98,9%, huyện An Minh vượt 88,2%"
    evidence: {found: 1989, plan: 1000}
    with: {per: 1, each: 1}
    gives: "98.9"
    printed: {value: 98.9, decimals: 1, mode: half_up}
  - name: "An Minh, lấy kế hoạch bằng 1 000"
    says: "huyện Vĩnh Thuận vượt 107,4%, huyện U Minh Thượng vượt 98,9%, huyện An Minh vượt 88,2%"
    evidence: {found: 1882, plan: 1000}
    with: {per: 1, each: 1}
    gives: "88.2"
    printed: {value: 88.2, decimals: 1, mode: half_up}
  - name: "thiếu một lượt so với kế hoạch thì không vượt"
    evidence: {found: 999, plan: 1000}
    with: {per: 1, each: 1}
    gives: "0"
