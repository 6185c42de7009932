rule: courts.settlement_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 887/997 hơn tỷ lệ năm trước 83,66 là 5,31 điểm % (không in trong bài)
    says: thụ lý 997 vụ, việc, giải quyết 887 vụ, việc các loại đạt 89%
    evidence: {settled: 887, received: 997}
    with: {target: 83.66, per: 1, each: 1}
    gives: 529098/99700
  - name: đúng chỉ tiêu thì chưa vượt
    evidence: {settled: 90, received: 100}
    with: {target: 90, per: 1, each: 1}
    gives: "0"
  - name: không thụ lý vụ nào thì không vượt
    evidence: {settled: 0, received: 0}
    with: {target: 90, per: 1, each: 1}
    gives: "0"
