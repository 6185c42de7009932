# Kiên Giang, the whole province, first half of 2018: emulation measured at mid-year.
#
# What a reader learns: half a year is judged by half of the year's plan. Retail sales stand at 50,16 % of the plan of
# 2018 and are on time, although 50,16 of 100 looks like half a success. "Tăng" is something else again: growth on the
# same months of 2017, which has a line of its own. "Giảm cả 3 tiêu chí" is not met where accidents and injuries fell and
# deaths rose. Of the individuals awarded 55,31 % lead nobody, and the aim is 60 %: short by 4,69 percentage points, so
# the criterion gives nothing. And blocs of agencies, which have no exports or schools, stand beside clusters of
# districts, because contents that do not apply to them are left out and the others scaled up.
#
# Source: Thi đua 6 tháng của Kiên Giang (18/07/2018), the article of 18.07.2018 on the half-year. It prints results of the province and no
# sheet: no contents, points or rules. All of the frame is our reading; nobody but this project stands for it.
covenant: kien-giang-tinh
edition: "2018, 6 tháng đầu năm"
title:
  vi: Thi đua 6 tháng đầu năm 2018, tỉnh Kiên Giang (minh họa, có số liệu giả định)
  en: Emulation in the first half of 2018, Kiên Giang province (an illustration, with made-up figures)
source: 5 nhiệm vụ, giải pháp đẩy mạnh công tác thi đua, khen thưởng 6 tháng cuối năm 2018, ngày 18.07.2018
scale: 100  # our reading
year: {from: 2018-01-01, to: 2018-06-30}  # "6 tháng đầu năm"
rounding: {decimals: 2, mode: half_up, at: total}  # our reading: most figures are printed with two decimals
ranking: {method: competition, precision: rounded, ties: shared}  # our reading
when_missing: pending

