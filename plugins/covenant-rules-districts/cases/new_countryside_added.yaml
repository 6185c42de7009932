rule: districts.new_countryside_added
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "đầu năm 40 xã"
    says: "từ đầu năm đến nay đã công nhận thêm 9 xã nông thôn mới, nâng tổng số lên 49/118 xã"
    evidence: {recognised: 49, before: 40}
    with: {each: 1}
    gives: "9"
    printed: {value: 9, decimals: 0, mode: half_up}
