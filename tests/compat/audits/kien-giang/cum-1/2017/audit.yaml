# Every figure that the article prints, held against arithmetic and against the sheet beside this file.
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
title:
  vi: Số liệu công bố của Cụm thi đua số 1 tỉnh Kiên Giang, năm 2017
  en: Published figures of cluster no. 1 of Kiên Giang province, 2017
sheet: ../../../../../../specs/kien-giang/cum-1/2017/covenant.yaml
figures:
  - id: "1"
    says: "Cụm thi đua số 1 gồm 5 huyện: An Minh (Cụm trưởng), An Biên (Cụm phó), U Minh Thượng, Vĩnh Thuận và Gò Quao"
    units: {met: 5, of: 5, lists: [[An Minh, An Biên, U Minh Thượng, Vĩnh Thuận, Gò Quao]]}
    expect: exact
  - id: "2"
    says: Về nội dung 1 … gồm 22 tiêu chí; Nội dung 2 … với 4 tiêu chí
    words: {}
    expect: not_checkable
    because: {vi: văn bản không in điểm chuẩn của nội dung 1 và 2, en: the standard points of contents 1 and 2 are not printed}
  - id: "3"
    says: Tổng thu ngân sách trên địa bàn 5 huyện … 192,583 tỷ đồng đạt 141,29% kế hoạch giao
    completion: {actual: 192.583, percent: 141.29}
    expect: implied
  - id: 4-go-quao
    says: huyện Gò Quao vượt 50,8%
    excess: {target: 100, by: 50.8, reading: relative}
    expect: implied
    because:
      vi: vượt so với kế hoạch; hoàn thành 150,8 % kế hoạch. 141,29 % của cả Cụm nằm giữa các huyện
      en: above the plan; 150.8 % of the plan is done. The cluster's 141.29 % lies between its districts
  - id: 4-vinh-thuan
    says: huyện Vĩnh Thuận vượt 44%
    excess: {target: 100, by: 44, reading: relative}
    expect: implied
  - id: 4-u-minh-thuong
    says: huyện U Minh Thượng vượt 39,74%
    excess: {target: 100, by: 39.74, reading: relative}
    expect: implied
  - id: "5"
    says: có 4/5 đơn vị đạt từ 80% trở lên
    all_of: {of: 4, test: ">= 80"}
    expect: not_checkable
  - id: "6"
    says: giải quyết việc làm cho 20.802 lượt lao động đạt 161,27% kế hoạch
    completion: {actual: 20802, percent: 161.27}
    expect: implied
  - id: 6-so-tron
    says: 20.802 lượt lao động đạt 161,27% kế hoạch
    completion: {actual: 20802, plan: 12900, percent: 161.27}
    expect: fails
    because:
      vi: thử với kế hoạch tròn 12 900 thì chỉ đạt 161,26 %; chỉ 12 899 cho 161,27 %
      en: the round plan of 12 900 gives 161.26 %; only 12 899 gives 161.27 %
  - id: 7-vinh-thuan
    says: huyện Vĩnh Thuận vượt 107,4%
    excess: {target: 100, by: 107.4, reading: relative}
    expect: implied
    because:
      vi: vượt trên 100 % không thể là điểm % của một tỷ lệ
      en: an excess above 100 % cannot be points of a rate
  - id: 7-u-minh-thuong
    says: huyện U Minh Thượng vượt 98,9%
    excess: {target: 100, by: 98.9, reading: relative}
    expect: implied
  - id: 7-an-minh
    says: huyện An Minh vượt 88,2%
    excess: {target: 100, by: 88.2, reading: relative}
    expect: implied
  - id: 8-u-minh-thuong
    says: tỷ lệ ấp đạt chuẩn văn hoá … huyện U Minh Thượng vượt 23,4%
    excess: {by: 23.4}
    expect: ambiguous
  - id: 8-an-minh
    says: tỷ lệ ấp đạt chuẩn văn hoá … huyện An Minh vượt 7,69%
    excess: {by: 7.69}
    expect: ambiguous
    because:
      vi: 7,69 % là 1/13, ví dụ 70 % so với 65 % là vượt 7,69 % của chỉ tiêu, hay 5 điểm %
      en: 7.69 % is 1/13; 70 % against 65 % is 7.69 % of the target, or 5 points
  - id: "9"
    says: huyện An Minh đạt 121,39%, huyện An Biên đạt 110,45%, huyện U Minh Thượng đạt 100,7%
    all_of: {of: 3, test: ">= 100", values: [121.39, 110.45, 100.7]}
    expect: exact
    because:
      vi: “3/5 đơn vị … đạt và vượt chỉ tiêu”; đây là mức hoàn thành chỉ tiêu, khác với tỷ lệ tham gia trên 70 %
      en: "“3/5 units met or passed the target”; these are completions of a target, unlike the coverage above 70 %"
  - id: "10"
    says: có 2/5 đơn vị là huyện Gò Quao và An Biên giảm tai nạn giao thông cả 3 tiêu chí so năm 2016
    all_of: {of: 3, test: "< 0"}
    expect: not_checkable
  - id: "11"
    says: 2 đơn vị là huyện An Minh và Vĩnh Thuận cả 7 tổ chức chính trị- xã hội đạt từ loại tốt trở lên
    all_of: {of: 7, test: ">= 1"}
    expect: not_checkable
  - id: "12"
    says: có 3/5 đơn vị có mức điểm trên 60/100 điểm chuẩn
    all_of: {of: 3, test: "> 60"}
    expect: not_checkable
  - id: "13"
    says: huyện An Biên với số điểm đạt 892,5/1000 …, đơn vị đạt hạng nhì là huyện An Minh đạt 884,8/1000 điểm chuẩn
    order: {values: [892.5, 884.8]}
    expect: exact
    because:
      vi: cách nhau 7,7 điểm; không mức vượt cao nhất nào được in là của An Biên
      en: 7.7 points apart; none of the highest excesses that are printed is An Biên's
  - id: 13-an-bien
    says: huyện An Biên với số điểm đạt 892,5/1000 điểm chuẩn
    score: {unit: an-bien, points: 892.5}
    expect: implied
  - id: 13-an-minh
    says: huyện An Minh đạt 884,8/1000 điểm chuẩn
    score: {unit: an-minh, points: 884.8}
    expect: implied
  - id: "14"
    says: bầu chọn đơn vị huyện An Biên làm Cụm trưởng và huyện Vĩnh Thuận làm Cụm phó
    words: {}
    expect: not_checkable
