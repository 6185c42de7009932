# Kiên Giang, emulation bloc no. 1, covenant of 2017: who is proposed for what, and who leads the bloc in 2018.
#
# Source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018): "Công an Kiên Giang đạt 986,25/1000 điểm chuẩn, được các thành viên trong Khối thi
# đua số 1 suy tôn đơn vị dẫn đầu ... đề nghị tặng Cờ thi đua của UBND tỉnh; đơn vị Bộ Chỉ huy Quân sự tỉnh ... xếp
# thứ nhì đề nghị Chủ tịch UBND tỉnh tặng Bằng khen"; "đã bầu đơn vị Bộ Chỉ huy Bộ đội Biên phòng tỉnh ... làm Khối
# trưởng và Viện Kiểm sát Nhân dân tỉnh làm Khối phó Khối thi đua số 1 năm 2018". So the first place goes with a flag,
# the second with a commendation, and neither leads the bloc: head and deputy are elected, not derived from ranks.
#
# The document prints no rules of voting and no counts. Whatever had to be decided is marked "our reading".
# The sheet is only partly printed, so totals are intervals: flag and commendation stay undecided here, while the
# elections, which the document states, do not.
covenant: kien-giang-khoi-1
source: Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)
compare: rounded  # our reading: scores are printed as they were rounded

awards:
  - id: emulation_flag
    title: {vi: Cờ thi đua của UBND tỉnh, en: Emulation flag of the provincial People's Committee}
    when:
      - rank: 1
      - passed: suy-ton  # "được các thành viên trong Khối thi đua số 1 suy tôn"
    # Our reading: one flag for the bloc; two first places would need another vote.
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
  - id: commendation
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh, en: Commendation by the chairman of the provincial People's Committee}
    when:
      - rank: "<= 2"
      - not: {award: emulation_flag}
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}

elections:
  - id: next_head
    title: {vi: Trưởng khối năm 2018, en: Head of the bloc in 2018}
    ballot: khoi-truong
    seats: 1
    ties: undecided
  - id: next_deputy
    title: {vi: Phó trưởng khối năm 2018, en: Deputy head of the bloc in 2018}
    ballot: khoi-pho
    seats: 1
    ties: undecided
    when:
      - not: {award: next_head}

# Our reading: the six members vote, more than half of all of them is enough, two thirds must be there.
ballots:
  - id: suy-ton
    title: {vi: Suy tôn đơn vị dẫn đầu, en: Vote on the leading unit}
    members: 6
    denominator: members
    passes: "> 50 %"
    manner: secret
    written: false
    quorum: {share: ">= 2/3", counts: present}
  - id: khoi-truong
    title: {vi: Bầu Trưởng khối, en: Election of the head}
    members: 6
    denominator: members
    passes: "> 50 %"
    manner: open
    written: false
    quorum: {share: ">= 2/3", counts: present}
  - id: khoi-pho
    title: {vi: Bầu Phó trưởng khối, en: Election of the deputy head}
    members: 6
    denominator: members
    passes: "> 50 %"
    manner: open
    written: false
    quorum: {share: ">= 2/3", counts: present}

facts:
  ballots:
    suy-ton: {stated: [cong-an-tinh], source: "Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)"}
    khoi-truong: {stated: [bo-doi-bien-phong], source: "Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)"}
    khoi-pho: {stated: [vien-kiem-sat], source: "Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)"}
