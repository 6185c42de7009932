rule: military.training
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: bộ đội biên phòng, 100 % đạt yêu cầu và 77,4 % khá, giỏi
    says: huấn luyện chính trị, quân sự, hậu cần, kỹ thuật, nghiệp vụ 100% đạt yêu cầu, trong đó khá, giỏi đạt 77,4%
    evidence: {passing: 100, good: 77.4}
    with: {target: 75}
    points: 110
    gives: "110"
  - name: bộ chỉ huy quân sự, 80 % khá, giỏi (100 % là của chương trình)
    says: đạt 100% chương trình trong đó tỷ lệ khá, giỏi đạt 80%, vượt 5% chỉ tiêu thi đua
    evidence: {passing: 100, good: 80}
    with: {target: 75}
    points: 110
    gives: "110"
  - name: đúng 75 % khá, giỏi là đạt
    evidence: {passing: 100, good: 75}
    with: {target: 75}
    points: 110
    gives: "110"
  - name: có người không đạt yêu cầu thì không được điểm, dù 80 % khá, giỏi
    evidence: {passing: 99.9, good: 80}
    with: {target: 75}
    points: 110
    gives: "0"
  - name: tất cả đạt yêu cầu nhưng chỉ 74,9 % khá, giỏi
    evidence: {passing: 100, good: 74.9}
    with: {target: 75}
    points: 110
    gives: "0"
