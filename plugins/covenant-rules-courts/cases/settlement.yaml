rule: courts.settlement
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: giải quyết 887/997 vụ, việc, tỷ lệ tính trên 100
    says: thụ lý 997 vụ, việc, giải quyết 887 vụ, việc các loại đạt 89%
    evidence: {settled: 887, received: 997}
    with: {target: 100, below: proportion}
    points: 100
    gives: 88700/997
    printed: {value: 89, decimals: 0, mode: half_up}
  - name: năm trước 778/930 (887 - 109 và 997 - 67) là 83,66 %, không in trong bài
    says: so cùng kỳ thụ lý tăng 67 vụ, việc, giải quyết tăng 109 vụ, việc
    evidence: {settled: 778, received: 930}
    with: {target: 100, below: proportion}
    points: 100
    gives: 77800/930
  - name: 887/997 đạt chỉ tiêu 88 (chỉ tiêu không in)
    evidence: {settled: 887, received: 997}
    with: {target: 88, below: nothing}
    points: 110
    gives: "110"
  - name: 887/997 chưa thật đến 89
    evidence: {settled: 887, received: 997}
    with: {target: 89, below: nothing}
    points: 110
    gives: "0"
  - name: không thụ lý vụ nào thì coi như đạt
    evidence: {settled: 0, received: 0}
    with: {target: 88, below: nothing}
    points: 110
    gives: "110"
