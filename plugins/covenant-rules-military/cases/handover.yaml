rule: military.handover
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: lễ giao, nhận quân tổ chức tốt
    says: tổ chức tốt lễ giao, nhận quân
    evidence: {well_held: có}
    points: 10
    gives: "10"
  - name: không tổ chức tốt
    evidence: {well_held: không}
    points: 10
    gives: "0"
