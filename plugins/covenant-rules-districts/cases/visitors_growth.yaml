rule: districts.visitors_growth
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "tổng lượt khách; cùng kỳ 3,16 triệu lượt"
    says: "Tổng lượt khách đến tham quan, du lịch 3,83 triệu lượt, đạt 54,1% kế hoạch, tăng 21,2% so cùng kỳ"
    evidence: {received: 3830000, before: 3160000}
    with: {per: 1, each: 1}
    gives: "1675/79"
    printed: {value: 21.2, decimals: 1, mode: half_up}
  - name: "khách quốc tế; cùng kỳ 192,7 ngàn lượt"
    says: "khách quốc tế 308 ngàn lượt, đạt 71,8% kế hoạch, tăng 59,8% so với cùng kỳ"
    evidence: {received: 308000, before: 192700}
    with: {per: 1, each: 1}
    gives: "115300/1927"
    printed: {value: 59.8, decimals: 1, mode: half_up}
