rule: oversight.registration
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
cases:
  - name: "đúng hạn"
    says: "Các đơn vị trong Khối đã tham gia Giao ước thi đua của Khối đầy đủ, nghiêm túc"
    evidence: {days_late: 0}
    with: {each: 2}
    points: 15
    gives: "15"
  - name: "trễ 3 ngày"
    evidence: {days_late: 3}
    with: {each: 2}
    points: 15
    gives: "9"
  - name: "trễ 8 ngày thì hết điểm, không âm"
    evidence: {days_late: 8}
    with: {each: 2}
    points: 15
    gives: "0"
