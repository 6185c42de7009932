rule: oversight.late_reports
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
cases:
  - name: "hai báo cáo trễ"
    says: "trên cơ sở báo cáo của các cơ quan, đơn vị thành viên trong Khối"
    evidence: {late: 2}
    with: {each: 0.5}
    gives: "1"
