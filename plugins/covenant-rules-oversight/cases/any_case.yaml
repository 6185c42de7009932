rule: oversight.any_case
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: "không có vụ nào"
    says: "không có vụ án, vụ việc nào quá thời hạn giải quyết"
    evidence: {cases: 0}
    with: {lose: 3}
    gives: "0"
  - name: "một vụ"
    evidence: {cases: 1}
    with: {lose: 3}
    gives: "3"
  - name: "hai vụ cũng chỉ trừ một lần"
    evidence: {cases: 2}
    with: {lose: 3}
    gives: "3"
