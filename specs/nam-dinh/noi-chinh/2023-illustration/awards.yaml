# Nam Định 2023: whom the bloc proposes.
#
# Source: Thi đua Khối Nội chính Nam Định (23/02/2024): "thống nhất xây dựng các tiêu chí thi đua để có căn cứ đánh giá, bình xét", "đề nghị biểu
# dương, khen thưởng". Neither awards nor classes nor quotas are printed: all of this is our reading, with one flag for the
# first place and one commendation for the second, as in the bloc of Kiên Giang.
covenant: nam-dinh-noi-chinh
source: Thi đua Khối Nội chính Nam Định (23/02/2024)
compare: rounded
classes:
  - {id: xuat-sac, title: {vi: Xuất sắc, en: Excellent}, points: ">= 90"}
  - {id: tot, title: {vi: Tốt, en: Good}, points: "80 ..< 90"}
  - {id: kha, title: {vi: Khá, en: Fair}, points: "65 ..< 80"}
  - {id: trung-binh, title: {vi: Trung bình, en: Average}, points: "< 65"}
awards:
  - id: emulation_flag
    title: {vi: Cờ thi đua của UBND tỉnh, en: Emulation flag of the provincial People's Committee}
    when:
      - rank: 1
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
  - id: commendation
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh, en: Commendation by the chairman of the provincial People's Committee}
    when:
      - rank: "<= 2"
      - not: {award: emulation_flag}
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
