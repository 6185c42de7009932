rule: oversight.findings_amount
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "ba phần đã in cộng lại là 5.485, không phải 5.486"
    says: "phát hiện sai phạm 5 tỷ 486 triệu đồng, trong đó thu về cho đơn vị 681 triệu đồng, xử lý khác 768 triệu đồng; thu nộp ngân sách 4 tỷ 036 triệu đồng"
    evidence: {returned: 681, otherwise: 768, paid_in: 4036}
    with: {per: 1, each: 1}
    gives: "5485"
    printed: {value: 5486, decimals: 0, mode: half_up, agrees: false}
  - name: "ba phần trước khi làm tròn có thể cộng thành 5.486"
    says: "phát hiện sai phạm 5 tỷ 486 triệu đồng, trong đó thu về cho đơn vị 681 triệu đồng, xử lý khác 768 triệu đồng; thu nộp ngân sách 4 tỷ 036 triệu đồng"
    evidence: {returned: 681.3, otherwise: 768.3, paid_in: 4036.3}
    with: {per: 1, each: 1}
    gives: "5485.9"
    printed: {value: 5486, decimals: 0, mode: half_up}
  - name: "mỗi tỷ đồng được 2 điểm"
    evidence: {returned: 681, otherwise: 768, paid_in: 4036}
    with: {per: 1000, each: 2}
    gives: "10.97"
