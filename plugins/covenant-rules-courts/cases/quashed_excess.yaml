rule: courts.quashed_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 3 án trên 887 vụ, việc đã giải quyết là 0,34 %, không phải 0,39 %
    says: giải quyết 887 vụ, việc … bị hủy chỉ chiếm 0,39%
    evidence: {quashed_cases: 3, judged: 887}
    with: {ceiling: 0, per: 1, each: 1}
    gives: 300/887
    printed: {value: 0.39, decimals: 2, mode: half_up, agrees: false}
  - name: 4 án trên 887 vụ, việc đã giải quyết là 0,45 %, không phải 0,39 %
    says: giải quyết 887 vụ, việc … bị hủy chỉ chiếm 0,39%
    evidence: {quashed_cases: 4, judged: 887}
    with: {ceiling: 0, per: 1, each: 1}
    gives: 400/887
    printed: {value: 0.39, decimals: 2, mode: half_up, agrees: false}
  - name: 2 án trên 507 bản án thì làm tròn ra 0,39 % (mẫu số khác, suy ra)
    says: bị hủy chỉ chiếm 0,39%
    evidence: {quashed_cases: 2, judged: 507}
    with: {ceiling: 0, per: 1, each: 1}
    gives: 200/507
    printed: {value: 0.39, decimals: 2, mode: half_up}
  - name: 2 án trên 519 bản án cũng làm tròn ra 0,39 %
    says: bị hủy chỉ chiếm 0,39%
    evidence: {quashed_cases: 2, judged: 519}
    with: {ceiling: 0, per: 1, each: 1}
    gives: 200/519
    printed: {value: 0.39, decimals: 2, mode: half_up}
  - name: 2 % với mức 1,16 % bị trừ 0,84
    evidence: {quashed_cases: 2, judged: 100}
    with: {ceiling: 1.16, per: 1, each: 1}
    gives: "0.84"
  - name: dưới mức quy định thì không bị trừ
    evidence: {quashed_cases: 1, judged: 100}
    with: {ceiling: 1.16, per: 1, each: 1}
    gives: "0"
