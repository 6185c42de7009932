rule: oversight.commendations
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "56 tập thể và 62 cá nhân"
    says: "đã tặng 118 Bằng khen của Chủ tịch UBND tỉnh cho 56 tập thể, 62 cá nhân"
    evidence: {collectives: 56, individuals: 62}
    with: {each: 1}
    gives: "118"
    printed: {value: 118, decimals: 0, mode: half_up}
  - name: "8 tập thể và 81 cá nhân, tổng không in"
    says: "đã tặng Bằng khen cho 8 tập thể, 81 cá nhân có thành tích xuất sắc trong phong trào"
    evidence: {collectives: 8, individuals: 81}
    with: {each: 1}
    gives: "89"
