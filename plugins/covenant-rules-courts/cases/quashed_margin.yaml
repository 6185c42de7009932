rule: courts.quashed_margin
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 0,39 % thấp hơn mức 1,16 % là 0,77 điểm %
    says: bị hủy chỉ chiếm 0,39% , giảm 0,77% so với quy định
    evidence: {quashed_share: 0.39}
    with: {ceiling: 1.16, per: 1, each: 1}
    gives: "0.77"
    printed: {value: 0.77, decimals: 2, mode: half_up}
  - name: trên mức quy định thì không được thưởng
    evidence: {quashed_share: 1.2}
    with: {ceiling: 1.16, per: 1, each: 1}
    gives: "0"
