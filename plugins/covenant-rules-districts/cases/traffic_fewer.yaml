rule: districts.traffic_fewer
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "số vụ: 101, trước 111"
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {now: 101, before: 111}
    with: {each: 1}
    gives: "10"
    printed: {value: 10, decimals: 0, mode: half_up}
  - name: "bị thương: 65, trước 77"
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {now: 65, before: 77}
    with: {each: 1}
    gives: "12"
    printed: {value: 12, decimals: 0, mode: half_up}
  - name: "số người chết tăng thì không có điểm"
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {now: 73, before: 59}
    with: {each: 1}
    gives: "0"
