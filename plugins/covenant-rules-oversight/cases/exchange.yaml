rule: oversight.exchange
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "dự 3 trên 4 hoạt động"
    says: "Việc trao đổi thông tin, học tập kinh nghiệm giữa các đơn vị trong Khối thi đua chưa thực hiện tốt"
    evidence: {attended: 3, held: 4}
    points: 10
    gives: "7.5"
