rule: military.drills
cases:
  - name: diễn tập khu vực phòng thủ tỉnh năm 2017
    source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
    says: có đợt thi đua thực hiện tốt diễn tập khu vực phòng thủ tỉnh kiên Giang năm 2017
    evidence: {held: 1, planned: 1}
    with: {below: nothing}
    points: 110
    gives: "110"
  - name: bộ đội biên phòng năm 2023, hai cuộc được nêu tên
    source: Thi đua Khối Nội chính Nam Định (23/02/2024)
    says: tổ chức thành công diễn tập ứng phó sự cố tràn dầu trên biển; … tham gia diễn tập tác chiến phòng thủ Quân khu 3
    evidence: {held: 2, planned: 2}
    with: {below: nothing}
    points: 110
    gives: "110"
  - name: một trong hai cuộc, theo tỷ lệ
    evidence: {held: 1, planned: 2}
    with: {below: proportion}
    points: 110
    gives: "55"
  - name: thiếu một cuộc là không đạt
    evidence: {held: 1, planned: 2}
    with: {below: nothing}
    points: 110
    gives: "0"
  - name: không có kế hoạch diễn tập thì coi như đạt
    evidence: {held: 0, planned: 0}
    with: {below: nothing}
    points: 110
    gives: "110"
