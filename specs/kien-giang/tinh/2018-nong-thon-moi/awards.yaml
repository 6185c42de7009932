# ILLUSTRATION (minh họa): the article reports commendations for 8 collectives and 81 people, and names none.
# The conditions and the two people here are made up.
covenant: kien-giang-nong-thon-moi
source: Thi đua 6 tháng của Kiên Giang (18/07/2018)
compare: rounded
awards:
  - id: collective
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh cho tập thể, en: The provincial chairman's commendation of a collective}
    when: [{points: ">= 80"}]
    quota: {at_most: none}
  - id: personal
    title: {vi: Bằng khen của Chủ tịch UBND tỉnh cho cá nhân, en: The provincial chairman's commendation of a person}
    to: people
    when: [{unit: {points: ">= 50"}}]
    quota: {at_most: none}
facts:
  illustrative: true
  people:
    - {person: ca-nhan-1, title: {vi: Cá nhân 1, en: Person 1}, unit: huyen-a, leader: false}
    - {person: ca-nhan-2, title: {vi: Cá nhân 2, en: Person 2}, unit: huyen-b, leader: false}
  proposed:
    personal: [ca-nhan-1, ca-nhan-2]
