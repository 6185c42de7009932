rule: districts.green_schools
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "602 trên 686, cắt bỏ phần lẻ thì khớp"
    says: "có 602 đơn vị, trường học đạt chuẩn xanh - sạch - đẹp và an toàn, đạt tỷ lệ 87,75%"
    evidence: {green: 602, schools: 686}
    with: {target: 100}
    points: 100
    gives: "4300/49"
    printed: {value: 87.75, decimals: 2, mode: down}
  - name: "602 trên 686, làm tròn là 87,76%"
    says: "có 602 đơn vị, trường học đạt chuẩn xanh - sạch - đẹp và an toàn, đạt tỷ lệ 87,75%"
    evidence: {green: 602, schools: 686}
    with: {target: 100}
    points: 100
    gives: "4300/49"
    printed: {value: 87.75, decimals: 2, mode: half_up, agrees: false}
  - name: "602 trên 672 trường của câu trước không ra 87,75%"
    says: "có 602 đơn vị, trường học đạt chuẩn xanh - sạch - đẹp và an toàn, đạt tỷ lệ 87,75%"
    evidence: {green: 602, schools: 672}
    with: {target: 100}
    points: 100
    gives: "1075/12"
    printed: {value: 87.75, decimals: 2, mode: half_up, agrees: false}
