# Nam Định, emulation bloc of the provincial internal-affairs agencies, 2023 (six units).
#
# What a reader learns: how a bloc is scored that prints hardly a number. "Không có vụ án nào quá thời hạn" is a line of
# which one case takes all points, and a second case takes no more. "Xếp thứ nhất toàn quốc" is a place in a list that
# others keep, and "một trong 2 đơn vị đứng đầu" is met without knowing which of the two. What is done to 100 % cannot be
# passed, so it earns no bonus. And movements count by how many were launched, which says nothing of their effect.
#
# Source: Thi đua Khối Nội chính Nam Định (23/02/2024), the article of 23/02/2024. It prints no sheet, points, quota or total: "thống nhất xây dựng
# các tiêu chí thi đua" is all. The frame is our reading; nobody but this project stands for it.
covenant: nam-dinh-noi-chinh
edition: "2023"
title:
  vi: Giao ước thi đua năm 2023, Khối thi đua các cơ quan Nội chính tỉnh Nam Định (minh họa, có số liệu giả định)
  en: Emulation covenant of 2023, bloc of the internal-affairs agencies of Nam Định province (an illustration, with made-up figures)
source: Phát huy hiệu quả phong trào thi đua Khối các cơ quan Nội chính, ngày 23/02/2024
scale: 100  # our reading
year: {from: 2023-01-01, to: 2023-12-31}
rounding: {decimals: 2, mode: half_up, at: total}  # our reading
ranking: {method: competition, precision: rounded, ties: shared}  # our reading
when_missing: pending

contents:
  # "hoàn thành xuất sắc nhiệm vụ chuyên môn của mỗi cơ quan, đơn vị. Nổi bật là: ..." Our reading: four results of each
  # agency, of 15 points each; they stand in registrations.yaml.
  - id: "1"
    title: {vi: Nhiệm vụ chuyên môn của mỗi cơ quan, en: Professional tasks of each agency}
    points: 60
    limits: {bonus: 0}  # what is done to 100 %, or has no case at all, cannot be passed
    criteria:
      - id: "1.1"
        title: {vi: Kết quả thứ nhất, en: First result}
        points: 15
        registered: {unfilled: pending, bounded: true}
      - id: "1.2"
        title: {vi: Kết quả thứ hai, en: Second result}
        points: 15
        registered: {unfilled: pending, bounded: true}
      - id: "1.3"
        title: {vi: Kết quả thứ ba, en: Third result}
        points: 15
        registered: {unfilled: pending, bounded: true}
      - id: "1.4"
        title: {vi: Kết quả thứ tư, en: Fourth result}
        points: 15
        registered: {unfilled: pending, bounded: true}

  - id: "2"
    title: {vi: Phát động và hưởng ứng phong trào thi đua, en: Movements launched and joined}
    points: 25
    criteria:
      # "các đơn vị đã kịp thời phát động và hưởng ứng các phong trào thi đua do Trung ương, UBND tỉnh Nam Định phát động như:",
      # and eight are named. Our reading: these eight are what was to be joined.
      - id: "2.1"
        title: {vi: "Hưởng ứng phong trào do Trung ương, tỉnh phát động", en: Movements of the State and the province joined}
        points: 15
        rule: oversight.movements
        from: {launched: oversight.themes_launched, planned: oversight.themes_planned}
      # "Đồng thời tổ chức phong trào thi đua trong từng đơn vị". The rule is that of the agency's sector, so it is registered.
      - id: "2.2"
        title: {vi: Phong trào thi đua của đơn vị, en: Movements of the agency itself}
        points: 10
        registered: {unfilled: pending, bounded: true}

  - id: "3"
    title: {vi: "Tham mưu, xây dựng điển hình", en: "Advice, good examples"}
    points: 15
    criteria:
      # "kịp thời tham mưu cho Ban Thường vụ, Thường trực Tỉnh ủy ban hành nhiều văn bản chỉ đạo quan trọng": no number.
      - id: "3.1"
        title: {vi: Tham mưu ban hành văn bản chỉ đạo, en: Advice on directives}
        points: 10
        rule: oversight.legal_documents
        from: {in_time: oversight.documents_in_time, planned: oversight.documents_planned}
      # "xây dựng gương điển hình tiên tiến và những nhân tố mới ... để nhân rộng": no number. Our reading: five are enough.
      - id: "3.2"
        title: {vi: Xây dựng điển hình tiên tiến, en: Good examples}
        points: 5
        rule: oversight.models
        with: {target: 5}
        from: {found: oversight.models_found}
