rule: districts.new_countryside_criteria
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "đủ 19 tiêu chí"
    says: "một số xã đạt 19 tiêu chí nông thôn mới và đang lập thủ tục đề nghị công nhận"
    evidence: {met: 19}
    points: 19
    gives: "19"
    printed: {value: 19, decimals: 0, mode: half_up}
  - name: "18 tiêu chí"
    evidence: {met: 18}
    points: 19
    gives: "18"
