rule: districts.visitors
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "tổng lượt khách; kế hoạch 7,079 triệu lượt"
    says: "Tổng lượt khách đến tham quan, du lịch 3,83 triệu lượt, đạt 54,1% kế hoạch, tăng 21,2% so cùng kỳ"
    evidence: {received: 3830000, plan: 7079000}
    points: 100
    gives: "383000/7079"
    printed: {value: 54.1, decimals: 1, mode: half_up}
  - name: "khách quốc tế; kế hoạch 429 ngàn lượt"
    says: "khách quốc tế 308 ngàn lượt, đạt 71,8% kế hoạch, tăng 59,8% so với cùng kỳ"
    evidence: {received: 308000, plan: 429000}
    points: 100
    gives: "2800/39"
    printed: {value: 71.8, decimals: 1, mode: half_up}
