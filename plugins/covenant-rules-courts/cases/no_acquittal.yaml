rule: courts.no_acquittal
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: không có bị cáo nào được tuyên không phạm tội
    says: không có bị cáo nào Tòa án tuyên không phạm tội
    evidence: {acquitted: 0}
    points: 10
    gives: "10"
  - name: một bị cáo là mất hết điểm
    evidence: {acquitted: 1}
    points: 10
    gives: "0"
