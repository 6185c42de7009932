rule: districts.traffic_more
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "số người chết: 73, trước 59"
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {now: 73, before: 59}
    with: {each: 1}
    gives: "14"
    printed: {value: 14, decimals: 0, mode: half_up}
  - name: "số vụ giảm thì không trừ"
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {now: 101, before: 111}
    with: {each: 1}
    gives: "0"
