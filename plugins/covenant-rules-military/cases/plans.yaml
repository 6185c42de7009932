rule: military.plans
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
cases:
  - name: hai kế hoạch được nêu tên, chống khai thác bất hợp pháp và bảo đảm an ninh thu hồi đất
    says: kế hoạch … chống khai thác hải sản bất hợp pháp (IUU) năm 2023; kế hoạch về đảm bảo an ninh trật tự trong thu hồi đất đai …
    evidence: {carried_out: 2, assigned: 2}
    with: {below: nothing}
    points: 110
    gives: "110"
  - name: ba trong bốn kế hoạch, theo tỷ lệ
    evidence: {carried_out: 3, assigned: 4}
    with: {below: proportion}
    points: 110
    gives: "82.5"
