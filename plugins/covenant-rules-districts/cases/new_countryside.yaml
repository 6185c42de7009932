rule: districts.new_countryside
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "49 trên 118 xã"
    says: "nâng tổng số lên 49/118 xã, chiếm 41,5%"
    evidence: {recognised: 49, communes: 118}
    with: {target: 100}
    points: 100
    gives: "2450/59"
    printed: {value: 41.5, decimals: 1, mode: half_up}
  - name: "đạt chỉ tiêu 40% thì đủ điểm chuẩn"
    evidence: {recognised: 49, communes: 118}
    with: {target: 40}
    points: 35
    gives: "35"
