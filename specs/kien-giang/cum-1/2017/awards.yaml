# Kiên Giang, emulation cluster no. 1 (five districts), covenant of 2017.
#
# Source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018): "Cụm thi đua số 1 đã suy tôn bình chọn đơn vị dẫn đầu là huyện An Biên với số điểm
# đạt 892,5/1000 điểm chuẩn, đơn vị đạt hạng nhì là huyện An Minh đạt 884,8/1000 điểm chuẩn, cũng tại Hội nghị này Cụm
# thi đua số 1 đã bầu chọn đơn vị huyện An Biên làm Cụm trưởng và huyện Vĩnh Thuận làm Cụm phó". Here the leader is also
# elected head, in bloc no. 1 of the same year it is not: the office follows from a ballot alone.
#
# Our reading: as in bloc no. 1 of the same province the first is proposed for the flag, the second for a
# commendation; this document names the places only. The rules of voting are not printed.
# The sheet is only partly printed, so totals are intervals: flag and commendation stay undecided here, while the
# elections, which the document states, do not.
covenant: kien-giang-cum-1
source: Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)
compare: rounded  # our reading: scores are printed as they were rounded

awards:
  - id: emulation_flag
    title: {vi: Cờ thi đua của UBND tỉnh, en: Emulation flag of the provincial People's Committee}
    when:
      - rank: 1
      - passed: suy-ton  # "Cụm thi đua số 1 đã suy tôn bình chọn đơn vị dẫn đầu"
    # Our reading: one flag for the cluster; two first places would need another vote.
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}
  - id: commendation
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh, en: Commendation by the chairman of the provincial People's Committee}
    when:
      - rank: "<= 2"
      - not: {award: emulation_flag}
    quota: {at_most: 1, order: rank, ties: undecided, unused: lost}

elections:
  - id: next_head
    title: {vi: Trưởng cụm năm 2018, en: Head of the cluster in 2018}
    ballot: cum-truong
    seats: 1
    ties: undecided
  - id: next_deputy
    title: {vi: Phó trưởng cụm năm 2018, en: Deputy head of the cluster in 2018}
    ballot: cum-pho
    seats: 1
    ties: undecided
    when:
      - not: {award: next_head}

# Our reading: the five members vote, more than half of all of them is enough, two thirds must be there.
ballots:
  - id: suy-ton
    title: {vi: Suy tôn đơn vị dẫn đầu, en: Vote on the leading unit}
    members: 5
    denominator: members
    passes: "> 50 %"
    manner: secret
    written: false
    quorum: {share: ">= 2/3", counts: present}
  - id: cum-truong
    title: {vi: Bầu Trưởng cụm, en: Election of the head}
    members: 5
    denominator: members
    passes: "> 50 %"
    manner: open
    written: false
    quorum: {share: ">= 2/3", counts: present}
  - id: cum-pho
    title: {vi: Bầu Phó trưởng cụm, en: Election of the deputy head}
    members: 5
    denominator: members
    passes: "> 50 %"
    manner: open
    written: false
    quorum: {share: ">= 2/3", counts: present}

facts:
  ballots:
    suy-ton: {stated: [an-bien], source: "Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)"}
    cum-truong: {stated: [an-bien], source: "Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)"}
    cum-pho: {stated: [vinh-thuan], source: "Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)"}
