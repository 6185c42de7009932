rule: districts.retail_growth
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "tăng 14,65%, lấy cùng kỳ bằng 10 000"
    says: "tổng mức bán lẻ hàng hóa và doanh thu dịch vụ ước đạt 50,16% kế hoạch và tăng 14,65% so cùng kỳ"
    evidence: {sold: 11465, before: 10000}
    with: {per: 1, each: 1}
    gives: "14.65"
    printed: {value: 14.65, decimals: 2, mode: half_up}
