rule: oversight.administrative_reform
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "80 trên 100 điểm"
    says: "công tác cải cách hành chính... các đơn vị thành viên khối thi đua thực hiện đạt kết quả tốt"
    evidence: {reached: 80, possible: 100}
    points: 110
    gives: "88"
