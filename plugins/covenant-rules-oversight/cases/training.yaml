rule: oversight.training
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "bồi dưỡng 4 trên 5 cán bộ"
    says: "tiếp tục tập huấn, bồi dưỡng nghiệp vụ, chuyên môn cho đội ngũ làm công tác TĐKT"
    evidence: {trained: 4, staff: 5}
    points: 10
    gives: "8"
