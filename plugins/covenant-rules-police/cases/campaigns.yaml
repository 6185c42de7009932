rule: police.campaigns
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: mở 6 đợt cao điểm, chỉ tiêu không in, lấy 6
    says: mở 6 đợt cao điểm tấn công, trấn áp tội phạm
    evidence: {opened: 6}
    with: {target: 6, below: nothing}
    points: 10
    gives: "10"
  - name: 6 đợt so với chỉ tiêu 8 được ba phần tư
    evidence: {opened: 6}
    with: {target: 8, below: proportion}
    points: 10
    gives: "7.5"
