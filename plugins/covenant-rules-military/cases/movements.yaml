rule: military.movements
cases:
  - name: hai đợt thi đua của bộ chỉ huy quân sự năm 2017
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: đợt thi đua thực hiện tốt diễn tập khu vực phòng thủ …; phong trào tổ chức Tết Quân – Dân...
    evidence: {held: 2}
    with: {each: 2.5}
    gives: "5"
  - name: ba phong trào của bộ chỉ huy quân sự năm 2023
    source: Thi đua Khối Nội chính Nam Định (23/02/2024)
    says: Bộ Chỉ huy Quân sự tỉnh với các phong trào “Đoàn kết, mẫu mực, kỷ cương, sáng tạo, quyết thắng”, …
    evidence: {held: 3}
    with: {each: 2.5}
    gives: "7.5"
