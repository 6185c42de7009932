rule: courts.no_overdue
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: không có vụ nào quá hạn
    says: không có vụ án, vụ việc nào quá thời hạn giải quyết
    evidence: {overdue: 0}
    points: 10
    gives: "10"
  - name: một vụ quá hạn là mất hết điểm
    evidence: {overdue: 1}
    points: 10
    gives: "0"
