rule: oversight.none_allowed
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: "không có vụ nào quá hạn"
    says: "không có vụ án, vụ việc nào quá thời hạn giải quyết"
    evidence: {cases: 0}
    points: 50
    gives: "50"
  - name: "không có bị can phải đình chỉ do không phạm tội"
    says: "không có vụ án, bị can nào phải đình chỉ do không phạm tội"
    evidence: {cases: 0}
    points: 50
    gives: "50"
  - name: "không có bị cáo được tuyên không phạm tội"
    says: "không có bị cáo nào Tòa án tuyên không phạm tội"
    evidence: {cases: 0}
    points: 50
    gives: "50"
  - name: "không phát sinh tội phạm có tổ chức"
    says: "không để phát sinh tội phạm có tổ chức, băng, nhóm tội phạm"
    evidence: {cases: 0}
    points: 50
    gives: "50"
  - name: "không tồn tại tụ điểm"
    says: "không để tồn tại tụ điểm tệ nạn xã hội phức tạp"
    evidence: {cases: 0}
    points: 50
    gives: "50"
  - name: "một vụ là mất hết"
    evidence: {cases: 1}
    points: 50
    gives: "0"
