rule: military.training_programme
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: thực hiện 100 % chương trình
    says: thực hiện chương trình huấn luyện cho các đối tượng đạt 100% chương trình
    evidence: {done: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: 95 % chương trình
    evidence: {done: 95}
    with: {target: 100, below: nothing}
    points: 100
    gives: "0"
