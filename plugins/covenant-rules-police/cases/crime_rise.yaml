rule: police.crime_rise
cases:
  - name: tăng 44 vụ, từ 453 lên 497
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: Tội phạm về trật tự xã hội xảy ra 497 vụ, tăng 44 vụ so với cùng kỳ
    evidence: {now: 497, before: 453}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "44"
    printed: {value: 44, decimals: 0, mode: half_up}
  - name: tăng 44 vụ là 9,71 % của 453 (tỷ lệ không in trong bài)
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    evidence: {now: 497, before: 453}
    with: {counted_in: percent, per: 1, each: 1}
    gives: 4400/453
  - name: giảm 117 vụ thì không bị trừ
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: giảm được 117 vụ phạm pháp hình sự so năm trước
    evidence: {now: 867, before: 984}
    with: {counted_in: percent, per: 1, each: 1}
    gives: "0"
