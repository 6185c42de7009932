rule: police.arrests
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 1.107 đối tượng, chỉ tiêu không in, lấy 1.000
    says: bắt 1.107 đối tượng
    evidence: {arrested: 1107}
    with: {target: 1000, below: nothing}
    points: 10
    gives: "10"
  - name: 1.107 đối tượng so với chỉ tiêu 2.214 là một nửa
    says: bắt 1.107 đối tượng
    evidence: {arrested: 1107}
    with: {target: 2214, below: proportion}
    points: 10
    gives: "5"
