rule: police.clearance
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: khám phá 796/867 vụ, tỷ lệ tính trên 100
    says: điều tra khám phá 796/867 vụ … đạt 91,8%
    evidence: {solved: 796, received: 867}
    with: {target: 100, below: proportion}
    points: 100
    gives: 79600/867
    printed: {value: 91.8, decimals: 1, mode: half_up}
  - name: khám phá 796/867 vụ, đạt chỉ tiêu 75
    says: đạt 91,8% vượt 16,8% so chỉ tiêu đăng ký thi đua
    evidence: {solved: 796, received: 867}
    with: {target: 75, below: nothing}
    points: 110
    gives: "110"
  - name: đúng 75 %, 3 trong 4 vụ, là đạt
    evidence: {solved: 3, received: 4}
    with: {target: 75, below: nothing}
    points: 110
    gives: "110"
  - name: dưới 75 % một vụ trong 1000
    evidence: {solved: 749, received: 1000}
    with: {target: 75, below: nothing}
    points: 110
    gives: "0"
  - name: 30 % so với chỉ tiêu 75 được 30/75 điểm chuẩn
    evidence: {solved: 30, received: 100}
    with: {target: 75, below: proportion}
    points: 110
    gives: "44"
  - name: không có vụ nào thì coi như đạt
    evidence: {solved: 0, received: 0}
    with: {target: 75, below: nothing}
    points: 110
    gives: "110"
