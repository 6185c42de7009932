rule: police.no_organised_crime
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: không có băng, nhóm nào
    says: không để phát sinh tội phạm có tổ chức, băng, nhóm tội phạm
    evidence: {groups: 0}
    points: 10
    gives: "10"
  - name: một băng, nhóm là mất hết điểm
    evidence: {groups: 1}
    points: 10
    gives: "0"
