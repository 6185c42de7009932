# Bắc Giang, emulation bloc of the provincial internal-affairs agencies, 2019 (seven units).
#
# What a reader learns: what becomes of a year whose rules come late and whose one flag everybody wants. The bloc adopted
# its score sheet on 24/7/2019, after 204 of the year's 365 days; whoever had planned by then had planned without it. All
# seven units registered for the flag, which one can get, so registration decides nothing. And what seven units all do
# (a plan, a theme, a registration) gives each of them the same points: it separates nobody.
#
# Source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019), the article of 01/08/2019 on the half-year meeting. "Hội nghị cũng đã thông qua bảng điểm
# xếp loại thi đua": the sheet was adopted and is not printed. The frame below is our reading of what the article names;
# nobody but this project stands for it.
covenant: bac-giang-noi-chinh
edition: "2019, thông qua ngày 24/7/2019"
title:
  vi: Giao ước thi đua năm 2019, Khối thi đua các cơ quan Nội chính tỉnh Bắc Giang (minh họa, có số liệu giả định)
  en: Emulation covenant of 2019, bloc of the internal-affairs agencies of Bắc Giang province (an illustration, with made-up figures)
source: Sơ kết Khối Nội chính Bắc Giang (01/08/2019)
scale: 100  # our reading
year: {from: 2019-01-01, to: 2019-12-31}
rounding: {decimals: 2, mode: half_up, at: total}  # our reading
ranking: {method: competition, precision: rounded, ties: shared}  # our reading
when_missing: pending

measures:
  # The rule `oversight.participation` counts members; of itself a unit reports one of one, or none.
  member:
    title: {vi: Đơn vị thành viên, en: Member of the bloc}
    unit: count
    low: 1
    high: 1
  movement_planned:
    title: {vi: Đã xây dựng kế hoạch thực hiện phong trào thi đua, en: Has a plan for the movement}
    unit: count
    low: 0
    high: 1
  title_registered:
    title: {vi: Đã đăng ký danh hiệu thi đua, en: Has registered for a title}
    unit: count
    low: 0
    high: 1

contents:
  # "xác định các nội dung, chỉ tiêu, bám sát yêu cầu, nhiệm vụ chính trị của từng ngành": each agency has its own targets,
  # of which none is printed. Our reading: five, of 12 points each; whoever passes them earns no more.
  - id: "1"
    title: {vi: Nhiệm vụ chính trị của từng ngành, en: Political tasks of each branch}
    points: 60
    limits: {bonus: 0}
    criteria:
      - id: "1.1"
        title: {vi: Chỉ tiêu thứ nhất của ngành, en: First target of the branch}
        points: 12
        limits: {bonus: 0}
        registered: {unfilled: pending, bounded: true}
      - id: "1.2"
        title: {vi: Chỉ tiêu thứ hai của ngành, en: Second target of the branch}
        points: 12
        limits: {bonus: 0}
        registered: {unfilled: pending, bounded: true}
      - id: "1.3"
        title: {vi: Chỉ tiêu thứ ba của ngành, en: Third target of the branch}
        points: 12
        limits: {bonus: 0}
        registered: {unfilled: pending, bounded: true}
      - id: "1.4"
        title: {vi: Chỉ tiêu thứ tư của ngành, en: Fourth target of the branch}
        points: 12
        limits: {bonus: 0}
        registered: {unfilled: pending, bounded: true}
      - id: "1.5"
        title: {vi: Chỉ tiêu thứ năm của ngành, en: Fifth target of the branch}
        points: 12
        limits: {bonus: 0}
        registered: {unfilled: pending, bounded: true}

  # "thực tốt các công tác thi đua khác như: Thi đua thực hành tiết kiệm chống lãng phí, đẩy lùi tệ nạn tham nhũng; thi đua đẩy
  # mạnh cải cách hình chính tư pháp; đổi mới công tác thi đua, khen thưởng và nhân rộng điển hình tiên tiến"
  - id: "2"
    title: {vi: Các công tác thi đua khác, en: Other emulation work}
    points: 20
    criteria:
      - id: "2.1"
        title: {vi: "Thực hành tiết kiệm, chống lãng phí", en: Thrift against waste}
        points: 5
        rule: oversight.thrift
        from: {saved: oversight.money_saved, planned: oversight.saving_planned}
      - id: "2.2"
        title: {vi: Đẩy lùi tệ nạn tham nhũng, en: No corruption}
        points: 5
        rule: oversight.none_allowed
        from: {cases: oversight.corruption_cases}
      - id: "2.3"
        title: {vi: Đẩy mạnh cải cách hành chính tư pháp, en: Reform of judicial administration}
        points: 5
        rule: oversight.administrative_reform
        from: {reached: oversight.reform_reached, possible: oversight.reform_possible}
      - id: "2.4"
        title: {vi: Nhân rộng điển hình tiên tiến, en: Good examples}
        points: 5
        rule: oversight.models
        with: {target: 5}
        from: {found: oversight.models_found}

  - id: "3"
    title: {vi: Tổ chức phong trào thi đua, en: The movement itself}
    points: 20
    criteria:
      # "7/7 đơn vị trong khối đã xây dựng kế hoạch thực hiện PTTĐ"
      - id: "3.1"
        title: {vi: Xây dựng kế hoạch thực hiện phong trào thi đua, en: Plan for the movement}
        points: 5
        rule: oversight.participation
        from: {joined: movement_planned, members: member}
      # "Khẩu hiệu chung của khối ‘‘Kỷ cương, liêm chính, hành động, sáng tạo, bứt phá, hiệu quả’’", and a theme of each unit
      - id: "3.2"
        title: {vi: "Chủ đề thi đua của đơn vị, theo khẩu hiệu chung của Khối", en: A theme under the bloc's slogan}
        points: 5
        rule: oversight.common_theme
        from: {organised: oversight.common_theme_organised}
      # "có 7/7 đơn vị trong Khối đăng ký danh hiệu thi đua “Cờ thi đua của UBND tỉnh”"
      - id: "3.3"
        title: {vi: Đăng ký danh hiệu thi đua, en: Registration for a title}
        points: 5
        rule: oversight.participation
        from: {joined: title_registered, members: member}
      # "trên cơ sở báo cáo của các cơ quan, đơn vị thành viên trong Khối": how many were due and in time is not printed.
      - id: "3.4"
        title: {vi: Chế độ báo cáo, en: Reports}
        points: 5
        rule: oversight.reports
        from: {in_time: oversight.reports_in_time, due: oversight.reports_due}
