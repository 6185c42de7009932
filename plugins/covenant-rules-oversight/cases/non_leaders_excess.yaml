rule: oversight.non_leaders_excess
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "55,31% khi chỉ tiêu bằng 0, lấy tổng số bằng 10 000"
    says: "Khen cấp tỉnh, tổng số 3.304 tập thể, cá nhân, trong đó cá nhân không là lãnh đạo, quản lý chiếm 55,31%"
    evidence: {not_leading: 5531, individuals: 10000}
    with: {target: 0, per: 1, each: 1}
    gives: "55.31"
    printed: {value: 55.31, decimals: 2, mode: half_up}
  - name: "mẫu số không thể là 3.304: 1.827 người cho 55,30%"
    says: "Khen cấp tỉnh, tổng số 3.304 tập thể, cá nhân, trong đó cá nhân không là lãnh đạo, quản lý chiếm 55,31%"
    evidence: {not_leading: 1827, individuals: 3304}
    with: {target: 0, per: 1, each: 1}
    gives: "6525/118"
    printed: {value: 55.31, decimals: 2, mode: half_up, agrees: false}
  - name: "mẫu số không thể là 3.304: 1.828 người cho 55,33%"
    says: "Khen cấp tỉnh, tổng số 3.304 tập thể, cá nhân, trong đó cá nhân không là lãnh đạo, quản lý chiếm 55,31%"
    evidence: {not_leading: 1828, individuals: 3304}
    with: {target: 0, per: 1, each: 1}
    gives: "22850/413"
    printed: {value: 55.31, decimals: 2, mode: half_up, agrees: false}
  - name: "55,31% không vượt 60%"
    says: "Khen cấp tỉnh, tổng số 3.304 tập thể, cá nhân, trong đó cá nhân không là lãnh đạo, quản lý chiếm 55,31%"
    evidence: {not_leading: 5531, individuals: 10000}
    with: {target: 60, per: 1, each: 1}
    gives: "0"
