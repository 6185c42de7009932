# Giao ước mẫu cho khối các cơ quan nội chính. Hãy chép thư mục này rồi sửa.
# A covenant to start from, for a bloc of internal-affairs bodies. Copy this folder and edit it.
#
# The three contents are those of Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018). Their points, the criteria,
# the units and all figures are made up: no bloc has signed this.
covenant: khoi-noi-chinh
edition: "2026"
title:
  vi: Giao ước thi đua năm 2026, Khối các cơ quan Nội chính (mẫu, số liệu minh họa)
  en: Emulation covenant of 2026, bloc of the internal-affairs bodies (a sample with made-up figures)
source: Giao ước mẫu
scale: 1000
year: {from: 2026-01-01, to: 2026-12-31}
rounding: {decimals: 2, mode: half_up, at: total}
ranking: {method: competition, precision: rounded, ties: shared, tie_breakers: [{points: "1"}]}
when_missing: pending

measures:
  party_class:
    title: {vi: Xếp loại tổ chức đảng, en: Class of the Party organisation}
    unit: level
    names: [không hoàn thành, hoàn thành, hoàn thành tốt, hoàn thành xuất sắc]
  disciplined:
    title: {vi: Số cán bộ bị kỷ luật, en: Staff disciplined}
    unit: count
    low: 0
    high: 1000
  new_members:
    title: {vi: Tỷ lệ hoàn thành kế hoạch kết nạp đảng viên, en: New Party members against the plan}
    unit: percent
    low: 0
    high: 1000
    decimals: 1
  models:
    title: {vi: Số điển hình tiên tiến được nhân rộng, en: Good examples spread}
    unit: count
    low: 0
    high: 1000
  late_reports:
    title: {vi: Số báo cáo thi đua gửi chậm, en: Emulation reports sent late}
    unit: count
    low: 0
    high: 100

contents:
  - id: "1"
    title: {vi: Thực hiện nhiệm vụ chính trị được giao, en: Assigned political tasks}
    points: 700
    # Mỗi cơ quan đăng ký bốn chỉ tiêu của ngành mình trong registrations.yaml; điểm và mức thưởng như nhau.
    # Each body registers four indicators of its sector in registrations.yaml, for the same points and bonus.
    criteria:
      - id: "1.1"
        title: {vi: Chỉ tiêu thứ nhất, en: First target}
        points: 175
        limits: {bonus: 10}
        registered: {unfilled: pending, bounded: true, with: {below: proportion, each: 1, per: registered}}
      - id: "1.2"
        title: {vi: Chỉ tiêu thứ hai, en: Second target}
        points: 175
        limits: {bonus: 10}
        registered: {unfilled: pending, bounded: true, with: {below: proportion, each: 1, per: registered}}
      - id: "1.3"
        title: {vi: Chỉ tiêu thứ ba, en: Third target}
        points: 175
        limits: {bonus: 10}
        registered: {unfilled: pending, bounded: true, with: {below: proportion, each: 1, per: registered}}
      - id: "1.4"
        title: {vi: Chỉ tiêu thứ tư, en: Fourth target}
        points: 175
        limits: {bonus: 10}
        registered: {unfilled: pending, bounded: true, with: {below: proportion, each: 1, per: registered}}

  - id: "2"
    title: {vi: "Xây dựng Đảng, chính quyền, đoàn thể", en: "Building the Party, the authority and the mass organisations"}
    points: 200
    criteria:
      - id: "2.1"
        title: {vi: "Thực hiện nghị quyết của Đảng, pháp luật của Nhà nước", en: Carrying out resolutions and laws}
        points: 30
        graded: 0.5
      - id: "2.2"
        title: {vi: Thực hiện dân chủ ở cơ sở, en: Democracy at the workplace}
        points: 30
        graded: 0.5
      - id: "2.3"
        title: {vi: Xây dựng tổ chức đảng, en: The Party organisation}
        points: 40
        rule: core.levels
        with: {levels: {hoàn thành xuất sắc: 40, hoàn thành tốt: 35, hoàn thành: 25, không hoàn thành: 0}}
        from: {level: party_class}
      - id: "2.4"
        title: {vi: "Giữ kỷ luật, kỷ cương", en: Discipline}
        points: 50
        rule: core.declining
        with: {each: 5}
        from: {count: disciplined}
      - id: "2.5"
        title: {vi: Phát triển đảng viên, en: New Party members}
        points: 50
        rule: core.achievement
        with: {target: 100}
        from: {actual: new_members}

  - id: "3"
    title: {vi: "Công tác thi đua, khen thưởng", en: Emulation and commendation work}
    points: 100
    criteria:
      - id: "3.1"
        title: {vi: Tổ chức phong trào thi đua, en: Emulation movements}
        points: 40
        graded: 0.5
      - id: "3.2"
        title: {vi: Nhân rộng điển hình tiên tiến, en: Spreading good examples}
        points: 30
        rule: core.achievement
        with: {target: 3}
        from: {actual: models}
      - id: "3.3"
        title: {vi: Chế độ báo cáo, en: Reporting}
        points: 30
        rule: core.declining
        with: {each: 5}
        from: {count: late_reports}
