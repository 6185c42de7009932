rule: military.support
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: 100 em, mỗi em 500.000 đồng một tháng, là 50.000.000 đồng (tổng không in trong bài)
    says: 100 em học sinh … với mức hỗ trợ 500.000 đồng/em/tháng
    evidence: {pupils: 100, monthly: 500000}
    with: {per: 1, each: 1}
    gives: "50000000"
  - name: 0,1 điểm cho mỗi triệu đồng một tháng
    says: 100 em học sinh … với mức hỗ trợ 500.000 đồng/em/tháng
    evidence: {pupils: 100, monthly: 500000}
    with: {per: 1000000, each: 0.1}
    gives: "5"
