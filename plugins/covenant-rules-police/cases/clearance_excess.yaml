rule: police.clearance_excess
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: khám phá 796/867 vụ vượt 75 là 16,8 điểm %
    says: điều tra khám phá 796/867 vụ … đạt 91,8% vượt 16,8% so chỉ tiêu đăng ký thi đua
    evidence: {solved: 796, received: 867}
    with: {target: 75, per: 1, each: 1}
    gives: 14575/867
    printed: {value: 16.8, decimals: 1, mode: half_up}
  - name: nửa điểm cho mỗi 2 điểm %, tính cả phần lẻ
    evidence: {solved: 80, received: 100}
    with: {target: 75, per: 2, each: 0.5}
    gives: "1.25"
  - name: đúng chỉ tiêu thì chưa vượt
    evidence: {solved: 75, received: 100}
    with: {target: 75, per: 1, each: 1}
    gives: "0"
  - name: không có vụ nào thì không vượt
    evidence: {solved: 0, received: 0}
    with: {target: 75, per: 1, each: 1}
    gives: "0"
