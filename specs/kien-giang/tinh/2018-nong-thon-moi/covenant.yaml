# ILLUSTRATION (minh họa): the movement for new rural communes, at the middle of 2018.
#
# The article gives its name, 9 communes recognised since January, and 49 of 118 in all. The four districts and their
# figures are made up to give those sums. The dates, targets, rules and points are made up too.
covenant: kien-giang-nong-thon-moi
edition: "2016-2020"
title: {vi: Cả nước chung sức xây dựng nông thôn mới (minh họa), en: The whole country builds a new countryside (illustrative)}
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
themed: true
year: {from: 2016-01-01, to: 2020-12-31}
scale: 100
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared}
when_missing: pending
measures:
  added: {title: {vi: Số xã được công nhận thêm từ đầu năm, en: Communes recognised since January}, unit: count, low: 0, high: 200, part_of: recognised}
  recognised: {title: {vi: Số xã nông thôn mới, en: New rural communes}, unit: count, low: 0, high: 200, part_of: communes}
  communes: {title: {vi: Số xã, en: Communes}, unit: count, low: 0, high: 200}
contents:
  - id: "1"
    title: {vi: Xây dựng nông thôn mới, en: A new countryside}
    points: 100
    criteria:
      - id: "1.1"
        title: {vi: Xã được công nhận thêm, en: Communes newly recognised}
        points: 40
        indicator: {figure: added, better: higher}
        with: {target: 4, below: proportion}
      - id: "1.2"
        title: {vi: Tỷ lệ xã nông thôn mới, en: Share of new rural communes}
        points: 60
        indicator:
          figure: {ratio: {of: recognised, to: communes, if_zero: 0}, low: 0, high: 100}
          better: higher
        with: {target: 50, below: proportion}
