rule: districts.jobs_added
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "cùng kỳ 16.368 lượt"
    says: "giải quyết việc làm cho 19.972 lượt người lao động …, tăng 3.604 lượt lao động so cùng kỳ"
    evidence: {found: 19972, before: 16368}
    with: {per: 1, each: 1}
    gives: "3604"
    printed: {value: 3604, decimals: 0, mode: half_up}
  - name: "mỗi 1.000 lượt tăng thêm được nửa điểm"
    evidence: {found: 19972, before: 16368}
    with: {per: 1000, each: 0.5}
    gives: "1.802"
