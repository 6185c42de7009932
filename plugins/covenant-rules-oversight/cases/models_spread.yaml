rule: oversight.models_spread
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
cases:
  - name: "nhân rộng 3 mô hình"
    says: "phát hiên, bồi dưỡng … điển hình tiên tiến, người tốt, việc tốt chưa nhiều"
    evidence: {spread: 3}
    with: {each: 0.5}
    gives: "1.5"
