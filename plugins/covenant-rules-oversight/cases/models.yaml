rule: oversight.models
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "đạt chỉ tiêu 2 mô hình"
    says: "đã xuất hiện một số mô hình mới hiệu quả trên một số lĩnh vực được giới thiệu để các đơn vị học tập, giao lưu"
    evidence: {found: 2}
    with: {target: 2}
    points: 20
    gives: "20"
  - name: "vượt chỉ tiêu vẫn chỉ đủ điểm chuẩn"
    evidence: {found: 3}
    with: {target: 2}
    points: 20
    gives: "20"
  - name: "1 trên 2 mô hình"
    evidence: {found: 1}
    with: {target: 2}
    points: 20
    gives: "10"
