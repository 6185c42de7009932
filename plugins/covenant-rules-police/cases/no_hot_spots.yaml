rule: police.no_hot_spots
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: không còn tụ điểm nào
    says: không để tồn tại tụ điểm tệ nạn xã hội phức tạp
    evidence: {spots: 0}
    points: 10
    gives: "10"
  - name: còn một tụ điểm là mất hết điểm
    evidence: {spots: 1}
    points: 10
    gives: "0"
