# Every figure of the province's half-year report of 2018. There is no sheet: figures are held against arithmetic alone.
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
title:
  vi: Số liệu công bố của tỉnh Kiên Giang, 6 tháng đầu năm 2018
  en: Published figures of Kiên Giang province, first half of 2018
figures:
  - id: 1-grdp
    says: Tổng sản phẩm trên địa bàn (GRDP) … tăng 8,52% so cùng kỳ
    change: {percent: 8.52}
    expect: not_checkable
  - id: 1-ban-le
    says: tổng mức bán lẻ hàng hóa … ước đạt 50,16% kế hoạch
    completion: {percent: 50.16}
    expect: not_checkable
  - id: 1-ban-le-tang
    says: tổng mức bán lẻ hàng hóa … tăng 14,65% so cùng kỳ
    change: {percent: 14.65}
    expect: not_checkable
  - id: 1-xuat-khau
    says: Tổng kim ngạch xuất khẩu ước đạt 51,71% kế hoạch
    completion: {percent: 51.71}
    expect: not_checkable
  - id: 1-xuat-khau-tang
    says: Tổng kim ngạch xuất khẩu … tăng 45,03% so cùng kỳ
    change: {percent: 45.03}
    expect: not_checkable
  - id: 1-nhap-khau
    says: tổng kim ngạch nhập khẩu ước đạt đạt 74% kế hoạch
    completion: {percent: 74}
    expect: not_checkable
  - id: 1-nhap-khau-giam
    says: tổng kim ngạch nhập khẩu … giảm 1,12% so cùng kỳ
    change: {percent: -1.12}
    expect: not_checkable
  - id: 1-ngan-sach
    says: Tổng thu ngân sách ước đạt 57,75% dự toán Hội đồng nhân dân tỉnh giao
    completion: {percent: 57.75}
    expect: not_checkable
  - id: 1-ngan-sach-tang
    says: Tổng thu ngân sách … tăng 15,35% so cùng kỳ
    change: {percent: 15.35}
    expect: not_checkable
  - id: "2"
    says: 232 trường đạt chuẩn quốc gia, đạt 34,52%
    ratio: {count: 232, percent: 34.52}
    expect: implied
  - id: "3"
    says: 232 trường đạt chuẩn quốc gia …, tăng 31 trường so với năm học trước
    change: {now: 232, delta: 31}
    expect: implied
  - id: "4"
    says: 602 đơn vị, trường học đạt chuẩn xanh - sạch - đẹp và an toàn, đạt tỷ lệ 87,75% so với tổng số toàn tỉnh
    ratio: {count: 602, percent: 87.75}
    expect: truncated
    because:
      vi: 602/686 làm tròn là 87,76; tổng số 686 khác tổng số 672 trường ở câu trước
      en: 602/686 rounds to 87.76; the base of 686 is not the 672 schools of the sentence before
  - id: "5"
    says: 145/145 xã, phường, thị trấn đạt chuẩn quốc gia về phổ cập giáo dục tiểu học
    ratio: {count: 145, base: 145, percent: 100}
    expect: exact
  - id: 6-ke-hoach
    says: Tổng lượt khách … 3,83 triệu lượt, đạt 54,1% kế hoạch
    completion: {actual: 3.83, percent: 54.1}
    expect: implied
  - id: 6-cung-ky
    says: Tổng lượt khách … 3,83 triệu lượt …, tăng 21,2% so cùng kỳ
    change: {now: 3.83, percent: 21.2}
    expect: implied
  - id: 7-ke-hoach
    says: khách quốc tế 308 ngàn lượt, đạt 71,8% kế hoạch
    completion: {actual: 308, percent: 71.8, rounded: true}
    expect: implied
  - id: 7-cung-ky
    says: khách quốc tế 308 ngàn lượt …, tăng 59,8% so với cùng kỳ
    change: {now: 308, percent: 59.8, rounded: true}
    expect: implied
  - id: "8"
    says: giải quyết việc làm cho 19.972 lượt người lao động đạt 57,06% kế hoạch
    completion: {actual: 19972, percent: 57.06}
    expect: implied
    because:
      vi: văn bản không in kế hoạch, và 6 số nguyên cùng khớp; số tròn duy nhất trong đó là 35 000
      en: the plan is not printed and 6 whole numbers fit; the only round one among them is 35 000
  - id: 8-so-tron
    says: 19.972 lượt người lao động đạt 57,06% kế hoạch
    completion: {actual: 19972, plan: 35000, percent: 57.06}
    expect: exact
    because:
      vi: thử với kế hoạch 35 000, số tròn duy nhất khớp
      en: tried with a plan of 35 000, the only round number that fits
  - id: "9"
    says: 19.972 lượt người lao động …, tăng 3.604 lượt lao động so cùng kỳ
    change: {now: 19972, delta: 3604}
    expect: implied
  - id: "10"
    says: Tội phạm về trật tự xã hội xảy ra 497 vụ, tăng 44 vụ so với cùng kỳ
    change: {now: 497, delta: 44}
    expect: implied
  - id: "11"
    says: 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12 người)
    all_of: {of: 3, test: "< 0", values: [-10, 14, -12], holds: false}
    expect: exact
    because:
      vi: số người chết tăng, nên không giảm cả 3 tiêu chí; văn bản cũng không nói là giảm cả 3
      en: deaths rose, so not all three fell; nor does the document say that they did
  - id: 11-vu
    says: 101 vụ (giảm 10 vụ)
    change: {now: 101, delta: -10}
    expect: implied
  - id: 11-chet
    says: làm chết 73 người (tăng 14 người)
    change: {now: 73, delta: 14}
    expect: implied
  - id: 11-bi-thuong
    says: bị thương 65 người, (giảm 12 người)
    change: {now: 65, delta: -12}
    expect: implied
  - id: "12"
    says: nâng tổng số lên 49/118 xã, chiếm 41,5%
    ratio: {count: 49, base: 118, percent: 41.5}
    expect: exact
  - id: 12-them
    says: công nhận thêm 9 xã nông thôn mới, nâng tổng số lên 49
    change: {now: 49, delta: 9}
    expect: implied
  - id: "13"
    says: 118 Bằng khen … cho 56 tập thể, 62 cá nhân
    sum: {parts: [56, 62], total: 118}
    expect: exact
  - id: "14"
    says: tổng số 82 tập thể, cá nhân, trong đó 74 … và 08 Cờ thi đua của Chính phủ
    sum: {parts: [74, 08], total: 82}
    expect: exact
  - id: "15"
    says: cá nhân không là lãnh đạo, quản lý chiếm 55,31%
    ratio: {percent: 55.31}
    expect: not_checkable
    because:
      vi: không in số cá nhân; so với mục tiêu từ 60 % thì còn thiếu 4,69 điểm %
      en: the number of persons is not printed; 4.69 points are missing to the aim of 60 %
