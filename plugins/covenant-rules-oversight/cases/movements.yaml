rule: oversight.movements
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
cases:
  - name: "3 phong trào trọng tâm"
    says: "Tổ chức, triển khai thực hiện tốt 3 phong trào thi đua (PTTĐ) trọng tâm do Thủ tướng Chính phủ phát động"
    evidence: {launched: 3, planned: 3}
    points: 20
    gives: "20"
  - name: "2 trên 4 chuyên đề"
    evidence: {launched: 2, planned: 4}
    points: 20
    gives: "10"
