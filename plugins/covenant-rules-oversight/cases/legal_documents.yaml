rule: oversight.legal_documents
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "mọi văn bản đúng hạn"
    says: "Công tác tham mưu xây dựng văn bản quy phạm pháp luật thuộc lĩnh vực phụ trách; … thực hiện đạt kết quả tốt"
    evidence: {in_time: 8, planned: 8}
    points: 110
    gives: "110"
  - name: "3 trên 4 văn bản"
    evidence: {in_time: 3, planned: 4}
    points: 110
    gives: "82.5"
  - name: "không có kế hoạch văn bản thì coi như đạt"
    evidence: {in_time: 0, planned: 0}
    points: 110
    gives: "110"