measures:
  # Of trade, budget and visitors the document prints per cent, and neither plan nor result. So the year's plan and the
  # same period of 2017 are measures of one value, 100 or (visitors are whole numbers) 1000, that nobody reports.
  year_plan:
    title: {vi: "Kế hoạch cả năm, lấy bằng 100", en: "The year's plan, taken as 100"}
    unit: money
    low: 100
    high: 100
  same_period:
    title: {vi: "Cùng kỳ năm trước, lấy bằng 100", en: "The same period of the year before, taken as 100"}
    unit: money
    low: 100
    high: 100
  visitors_year_plan:
    title: {vi: "Kế hoạch lượt khách cả năm, lấy bằng 1000", en: "Visitors planned for the year, taken as 1000"}
    unit: count
    low: 1000
    high: 1000
  visitors_same_period:
    title: {vi: "Lượt khách cùng kỳ năm trước, lấy bằng 1000", en: "Visitors in the same period, taken as 1000"}
    unit: count
    low: 1000
    high: 1000
  individuals_awarded:
    title: {vi: "Số cá nhân được khen, lấy bằng 10 000", en: "Individuals awarded, taken as 10 000"}
    unit: count
    low: 10000
    high: 10000
  gross_product:
    title: {vi: "Tổng sản phẩm, cùng kỳ bằng 100", en: "Gross product, the same period being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  retail_of_plan:
    title: {vi: "Bán lẻ và dịch vụ, kế hoạch năm bằng 100", en: "Retail and services, the year's plan being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  retail_of_last_year:
    title: {vi: "Bán lẻ và dịch vụ, cùng kỳ bằng 100", en: "Retail and services, the same period being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  exports_of_plan:
    title: {vi: "Xuất khẩu, kế hoạch năm bằng 100", en: "Exports, the year's plan being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  exports_of_last_year:
    title: {vi: "Xuất khẩu, cùng kỳ bằng 100", en: "Exports, the same period being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  imports_of_plan:
    title: {vi: "Nhập khẩu, kế hoạch năm bằng 100", en: "Imports, the year's plan being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  imports_of_last_year:
    title: {vi: "Nhập khẩu, cùng kỳ bằng 100", en: "Imports, the same period being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  budget_of_plan:
    title: {vi: "Thu ngân sách, dự toán năm bằng 100", en: "Budget revenue, the year's estimate being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  budget_of_last_year:
    title: {vi: "Thu ngân sách, cùng kỳ bằng 100", en: "Budget revenue, the same period being 100"}
    unit: money
    low: 0
    high: 1000
    decimals: 2
  visitors_of_plan:
    title: {vi: "Lượt khách, kế hoạch năm bằng 1000", en: "Visitors, the year's plan being 1000"}
    unit: count
    low: 0
    high: 10000
  visitors_of_last_year:
    title: {vi: "Lượt khách, cùng kỳ bằng 1000", en: "Visitors, the same period being 1000"}
    unit: count
    low: 0
    high: 10000
  foreign_visitors_of_plan:
    title: {vi: "Khách quốc tế, kế hoạch năm bằng 1000", en: "International visitors, the year's plan being 1000"}
    unit: count
    low: 0
    high: 10000
  foreign_visitors_of_last_year:
    title: {vi: "Khách quốc tế, cùng kỳ bằng 1000", en: "International visitors, the same period being 1000"}
    unit: count
    low: 0
    high: 10000
  non_leaders_awarded:
    title: {vi: "Cá nhân không là lãnh đạo, trong 10 000 người được khen", en: "Non-leaders among 10 000 individuals awarded"}
    unit: count
    low: 0
    high: 10000
  communes_and_wards:
    title: {vi: "Số xã, phường, thị trấn", en: "Communes, wards and townships"}
    unit: count
    low: 0
    high: 1000
  leading_unit_chosen:
    title: {vi: Đã bình xét và suy tôn đơn vị dẫn đầu, en: A leading unit was chosen}
    unit: yes_no
  covenant_kept:
    title: {vi: Tỷ lệ nội dung giao ước đã ký được thực hiện, en: Share of the signed covenant carried out}
    unit: percent
    low: 0
    high: 100
    decimals: 2

contents:
  # Our reading: at mid-year half of the year's plan is due (`{sum: {year_plan: 0.5}}`), and gives all points of a
  # criterion. Growth on the same period gives a bonus: 0,1 points for each 10 %, parts counted.
  - id: "1"
    title: {vi: Phát triển kinh tế, en: Economy}
    points: 30
    limits: {bonus: 3}
    not_applicable: rescale
    criteria:
      # "Tổng sản phẩm trên địa bàn (GRDP) 6 tháng đầu năm 2018 tăng 8,52% so cùng kỳ"; the target is not printed.
      - id: "1.1"
        title: {vi: Tốc độ tăng tổng sản phẩm trên địa bàn, en: Growth of the gross product}
        points: 6
        rule: districts.gross_product_growth
        with: {target: registered}
        from: {product: gross_product, before: same_period}
      # "tổng mức bán lẻ hàng hóa và doanh thu dịch vụ ước đạt 50,16% kế hoạch và tăng 14,65% so cùng kỳ"
      - id: "1.2"
        title: {vi: Bán lẻ hàng hóa và doanh thu dịch vụ, en: Retail sales and services}
        points: 5
        lines:
          - award: districts.retail
            from: {sold: retail_of_plan, plan: {sum: {year_plan: 0.5}}}
          - bonus: districts.retail_growth
            with: {per: 10, each: 0.1}
            from: {sold: retail_of_last_year, before: same_period}
      # "Tổng kim ngạch xuất khẩu ước đạt 51,71% kế hoạch và tăng 45,03% so cùng kỳ"
      - id: "1.3"
        title: {vi: Kim ngạch xuất khẩu, en: Exports}
        points: 5
        lines:
          - award: districts.exports
            from: {exported: exports_of_plan, plan: {sum: {year_plan: 0.5}}}
          - bonus: districts.exports_growth
            with: {per: 10, each: 0.1}
            from: {exported: exports_of_last_year, before: same_period}
      # "tổng kim ngạch nhập khẩu ước đạt đạt 74% kế hoạch và giảm 1,12% so cùng kỳ". The document does not say whether
      # fewer imports are wanted. Our reading: the plan is to be reached, and a fall is no fault.
      - id: "1.4"
        title: {vi: Kim ngạch nhập khẩu, en: Imports}
        points: 3
        lines:
          - award: districts.imports
            from: {imported: imports_of_plan, plan: {sum: {year_plan: 0.5}}}
          - bonus: districts.imports_fall
            with: {per: 10, each: 0.1}
            from: {imported: imports_of_last_year, before: same_period}
      # "Tổng thu ngân sách ước đạt 57,75% dự toán Hội đồng nhân dân tỉnh giao, tăng 15,35% so cùng kỳ"
      - id: "1.5"
        title: {vi: Tổng thu ngân sách, en: Budget revenue}
        points: 6
        lines:
          - award: districts.budget_revenue
            from: {collected: budget_of_plan, plan: {sum: {year_plan: 0.5}}}
          - bonus: districts.budget_revenue_growth
            with: {per: 10, each: 0.1}
            from: {collected: budget_of_last_year, before: same_period}
      # "Tổng lượt khách đến tham quan, du lịch 3,83 triệu lượt, đạt 54,1% kế hoạch, tăng 21,2% so cùng kỳ"
      - id: "1.6"
        title: {vi: Lượt khách du lịch, en: Visitors}
        points: 3
        lines:
          - award: districts.visitors
            from: {received: visitors_of_plan, plan: {sum: {visitors_year_plan: 0.5}}}
          - bonus: districts.visitors_growth
            with: {per: 10, each: 0.1}
            from: {received: visitors_of_last_year, before: visitors_same_period}
      # "khách quốc tế 308 ngàn lượt, đạt 71,8% kế hoạch, tăng 59,8% so với cùng kỳ"
      - id: "1.7"
        title: {vi: Khách quốc tế, en: International visitors}
        points: 2
        lines:
          - award: districts.visitors
            from: {received: foreign_visitors_of_plan, plan: {sum: {visitors_year_plan: 0.5}}}
          - bonus: districts.visitors_growth
            with: {per: 10, each: 0.1}
            from: {received: foreign_visitors_of_last_year, before: visitors_same_period}

  - id: "2"
    title: {vi: "Văn hóa - xã hội, trật tự, nông thôn mới", en: "Society, order, new countryside"}
    points: 40
    limits: {bonus: 3}
    not_applicable: rescale
    criteria:
      # "có 232 trường đạt chuẩn quốc gia, đạt 34,52%, tăng 31 trường so với năm học trước"; the target is not printed.
      - id: "2.1"
        title: {vi: Trường đạt chuẩn quốc gia, en: Schools of national standard}
        points: 5
        lines:
          - award: districts.standard_schools
            with: {target: registered}
            from: {standard: districts.schools_standard, schools: districts.schools}
          - bonus: districts.standard_schools_added
            with: {each: 0.02}
            from: {standard: districts.schools_standard, before: districts.schools_standard_before}
      # "có 602 đơn vị, trường học đạt chuẩn xanh - sạch - đẹp và an toàn, đạt tỷ lệ 87,75% so với tổng số toàn tỉnh"
      - id: "2.2"
        title: {vi: "Trường xanh - sạch - đẹp và an toàn", en: "Green, clean and safe schools"}
        points: 5
        rule: districts.green_schools
        with: {target: registered}
        from: {green: districts.schools_green, schools: districts.schools_and_units}
      # "có 145/145 xã, phường, thị trấn đạt chuẩn quốc gia về phổ cập giáo dục tiểu học đúng độ tuổi": all, or nothing.
      - id: "2.3"
        title: {vi: Phổ cập giáo dục tiểu học đúng độ tuổi, en: Universal primary education}
        points: 5
        rule: districts.universal_primary
        from: {reached: districts.communes_universal, communes: communes_and_wards}
      # "khống chế kịp thời không để dịch bệnh xảy ra trên diện rộng"
      - id: "2.4"
        title: {vi: Không để dịch bệnh xảy ra trên diện rộng, en: No widespread disease}
        points: 5
        rule: districts.no_epidemic
        from: {outbreaks: districts.outbreaks}
      # "giải quyết việc làm cho 19.972 lượt người lao động đạt 57,06% kế hoạch, tăng 3.604 lượt lao động so cùng kỳ"
      - id: "2.5"
        title: {vi: Giải quyết việc làm, en: Jobs}
        points: 5
        lines:
          - award: districts.jobs
            from: {found: districts.jobs_found, plan: {sum: {districts.jobs_plan: 0.5}}}
          - bonus: districts.jobs_added
            with: {per: 1000, each: 0.1}
            from: {found: districts.jobs_found, before: districts.jobs_before}
      # "Tội phạm về trật tự xã hội xảy ra 497 vụ, tăng 44 vụ so với cùng kỳ"
      - id: "2.6"
        title: {vi: Kéo giảm tội phạm về trật tự xã hội, en: Fewer offences}
        points: 5
        limits: {floor: -2}  # our reading: a rise costs points of other criteria too
        lines:
          - award: police.crime
            with: {drop: 0}
            from: {now: police.offences, before: police.offences_before}
          - penalty: police.crime_rise
            at_most: 2
            with: {counted_in: percent, per: 10, each: 0.5}
            from: {now: police.offences, before: police.offences_before}
      # "Tai nạn giao thông đã xảy ra 101 vụ (giảm 10 vụ), làm chết 73 người (tăng 14 người), bị thương 65 người, (giảm 12
      # người)". All three must fall, as in the covenants of the province's clusters of 2017.
      - id: "2.7"
        title: {vi: Giảm tai nạn giao thông cả 3 tiêu chí, en: "Traffic accidents: all three measures reduced"}
        points: 5
        rule: districts.traffic
        with: {none_left: met}
        from:
          accidents: districts.accidents
          deaths: districts.deaths
          injuries: districts.injuries
          accidents_before: districts.accidents_before
          deaths_before: districts.deaths_before
          injuries_before: districts.injuries_before
      # "đã công nhận thêm 9 xã nông thôn mới, nâng tổng số lên 49/118 xã, chiếm 41,5%"; the target is not printed.
      - id: "2.8"
        title: {vi: Xây dựng nông thôn mới, en: New countryside}
        points: 5
        lines:
          - award: districts.new_countryside
            with: {target: registered}
            from: {recognised: districts.communes_recognised, communes: districts.communes}
          - bonus: districts.new_countryside_added
            with: {each: 0.1}
            from: {recognised: districts.communes_recognised, before: districts.communes_recognised_before}

  - id: "3"
    title: {vi: "Công tác thi đua, khen thưởng", en: Emulation and commendation work}
    points: 20
    criteria:
      # "Tổ chức, triển khai thực hiện tốt 3 phong trào thi đua (PTTĐ) trọng tâm do Thủ tướng Chính phủ phát động"
      - id: "3.1"
        title: {vi: Thực hiện 3 phong trào thi đua trọng tâm, en: The three central movements}
        points: 8
        rule: oversight.movements
        from: {launched: oversight.themes_launched, planned: oversight.themes_planned}
      # "cá nhân không là lãnh đạo, quản lý chiếm 55,31%"; "phấn đấu đạt từ 60% so với tổng số cá nhân được khen thưởng"
      - id: "3.2"
        title: {vi: Khen thưởng cá nhân không là lãnh đạo, en: Individuals awarded who lead nobody}
        points: 8
        rule: oversight.non_leaders
        with: {target: 60}
        from: {not_leading: non_leaders_awarded, individuals: individuals_awarded}
      # "đã tặng 118 Bằng khen của Chủ tịch UBND tỉnh cho 56 tập thể, 62 cá nhân"; "Khen cấp nhà nước, tổng số 82 tập thể,
      # cá nhân, trong đó 74 Danh hiệu vinh dự Nhà nước Bà mẹ Việt Nam anh hùng và 08 Cờ thi đua của Chính phủ"
      - id: "3.3"
        title: {vi: "Khen thưởng cấp tỉnh, cấp Nhà nước", en: Awards of the province and the State}
        points: 4
        combine: sum
        lines:
          - award: oversight.commendations
            points: 2
            at_most: 2
            with: {each: 0.02}
            from: {collectives: oversight.awarded_collectives, individuals: oversight.awarded_individuals}
          - award: oversight.state_awards
            points: 2
            at_most: 2
            with: {each: 0.05}
            from: {titles: oversight.honorary_titles, flags: oversight.government_flags}

  # "Đẩy mạnh hoạt động của các cụm, khối thi đua ..., nhất là các hoạt động thực hiện các nội dung giao ước thi đua đã ký
  # kết; tăng cường công tác trao đổi kinh nghiệm ..., thực hiện tốt việc bình xét, suy tôn đơn vị dẫn đầu"
  - id: "4"
    title: {vi: "Hoạt động của cụm, khối thi đua", en: Work of the clusters and blocs}
    points: 10
    not_applicable: rescale
    criteria:
      - id: "4.1"
        title: {vi: Thực hiện nội dung giao ước đã ký kết, en: The signed covenant carried out}
        points: 4
        rule: core.percentage
        from: {value: covenant_kept}
      - id: "4.2"
        title: {vi: "Trao đổi kinh nghiệm, giao lưu điển hình", en: Exchange of experience}
        points: 3
        rule: oversight.exchange
        from: {attended: oversight.exchanges_attended, held: oversight.exchanges_held}
      - id: "4.3"
        title: {vi: "Bình xét, suy tôn đơn vị dẫn đầu", en: A leading unit chosen}
        points: 3
        rule: core.yes_no
        with: {yes: 3, no: 0}
        from: {met: leading_unit_chosen}
