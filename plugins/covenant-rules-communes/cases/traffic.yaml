rule: communes.traffic
cases:
  - name: "cách tính của cấp huyện: số người chết tăng nên không đạt"
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {accidents: 101, deaths: 73, injuries: 65, accidents_before: 111, deaths_before: 59, injuries_before: 77}
    with: {none_left: met}
    points: 8
    gives: "0"
  - name: "một xã không có người chết trong cả hai năm"
    evidence: {accidents: 3, deaths: 0, injuries: 2, accidents_before: 5, deaths_before: 0, injuries_before: 4}
    with: {none_left: met}
    points: 8
    gives: "8"
