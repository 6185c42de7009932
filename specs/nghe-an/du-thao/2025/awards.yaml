# NOT LAW: a draft (dự thảo) put out for comment in September 2025. Unknown: whether it was adopted, and in which words. In force
# since: Quyết định 77/2025/QĐ-UBND of 23.10.2025 on the yearly emulation of Nghệ An, whose tables could not be read, and from 1 January
# 2026 Nghị định 335/2025/NĐ-CP on the rating of bodies and officials.
#
# Nghệ An, draft of 2025 [S24]: 90, 80 and 70 points, each with a floor of 85, 80 and 70 % under every criterion.
#
# Printed: from 90 points, and no criterion under 85 % of its maximum, a unit may be considered and voted on for
# "xuất sắc"; 80 to under 90 with a floor of 80 %; 70 to under 80 with 70 %; under 70 not completed.
# Not printed, decided here: a unit with the points but under the floor gets the next class whose floor it meets,
# in the end the last one. The vote is an award, so that having the class and being voted on stay two things; who
# votes and how is not printed either (here: the emulation council, 90 % of all members, as Decree 91/2017 has it).
covenant: nghe-an-du-thao
source: "[S24] dantri.com.vn 20250920152657467"
compare: rounded
classes:
  - id: xuat-sac
    title: {vi: Hoàn thành xuất sắc nhiệm vụ, en: Excellent}
    points: ">= 90"
    floors: {criteria: 85}
    otherwise: next
  - id: tot
    title: {vi: Hoàn thành tốt nhiệm vụ, en: Good}
    points: "80 ..< 90"
    floors: {criteria: 80}
    otherwise: next
  - id: hoan-thanh
    title: {vi: Hoàn thành nhiệm vụ, en: Completed}
    points: "70 ..< 80"
    floors: {criteria: 70}
    otherwise: next
  - id: khong-hoan-thanh
    title: {vi: Không hoàn thành nhiệm vụ, en: Not completed}
    points: "< 70"
awards:
  - id: cong-nhan-xuat-sac
    title: {vi: Đơn vị hoàn thành xuất sắc nhiệm vụ, en: Voted excellent}
    when:
      - class: xuat-sac
      - passed: bieu-quyet
    quota: {at_most: none}
ballots:
  - id: bieu-quyet
    title: {vi: Hội đồng biểu quyết, en: Vote of the council}
    members: 10
    denominator: members
    passes: ">= 90 %"
    manner: secret
    written: true
    quorum: {share: none}
facts:
  illustrative: true
  ballots:
    bieu-quyet: {present: 8, written: 2, votes: {don-vi-a: 9}}
