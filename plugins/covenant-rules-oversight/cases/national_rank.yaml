rule: oversight.national_rank
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: "thứ nhất toàn quốc"
    says: "xếp thứ nhất toàn quốc về chỉ tiêu kích hoạt tài khoản định danh điện tử"
    evidence: {rank: 1}
    with: {first: 5, among: 2, leading: 3}
    gives: "5"
  - name: "một trong 2 đơn vị đứng đầu"
    says: "là một trong 2 đơn vị đứng đầu toàn quốc"
    evidence: {rank: 2}
    with: {first: 5, among: 2, leading: 3}
    gives: "3"
  - name: "thứ ba thì không có điểm"
    evidence: {rank: 3}
    with: {first: 5, among: 2, leading: 3}
    gives: "0"
