rule: oversight.procedures
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "19 trên 20 thủ tục"
    says: "Đẩy mạnh cải cách thủ tục hành chính trong công tác TĐKT"
    evidence: {in_time: 19, received: 20}
    points: 10
    gives: "9.5"
