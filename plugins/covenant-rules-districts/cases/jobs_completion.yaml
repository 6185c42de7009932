rule: districts.jobs_completion
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
cases:
  - name: "chỉ kế hoạch 12.899 cho đúng tỷ lệ đã in"
    says: "toàn Cụm giải quyết việc làm cho 20.802 lượt lao động đạt 161,27% kế hoạch"
    evidence: {found: 20802, plan: 12899}
    points: 100
    gives: "2080200/12899"
    printed: {value: 161.27, decimals: 2, mode: half_up}
  - name: "kế hoạch tròn 12.900 cho 161,26%"
    says: "toàn Cụm giải quyết việc làm cho 20.802 lượt lao động đạt 161,27% kế hoạch"
    evidence: {found: 20802, plan: 12900}
    points: 100
    gives: "6934/43"
    printed: {value: 161.27, decimals: 2, mode: half_up, agrees: false}
  - name: "kế hoạch 12.898 cho 161,28%"
    says: "toàn Cụm giải quyết việc làm cho 20.802 lượt lao động đạt 161,27% kế hoạch"
    evidence: {found: 20802, plan: 12898}
    points: 100
    gives: "1040100/6449"
    printed: {value: 161.27, decimals: 2, mode: half_up, agrees: false}
