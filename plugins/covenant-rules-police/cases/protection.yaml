rule: police.protection
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: an toàn tuyệt đối
    says: đảm bảo tuyệt đối an toàn Đoàn các đồng chí lãnh đạo Đảng, Nhà nước về thăm, làm việc …
    evidence: {incidents: 0}
    points: 10
    gives: "10"
  - name: một sự cố là không còn tuyệt đối
    evidence: {incidents: 1}
    points: 10
    gives: "0"
