rule: oversight.thrift
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
cases:
  - name: "đạt kế hoạch"
    says: "thi đua thực hành tiết kiệm chống lãng phí, đẩy lùi tệ nạn tham nhũng"
    evidence: {saved: 500, planned: 500}
    points: 110
    gives: "110"
  - name: "một nửa kế hoạch"
    evidence: {saved: 250, planned: 500}
    points: 110
    gives: "55"
