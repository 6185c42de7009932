rule: police.crime_drop
cases:
  - name: giảm 117 vụ, từ 984 còn 867
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: giảm được 117 vụ phạm pháp hình sự so năm trước, điều tra khám phá 796/867 vụ
    evidence: {now: 867, before: 984}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "117"
    printed: {value: 117, decimals: 0, mode: half_up}
  - name: giảm 117 vụ là 11,89 % của 984 (tỷ lệ không in trong bài)
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    evidence: {now: 867, before: 984}
    with: {counted_in: percent, per: 1, each: 1}
    gives: 11700/984
  - name: tăng thì không được thưởng, tính theo vụ
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: xảy ra 497 vụ, tăng 44 vụ so với cùng kỳ
    evidence: {now: 497, before: 453}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "0"
  - name: tăng thì không được thưởng, tính theo phần trăm
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    evidence: {now: 497, before: 453}
    with: {counted_in: percent, per: 1, each: 1}
    gives: "0"
  - name: năm trước không có vụ nào thì không có gì để giảm
    evidence: {now: 0, before: 0}
    with: {counted_in: percent, per: 1, each: 1}
    gives: "0"
