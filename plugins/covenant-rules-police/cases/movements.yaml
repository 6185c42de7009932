rule: police.movements
cases:
  - name: hai phong trào năm 2017
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: thi đua nhân kỷ niệm 55 năm ngày Bác Hồ ký lệnh công bố pháp lệnh …; thi đua chào mừng 70 năm …
    evidence: {held: 2}
    with: {each: 2.5}
    gives: "5"
  - name: hai phong trào năm 2023
    source: Thi đua Khối Nội chính Nam Định (23/02/2024)
    says: Công an tỉnh với các phong trào “Vì an ninh Tổ quốc”, “Xây dựng Công an Nam Định thật sự trong sạch, …”
    evidence: {held: 2}
    with: {each: 2.5}
    gives: "5"
