rule: districts.gross_product_growth
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "tăng 8,52%, lấy cùng kỳ bằng 10 000"
    says: "Tổng sản phẩm trên địa bàn (GRDP) 6 tháng đầu năm 2018 tăng 8,52% so cùng kỳ"
    evidence: {product: 10852, before: 10000}
    with: {target: 100}
    points: 100
    gives: "8.52"
    printed: {value: 8.52, decimals: 2, mode: half_up}
  - name: "nửa mức tăng chỉ tiêu được nửa điểm"
    evidence: {product: 104, before: 100}
    with: {target: 8}
    points: 10
    gives: "5"
  - name: "giảm thì không có điểm"
    evidence: {product: 99, before: 100}
    with: {target: 8}
    points: 10
    gives: "0"
