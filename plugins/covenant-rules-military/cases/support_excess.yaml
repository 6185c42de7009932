# The other reading of "500.000 đồng/em/tháng, vượt 20%": 500 000/1.2 = 416 666.67 đồng, no whole amount,
# and the round amounts beside it do not give 20 per cent.
rule: military.support_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: nếu đăng ký 400.000 đồng thì vượt 25 %, không phải 20 %
    says: với mức hỗ trợ 500.000 đồng/em/tháng, vượt 20% chỉ tiêu thi đua
    evidence: {monthly: 500000}
    with: {target: 400000, per: 1, each: 1}
    gives: "25"
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: nếu đăng ký 420.000 đồng thì vượt 19,05 %, không phải 20 %
    says: với mức hỗ trợ 500.000 đồng/em/tháng, vượt 20% chỉ tiêu thi đua
    evidence: {monthly: 500000}
    with: {target: 420000, per: 1, each: 1}
    gives: 400/21
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: nếu đăng ký 450.000 đồng thì vượt 11,11 %, không phải 20 %
    says: với mức hỗ trợ 500.000 đồng/em/tháng, vượt 20% chỉ tiêu thi đua
    evidence: {monthly: 500000}
    with: {target: 450000, per: 1, each: 1}
    gives: 100/9
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: dưới mức đăng ký thì không vượt
    evidence: {monthly: 300000}
    with: {target: 400000, per: 1, each: 1}
    gives: "0"
