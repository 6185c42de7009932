rule: military.border_order
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: giữ vững trật tự, không có vụ nào
    says: giữ vững trật tự an toàn xã hội trên địa bàn
    evidence: {incidents: 0}
    points: 110
    gives: "110"
  - name: một vụ là mất hết điểm
    evidence: {incidents: 1}
    points: 110
    gives: "0"
