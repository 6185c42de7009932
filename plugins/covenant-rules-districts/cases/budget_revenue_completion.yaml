rule: districts.budget_revenue_completion
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "kế hoạch 136,303 tỷ đồng cho đúng tỷ lệ đã in"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192583, plan: 136303}
    points: 100
    gives: "19258300/136303"
    printed: {value: 141.29, decimals: 2, mode: half_up}
  - name: "kế hoạch nhỏ nhất có thể: 136,2982 tỷ đồng khi thu 192,5825"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192582.5, plan: 136298.2}
    points: 100
    gives: "96291250/681491"
    printed: {value: 141.29, decimals: 2, mode: half_up}
  - name: "kế hoạch nhỏ hơn nữa cho 141,30%"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192582.5, plan: 136298.1}
    points: 100
    gives: "192582500/1362981"
    printed: {value: 141.29, decimals: 2, mode: half_up, agrees: false}
  - name: "kế hoạch lớn nhất có thể: 136,3085 tỷ đồng khi thu 192,5835"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192583.5, plan: 136308.5}
    points: 100
    gives: "38516700/272617"
    printed: {value: 141.29, decimals: 2, mode: half_up}
  - name: "kế hoạch lớn hơn nữa cho 141,28%"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192583.5, plan: 136308.6}
    points: 100
    gives: "32097250/227181"
    printed: {value: 141.29, decimals: 2, mode: half_up, agrees: false}
  - name: "thu đúng 192,583 tỷ đồng: kế hoạch 136,299 tỷ đồng còn vừa"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192583, plan: 136299}
    points: 100
    gives: "19258300/136299"
    printed: {value: 141.29, decimals: 2, mode: half_up}
  - name: "thu đúng 192,583 tỷ đồng: kế hoạch 136,298 tỷ đồng thì không"
    says: "Tổng thu ngân sách trên địa bàn 5 huyện của Cụm thi đua 192,583 tỷ đồng đạt 141,29% kế hoạch giao"
    evidence: {collected: 192583, plan: 136298}
    points: 100
    gives: "9629150/68149"
    printed: {value: 141.29, decimals: 2, mode: half_up, agrees: false}
