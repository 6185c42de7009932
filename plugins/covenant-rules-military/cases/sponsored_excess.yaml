# "vượt 20%" of a count: exactly 20 per cent needs a target of 100/1.2 = 83.33 pupils, and there is none.
# Only the nearest whole number, 83, still rounds to the printed 20; the round targets beside it do not.
rule: military.sponsored_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: chỉ tiêu 80 em thì vượt 25 %, không phải 20 %
    says: nhận đỡ đầu được 100 em học sinh …, vượt 20% chỉ tiêu thi đua
    evidence: {pupils: 100}
    with: {target: 80, counted_in: percent, per: 1, each: 1}
    gives: "25"
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: chỉ tiêu 85 em thì vượt 17,65 %, không phải 20 %
    says: nhận đỡ đầu được 100 em học sinh …, vượt 20% chỉ tiêu thi đua
    evidence: {pupils: 100}
    with: {target: 85, counted_in: percent, per: 1, each: 1}
    gives: 1500/85
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: chỉ tiêu 84 em thì vượt 19,05 %, không phải 20 %
    says: nhận đỡ đầu được 100 em học sinh …, vượt 20% chỉ tiêu thi đua
    evidence: {pupils: 100}
    with: {target: 84, counted_in: percent, per: 1, each: 1}
    gives: 1600/84
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: chỉ tiêu 82 em thì vượt 21,95 %, không phải 20 %
    says: nhận đỡ đầu được 100 em học sinh …, vượt 20% chỉ tiêu thi đua
    evidence: {pupils: 100}
    with: {target: 82, counted_in: percent, per: 1, each: 1}
    gives: 1800/82
    printed: {value: 20, decimals: 0, mode: half_up, agrees: false}
  - name: chỉ tiêu 83 em thì vượt 20,48 %, chỉ bằng 20 % khi làm tròn
    says: nhận đỡ đầu được 100 em học sinh …, vượt 20% chỉ tiêu thi đua
    evidence: {pupils: 100}
    with: {target: 83, counted_in: percent, per: 1, each: 1}
    gives: 1700/83
    printed: {value: 20, decimals: 0, mode: half_up}
  - name: chỉ tiêu 80 em thì vượt đúng 20 em, nếu “20%” viết nhầm cho “20 em”
    says: nhận đỡ đầu được 100 em học sinh …, vượt 20% chỉ tiêu thi đua
    evidence: {pupils: 100}
    with: {target: 80, counted_in: pupils, per: 1, each: 1}
    gives: "20"
    printed: {value: 20, decimals: 0, mode: half_up}
  - name: dưới chỉ tiêu thì không vượt
    evidence: {pupils: 79}
    with: {target: 80, counted_in: percent, per: 1, each: 1}
    gives: "0"
