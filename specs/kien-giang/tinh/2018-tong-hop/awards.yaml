# ILLUSTRATION (minh họa): made-up proposals, five of nine for non-leaders, against the article's goal of 60 %.
# The awards that were conferred already, with the article's 55,31 %, are content 2 of the covenant.
covenant: kien-giang-tong-hop
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
compare: rounded
awards:
  - id: flag
    title: {vi: Cờ thi đua của UBND tỉnh, en: Emulation flag of the province}
    when: [{rank: 1}]
    quota: {at_most: none}
  - id: commendation
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh, en: Commendation by the chairman of the province}
    to: people
    when: [{unit: {points: ">= 50"}}]
    quota: {at_most: none}
shares:
  - id: non_leaders
    title: {vi: "Cá nhân không là lãnh đạo, quản lý", en: People without a leading post}
    of: [commendation]
    non_leaders: ">= 60 %"
    missed: report
facts:
  illustrative: true
  people:
    - {person: p1, title: {vi: Cá nhân 1, en: Person 1}, unit: huyen-b, leader: false}
    - {person: p2, title: {vi: Cá nhân 2, en: Person 2}, unit: huyen-c, leader: false}
    - {person: p3, title: {vi: Cá nhân 3, en: Person 3}, unit: huyen-d, leader: false}
    - {person: p4, title: {vi: Cá nhân 4, en: Person 4}, unit: huyen-a, leader: false}
    - {person: p5, title: {vi: Cá nhân 5, en: Person 5}, unit: huyen-b, leader: false}
    - {person: p6, title: {vi: Cá nhân 6, en: Person 6}, unit: huyen-c, leader: true}
    - {person: p7, title: {vi: Cá nhân 7, en: Person 7}, unit: huyen-d, leader: true}
    - {person: p8, title: {vi: Cá nhân 8, en: Person 8}, unit: huyen-a, leader: true}
    - {person: p9, title: {vi: Cá nhân 9, en: Person 9}, unit: huyen-b, leader: true}
  proposed: {commendation: [p1, p2, p3, p4, p5, p6, p7, p8, p9]}
