rule: oversight.complaints
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "70/70 đơn"
    says: "giải quyết 70/70 đơn khiếu nại, tố cáo thuộc thẩm quyền …, đạt 100%, vượt 5% so chỉ tiêu kế hoạch"
    evidence: {resolved: 70, received: 70}
    with: {target: 95}
    points: 110
    gives: "110"
  - name: "đúng 95% là đạt"
    evidence: {resolved: 19, received: 20}
    with: {target: 95}
    points: 110
    gives: "110"
  - name: "66/70 đơn là 94,29%, chưa đạt"
    evidence: {resolved: 66, received: 70}
    with: {target: 95}
    points: 110
    gives: "0"
  - name: "không nhận đơn nào thì coi như đạt"
    evidence: {resolved: 0, received: 0}
    with: {target: 95}
    points: 110
    gives: "110"
