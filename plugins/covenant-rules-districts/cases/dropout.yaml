rule: districts.dropout
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "đúng mức kế hoạch ở cả hai cấp"
    says: "các đơn vị trong Cụm đều giảm tỷ lệ trẻ em bỏ học bậc tiểu học và trung học cơ sở trên địa bàn theo kế hoạch"
    evidence: {primary: 0.1, lower_secondary: 1.5}
    with: {primary_at_most: 0.1, lower_secondary_at_most: 1.5}
    points: 25
    gives: "25"
  - name: "chỉ một cấp cao hơn kế hoạch 0,01% thì không đạt"
    evidence: {primary: 0.1, lower_secondary: 1.51}
    with: {primary_at_most: 0.1, lower_secondary_at_most: 1.5}
    points: 25
    gives: "0"
  - name: "cấp kia cũng vậy"
    evidence: {primary: 0.11, lower_secondary: 1.5}
    with: {primary_at_most: 0.1, lower_secondary_at_most: 1.5}
    points: 25
    gives: "0"
