rule: courts.intake_drop
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: giảm 54 vụ; hai số gốc không in, lấy 500 và 446 làm ví dụ
    says: số án Viện Kiểm sát 2 cấp đã thụ lý giảm 54 vụ so 2016
    evidence: {now: 446, before: 500}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "54"
    printed: {value: 54, decimals: 0, mode: half_up}
  - name: nếu gốc là 500 thì giảm 10,8 %
    evidence: {now: 446, before: 500}
    with: {counted_in: percent, per: 1, each: 1}
    gives: "10.8"
  - name: tăng thì không được thưởng
    evidence: {now: 500, before: 446}
    with: {counted_in: cases, per: 1, each: 1}
    gives: "0"
