rule: oversight.reports
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
cases:
  - name: "3 trên 4 báo cáo đúng hạn"
    says: "trên cơ sở báo cáo của các cơ quan, đơn vị thành viên trong Khối"
    evidence: {in_time: 3, due: 4}
    points: 10
    gives: "7.5"
