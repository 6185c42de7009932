rule: districts.retail
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "50,16% kế hoạch, lấy kế hoạch bằng 10 000"
    says: "tổng mức bán lẻ hàng hóa và doanh thu dịch vụ ước đạt 50,16% kế hoạch và tăng 14,65% so cùng kỳ"
    evidence: {sold: 5016, plan: 10000}
    points: 100
    gives: "50.16"
    printed: {value: 50.16, decimals: 2, mode: half_up}
