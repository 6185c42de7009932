rule: police.crime
cases:
  - name: năm 2017 giảm 117 vụ so với 984 vụ (867 + 117)
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: giảm được 117 vụ phạm pháp hình sự so năm trước, điều tra khám phá 796/867 vụ
    evidence: {now: 867, before: 984}
    with: {drop: 0}
    points: 110
    gives: "110"
  - name: 6 tháng đầu năm 2018 tăng 44 vụ so với 453 vụ (497 - 44)
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: Tội phạm về trật tự xã hội xảy ra 497 vụ, tăng 44 vụ so với cùng kỳ
    evidence: {now: 497, before: 453}
    with: {drop: 0}
    points: 110
    gives: "0"
  - name: 117 trên 984 vụ là chưa giảm đến 12 %
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    evidence: {now: 867, before: 984}
    with: {drop: 12}
    points: 110
    gives: "0"
  - name: giảm đúng 5 % là đạt
    evidence: {now: 95, before: 100}
    with: {drop: 5}
    points: 110
    gives: "110"
  - name: bằng năm trước là không tăng
    evidence: {now: 100, before: 100}
    with: {drop: 0}
    points: 110
    gives: "110"
