rule: courts.movements
cases:
  - name: bốn phong trào của Viện kiểm sát năm 2023
    source: Thi đua Khối Nội chính Nam Định (23/02/2024)
    says: Viện Kiểm sát nhân dân tỉnh với các phong trào “Thi đua tăng cường công tác phát hiện vi phạm …”, …
    evidence: {held: 4}
    with: {each: 2.5}
    gives: "10"
  - name: ba phong trào của Tòa án năm 2023
    source: Thi đua Khối Nội chính Nam Định (23/02/2024)
    says: Tòa án nhân dân tỉnh với phong trào “Đoàn kết, sáng tạo, kỷ cương, nêu gương vì công lý”, …
    evidence: {held: 3}
    with: {each: 2.5}
    gives: "7.5"
  - name: một phong trào của Viện kiểm sát năm 2017
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: Viện Kiểm sát Nhân dân tỉnh có phong trào thi đua “Vững về chính trị, giỏi về nghiệp vụ, …”
    evidence: {held: 1}
    with: {each: 2.5}
    gives: "2.5"
