rule: military.sponsored_pupils
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 100 em, chỉ tiêu không in, lấy 80
    says: trong năm nhận đỡ đầu được 100 em học sinh có hoàn cảnh khó khăn nơi biên giới, hải đảo
    evidence: {pupils: 100}
    with: {target: 80, below: nothing}
    points: 110
    gives: "110"
  - name: 60 em so với chỉ tiêu 80 được ba phần tư
    evidence: {pupils: 60}
    with: {target: 80, below: proportion}
    points: 110
    gives: "82.5"
