rule: courts.intake_growth
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: thụ lý tăng 67 vụ, việc, từ 930 lên 997
    says: so cùng kỳ thụ lý tăng 67 vụ, việc
    evidence: {now: 997, before: 930}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "67"
    printed: {value: 67, decimals: 0, mode: half_up}
  - name: 67 trên 930 vụ, việc là 7,20 % (không in trong bài)
    evidence: {now: 997, before: 930}
    with: {counted_in: percent, per: 1, each: 1}
    gives: 6700/930
  - name: từ không có vụ nào thì không có tỷ lệ tăng
    evidence: {now: 10, before: 0}
    with: {counted_in: percent, per: 1, each: 1}
    gives: "0"
