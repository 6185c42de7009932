rule: oversight.findings_handled
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "681 + 768 + 4.036 trên 5.486 triệu đồng"
    says: "phát hiện sai phạm 5 tỷ 486 triệu đồng, trong đó thu về cho đơn vị 681 triệu đồng, xử lý khác 768 triệu đồng; thu nộp ngân sách 4 tỷ 036 triệu đồng"
    evidence: {returned: 681, otherwise: 768, paid_in: 4036, found: 5486}
    points: 100
    gives: "274250/2743"
  - name: "một nửa được xử lý"
    evidence: {returned: 1, otherwise: 2, paid_in: 2, found: 10}
    points: 110
    gives: "55"
