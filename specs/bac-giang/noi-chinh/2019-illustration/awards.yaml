# Bắc Giang 2019: seven units registered for one flag. `awards` reports the conflict.
#
# Source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019): "có 7/7 đơn vị trong Khối đăng ký danh hiệu thi đua “Cờ thi đua của UBND tỉnh”".
# Our reading: one flag for the bloc, to the first place; the document gives no quota. "Bảng điểm xếp loại thi đua" says that
# there are classes; which, and from how many points, is our reading too.
covenant: bac-giang-noi-chinh
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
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
      - registered: emulation_flag
      - rank: 1
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
facts:
  registered:
    emulation_flag: [bo-chi-huy-quan-su, thi-hanh-an-dan-su, cong-an-tinh, thanh-tra-tinh, toa-an, vien-kiem-sat, so-tu-phap]
