rule: oversight.report_lateness
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
cases:
  - name: "đúng hạn"
    says: "trên cơ sở báo cáo của các cơ quan, đơn vị thành viên trong Khối"
    evidence: {days: 0}
    with: {each: 2}
    points: 10
    gives: "10"
  - name: "trễ 4 ngày"
    evidence: {days: 4}
    with: {each: 2}
    points: 10
    gives: "2"
  - name: "trễ 6 ngày thì hết điểm, không âm"
    evidence: {days: 6}
    with: {each: 2}
    points: 10
    gives: "0"
