rule: police.national_rank
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: xếp thứ nhất toàn quốc
    says: xếp thứ nhất toàn quốc về chỉ tiêu kích hoạt tài khoản định danh điện tử
    evidence: {place: 1}
    with: {within: 1}
    points: 10
    gives: "10"
  - name: một trong hai đơn vị đứng đầu, nếu là thứ nhì
    says: là một trong 2 đơn vị đứng đầu toàn quốc về tiến độ thực hiện chỉ tiêu Dự án cơ sở dữ liệu quốc gia về dân cư
    evidence: {place: 2}
    with: {within: 2}
    points: 10
    gives: "10"
  - name: một trong hai đơn vị đứng đầu, nếu là thứ nhất
    evidence: {place: 1}
    with: {within: 2}
    points: 10
    gives: "10"
  - name: thứ nhì không phải thứ nhất
    evidence: {place: 2}
    with: {within: 1}
    points: 10
    gives: "0"
