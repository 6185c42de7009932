rule: oversight.publicity
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "12 tin, bài"
    says: "Đẩy mạnh công tác tuyên truyền tư tưởng về thi đua yêu nước của Chủ tịch Hồ Chí Minh"
    evidence: {articles: 12}
    with: {each: 0.2}
    gives: "2.4"
