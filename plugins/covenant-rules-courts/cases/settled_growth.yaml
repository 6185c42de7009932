rule: courts.settled_growth
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: tăng 109 vụ, việc, từ 778 lên 887
    says: giải quyết tăng 109 vụ, việc tăng 14%
    evidence: {now: 887, before: 778}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "109"
    printed: {value: 109, decimals: 0, mode: half_up}
  - name: 109 trên 778 vụ, việc là 14 %
    says: giải quyết tăng 109 vụ, việc tăng 14%
    evidence: {now: 887, before: 778}
    with: {counted_in: percent, per: 1, each: 1}
    gives: 10900/778
    printed: {value: 14, decimals: 0, mode: half_up}
  - name: giảm thì không được thưởng
    evidence: {now: 778, before: 887}
    with: {counted_in: percent, per: 1, each: 1}
    gives: "0"
