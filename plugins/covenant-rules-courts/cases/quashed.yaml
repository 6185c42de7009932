rule: courts.quashed
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 0,39 % dưới mức 1,16 % (0,39 + 0,77)
    says: án do Tòa án tỉnh xử bị hủy chỉ chiếm 0,39% , giảm 0,77% so với quy định
    evidence: {quashed_share: 0.39}
    with: {ceiling: 1.16, above: nothing}
    points: 110
    gives: "110"
  - name: đúng mức quy định là đạt
    evidence: {quashed_share: 1.16}
    with: {ceiling: 1.16, above: nothing}
    points: 110
    gives: "110"
  - name: trên mức quy định một phần vạn là không đạt
    evidence: {quashed_share: 1.17}
    with: {ceiling: 1.16, above: nothing}
    points: 110
    gives: "0"
  - name: gấp rưỡi mức quy định còn một nửa
    evidence: {quashed_share: 1.74}
    with: {ceiling: 1.16, above: proportion}
    points: 110
    gives: "55"
  - name: gấp đôi mức quy định là hết điểm
    evidence: {quashed_share: 2.32}
    with: {ceiling: 1.16, above: proportion}
    points: 110
    gives: "0"
