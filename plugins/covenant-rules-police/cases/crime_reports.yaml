rule: police.crime_reports
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: tỷ lệ đạt cao, bài không in số; lấy 95 trên 100 với chỉ tiêu 90
    says: tỷ lệ giải quyết nguồn tin về tội phạm, điều tra tội phạm đạt cao
    evidence: {resolved: 95, received: 100}
    with: {target: 90, below: nothing}
    points: 10
    gives: "10"
  - name: 45 trên 100 với chỉ tiêu 90 được một nửa
    evidence: {resolved: 45, received: 100}
    with: {target: 90, below: proportion}
    points: 10
    gives: "5"
