rule: districts.budget_revenue_excess
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "Gò Quao, lấy kế hoạch bằng 10 000"
    says: "một số đơn vị thu vượt cao như huyện Gò Quao vượt 50,8%, huyện Vĩnh Thuận vượt 44%, huyện U Minh Thượng vượt 39,74%"
    evidence: {collected: 15080, plan: 10000}
    with: {per: 1, each: 1}
    gives: "50.8"
    printed: {value: 50.8, decimals: 1, mode: half_up}
  - name: "Vĩnh Thuận, lấy kế hoạch bằng 10 000"
    says: "một số đơn vị thu vượt cao như huyện Gò Quao vượt 50,8%, huyện Vĩnh Thuận vượt 44%, huyện U Minh Thượng vượt 39,74%"
    evidence: {collected: 14400, plan: 10000}
    with: {per: 1, each: 1}
    gives: "44"
    printed: {value: 44, decimals: 0, mode: half_up}
  - name: "U Minh Thượng, lấy kế hoạch bằng 10 000"
    says: "một số đơn vị thu vượt cao như huyện Gò Quao vượt 50,8%, huyện Vĩnh Thuận vượt 44%, huyện U Minh Thượng vượt 39,74%"
    evidence: {collected: 13974, plan: 10000}
    with: {per: 1, each: 1}
    gives: "39.74"
    printed: {value: 39.74, decimals: 2, mode: half_up}
  - name: "mỗi 10% vượt được 1 điểm"
    says: "một số đơn vị thu vượt cao như huyện Gò Quao vượt 50,8%, huyện Vĩnh Thuận vượt 44%, huyện U Minh Thượng vượt 39,74%"
    evidence: {collected: 15080, plan: 10000}
    with: {per: 10, each: 1}
    gives: "5.08"
  - name: "đúng kế hoạch thì không vượt"
    evidence: {collected: 10000, plan: 10000}
    with: {per: 1, each: 1}
    gives: "0"
  - name: "không giao kế hoạch thì không tính vượt"
    evidence: {collected: 500, plan: 0}
    with: {per: 1, each: 1}
    gives: "0"
