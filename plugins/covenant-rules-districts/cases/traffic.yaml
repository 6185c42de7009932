rule: districts.traffic
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "cả tỉnh: số người chết tăng nên không đạt"
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {accidents: 101, deaths: 73, injuries: 65, accidents_before: 111, deaths_before: 59, injuries_before: 77}
    with: {none_left: not_met}
    points: 35
    gives: "0"
  - name: "cả tỉnh: vẫn không đạt dù tính mức 0 là đạt"
    source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
    says: "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)"
    evidence: {accidents: 101, deaths: 73, injuries: 65, accidents_before: 111, deaths_before: 59, injuries_before: 77}
    with: {none_left: met}
    points: 35
    gives: "0"
  - name: "giảm cả 3 tiêu chí thì đủ điểm"
    says: "có 2/5 đơn vị là huyện Gò Quao và An Biên giảm tai nạn giao thông cả 3 tiêu chí so năm 2016"
    evidence: {accidents: 110, deaths: 58, injuries: 76, accidents_before: 111, deaths_before: 59, injuries_before: 77}
    with: {none_left: not_met}
    points: 35
    gives: "35"
  - name: "một tiêu chí không đổi là chưa giảm"
    says: "có 2/5 đơn vị là huyện Gò Quao và An Biên giảm tai nạn giao thông cả 3 tiêu chí so năm 2016"
    evidence: {accidents: 110, deaths: 59, injuries: 76, accidents_before: 111, deaths_before: 59, injuries_before: 77}
    with: {none_left: not_met}
    points: 35
    gives: "0"
  - name: "hai năm đều không có người chết, bảng điểm coi là đạt"
    evidence: {accidents: 110, deaths: 0, injuries: 76, accidents_before: 111, deaths_before: 0, injuries_before: 77}
    with: {none_left: met}
    points: 35
    gives: "35"
  - name: "hai năm đều không có người chết, bảng điểm không coi là đạt"
    evidence: {accidents: 110, deaths: 0, injuries: 76, accidents_before: 111, deaths_before: 0, injuries_before: 77}
    with: {none_left: not_met}
    points: 35
    gives: "0"
