rule: districts.standard_schools_added
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "năm học trước 201 trường"
    says: "có 232 trường đạt chuẩn quốc gia, …, tăng 31 trường so với năm học trước"
    evidence: {standard: 232, before: 201}
    with: {each: 1}
    gives: "31"
    printed: {value: 31, decimals: 0, mode: half_up}
