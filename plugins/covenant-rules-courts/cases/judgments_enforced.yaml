rule: courts.judgments_enforced
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: 100 % các bản án, quyết định
    says: tổ chức thi hành án đúng thời hạn, đúng pháp luật đối với 100% các bản án, quyết định về dân sự đã có hiệu lực pháp luật
    evidence: {enforced: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: 99,99 % là chưa đủ
    evidence: {enforced: 99.99}
    with: {target: 100, below: nothing}
    points: 100
    gives: "0"
