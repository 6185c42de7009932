# ILLUSTRATION (minh họa): a province's half-year summary. `covenant-rules papers` writes it as tong-hop.docx.
#
# The four districts, their plans and their figures are made up so that their sums give the totals and the per cent
# that the article prints. Amounts of money, ceilings, rules and points are ours.
covenant: kien-giang-tong-hop
edition: "2018"
title: {vi: Giao ước thi đua năm 2018 của các huyện (minh họa), en: Emulation covenant of the districts 2018 (illustrative)}
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
scale: 100
year: {from: 2018-01-01, to: 2018-12-31}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  retail: {title: {vi: Tổng mức bán lẻ và dịch vụ (tỷ đồng), en: Retail sales and services (billion đồng)}, unit: money, low: 0, high: 1000000, merge: sum}
  retail_before: {title: {vi: Tổng mức bán lẻ và dịch vụ năm trước (tỷ đồng), en: Retail sales and services last year (billion đồng)}, unit: money, low: 0, high: 1000000, merge: sum}
  exports: {title: {vi: Kim ngạch xuất khẩu (nghìn USD), en: Exports (thousand USD)}, unit: money, low: 0, high: 10000000, merge: sum}
  exports_before: {title: {vi: Kim ngạch xuất khẩu năm trước (nghìn USD), en: Exports last year (thousand USD)}, unit: money, low: 0, high: 10000000, merge: sum}
  revenue: {title: {vi: Thu ngân sách (triệu đồng), en: Budget revenue (million đồng)}, unit: money, low: 0, high: 100000000, merge: sum}
  revenue_before: {title: {vi: Thu ngân sách năm trước (triệu đồng), en: Budget revenue last year (million đồng)}, unit: money, low: 0, high: 100000000, merge: sum}
  visitors: {title: {vi: Số lượt khách du lịch, en: Visitors}, unit: count, low: 0, high: 100000000}
  visitors_before: {title: {vi: Số lượt khách du lịch năm trước, en: Visitors last year}, unit: count, low: 0, high: 100000000}
  jobs: {title: {vi: Số lượt lao động có việc làm, en: Jobs found}, unit: count, low: 0, high: 1000000}
  jobs_before: {title: {vi: Số lượt lao động có việc làm năm trước, en: Jobs found last year}, unit: count, low: 0, high: 1000000}
  standard_schools: {title: {vi: Số trường đạt chuẩn quốc gia, en: Schools of national standard}, unit: count, low: 0, high: 10000}
  standard_schools_before: {title: {vi: Số trường đạt chuẩn quốc gia năm trước, en: Schools of national standard last year}, unit: count, low: 0, high: 10000}
  schools: {title: {vi: Số trường học, en: Schools}, unit: count, low: 0, high: 10000}
  offences: {title: {vi: Số vụ phạm tội về trật tự xã hội, en: Offences against social order}, unit: count, low: 0, high: 10000}
  offences_before: {title: {vi: Số vụ phạm tội về trật tự xã hội năm trước, en: Offences against social order last year}, unit: count, low: 0, high: 10000}
  accidents: {title: {vi: Số vụ tai nạn giao thông, en: Traffic accidents}, unit: count, low: 0, high: 10000}
  accidents_before: {title: {vi: Số vụ tai nạn giao thông năm trước, en: Traffic accidents last year}, unit: count, low: 0, high: 10000}
contents:
  - id: "1"
    title: {vi: Kinh tế - xã hội, en: Economy and society}
    points: 100
    criteria:
      - id: "1.1"
        title: {vi: Tổng mức bán lẻ và dịch vụ, en: Retail sales and services}
        points: 15
        indicator: {figure: retail, better: higher}
        with: {target: registered, below: proportion}
      - id: "1.2"
        title: {vi: Kim ngạch xuất khẩu, en: Exports}
        points: 15
        indicator: {figure: exports, better: higher}
        with: {target: registered, below: proportion}
      - id: "1.3"
        title: {vi: Thu ngân sách, en: Budget revenue}
        points: 15
        indicator: {figure: revenue, better: higher}
        with: {target: registered, below: proportion}
      - id: "1.4"
        title: {vi: Số lượt khách du lịch, en: Visitors}
        points: 15
        indicator: {figure: visitors, better: higher}
        with: {target: registered, below: proportion}
      - id: "1.5"
        title: {vi: Số lượt lao động có việc làm, en: Jobs found}
        points: 10
        indicator: {figure: jobs, better: higher}
        with: {target: registered, below: proportion}
      - id: "1.6"
        title: {vi: Số trường đạt chuẩn quốc gia, en: Schools of national standard}
        points: 10
        indicator: {figure: {ratio: {of: standard_schools, to: schools, if_zero: 100}, low: 0, high: 100}, better: higher}
        with: {target: 35, below: proportion}
      - id: "1.7"
        title: {vi: Số vụ phạm tội về trật tự xã hội, en: Offences against social order}
        points: 10
        indicator: {figure: offences, better: lower}
        with: {target: registered, below: nothing}
      - id: "1.8"
        title: {vi: Số vụ tai nạn giao thông, en: Traffic accidents}
        points: 10
        indicator: {figure: accidents, better: lower}
        with: {target: registered, below: nothing}
