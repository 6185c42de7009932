rule: military.border_crime
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: bài không in số vụ; 12 vụ so với chỉ tiêu 10
    says: đẩy mạnh công tác đấu tranh với các loại tội phạm
    evidence: {handled: 12}
    with: {target: 10, below: nothing}
    points: 110
    gives: "110"
  - name: 5 vụ so với chỉ tiêu 10 được một nửa
    evidence: {handled: 5}
    with: {target: 10, below: proportion}
    points: 110
    gives: "55"
