rule: military.readiness
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: duy trì nghiêm, không có vi phạm
    says: duy trì nghiêm nền nếp huấn luyện, sẵn sàng chiến đấu
    evidence: {breaches: 0}
    points: 110
    gives: "110"
  - name: một vi phạm là mất hết điểm
    evidence: {breaches: 1}
    points: 110
    gives: "0"
