rule: courts.no_stay
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: không có vụ án, bị can nào bị đình chỉ
    says: không có vụ án, bị can nào phải đình chỉ do không phạm tội
    evidence: {stayed: 0}
    points: 10
    gives: "10"
  - name: một vụ đình chỉ là mất hết điểm
    evidence: {stayed: 1}
    points: 10
    gives: "0"
