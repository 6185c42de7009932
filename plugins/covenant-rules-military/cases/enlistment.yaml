rule: military.enlistment
cases:
  - name: đạt 100 % chỉ tiêu nhập ngũ năm 2017
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: công tác tuyển chọn và gọi thanh niên nhập ngũ đạt 100% chỉ tiêu
    evidence: {fulfilled: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: hoàn thành 100 % chỉ tiêu giao quân năm 2023
    source: Thi đua Khối Nội chính Nam Định (23/02/2024)
    says: tổ chức tốt lễ giao, nhận quân, hoàn thành 100% chỉ tiêu giao quân
    evidence: {fulfilled: 100}
    with: {target: 100, below: proportion}
    points: 100
    gives: "100"
    printed: {value: 100, decimals: 0, mode: half_up}
  - name: thiếu một phần nghìn là chưa hoàn thành
    evidence: {fulfilled: 99.9}
    with: {target: 100, below: nothing}
    points: 110
    gives: "0"
