# A policy that uses every key of awards.yaml and every kind of condition, on the bloc of tests/load/forms/sheet.py.
covenant: vi-du
compare: rounded
source: văn bản
vetoed: thap
withdrawal: stay
disqualification: move_up
classes:
  - id: cao
    title: {vi: Cao, en: High}
    points: ">= 20"
    floors: {criteria: 50, contents: 60.5}
    when: [{reported: tong-ket}]
    otherwise: next
    source: điều 1
    quota:
      percent: 20
      of: class giua
      counted: after
      rounding: down
      order: points
      ties: none
      unused: lost
      within: group
      except_groups: [nhan]
      at_least: 1
      exception: {percent: 25}
  - {id: giua, title: {vi: Giữa, en: Middle}, points: "10 ..< 20"}
  - {id: thap, title: {vi: Thấp, en: Low}, points: "< 10"}
unclassified:
  - {id: moi, title: {vi: Mới, en: New}, when: [{months: "< 6"}], pending: true}
vetoes:
  - {id: vi-pham, title: {vi: Vi phạm, en: Violation}, when: [{violation: [nang, any]}], source: điều 2}
conditions:
  - id: tot
    title: {vi: Tốt, en: Good}
    when:
      - points: 20
      - points: {of: "1", is: ">= 10"}
      - percent: {of: "1.1", is: "> 50"}
      - weakest: {of: criteria, is: ">= 40"}
      - without_bonus: ">= 1"
      - measure: {of: registration.days_late, is: 0}
      - any: [{rank: "<= 2"}, {all: [{group: nhom}, {class: cao}]}]
      - not: {veto: any}
awards:
  - id: co
    title: {vi: Cờ, en: Flag}
    when: [{rank: 1}, {registered: co}, {holds: tot}, {passed: suy-ton}, {earlier: {award: co, running: 2}}]
    to: units
    quota: {at_most: 1, order: votes, ballot: suy-ton, ties: undecided, unused: bang-khen}
    source: điều 3
  - id: bang-khen
    title: {vi: Bằng khen, en: Commendation}
    when: [{not: {award: co}}, {earlier: {award: bang-khen, within: 3}}]
    quota:
      by_class: {cao: {at_most: 2}, giua: {percent: 50}, thap: {at_most: 1}}
      of: number 10
      rounding: half_up
      order: rank
      ties: all
      unused: lost
  - id: ca-nhan
    title: {vi: Cá nhân, en: People}
    to: people
    when: [{leader: false}, {unit: {class: [cao, giua]}}, {not: {award: [bang-khen, co]}}]
    quota: {at_most: none}
elections:
  - id: khoi-truong
    title: {vi: Khối trưởng, en: Head}
    ballot: bau
    seats: 1
    ties: undecided
    when: [{not: {violation: any}}]
    source: điều 4
ballots:
  - id: suy-ton
    title: {vi: Suy tôn, en: Vote}
    members: 6
    denominator: members
    passes: "> 50 %"
    manner: secret
    written: false
    quorum: {share: ">= 2/3", counts: present}
    source: điều 5
  - id: bau
    title: {vi: Bầu, en: Election}
    members: 6
    denominator: present_and_written
    passes: ">= 2/3"
    manner: open
    written: true
    quorum: {share: none}
reports:
  - {id: tong-ket, title: {vi: Tổng kết, en: Final report}, due: 2026-12-05}
shares:
  - {id: ty-le, title: {vi: Tỷ lệ, en: Share}, of: [ca-nhan], non_leaders: ">= 50 %", missed: cut, source: điều 6}
facts:
  registered: {co: [so-noi-vu]}
  violations: [{unit: so-noi-vu, kind: nang, note: ghi, source: văn bản}]
  earlier: [{unit: so-noi-vu, award: co, year: 2024, source: văn bản}]
  reports: {tong-ket: {so-noi-vu: 2026-12-01}}
  groups: {nhom: [so-noi-vu, so-tai-chinh], nhan: [so-noi-vu]}
  staff: {so-noi-vu: 30}
  people: [{person: lan, title: {vi: Lan, en: Lan}, unit: so-noi-vu, leader: false}]
  proposed: {ca-nhan: [lan]}
  ballots:
    suy-ton: {present: 6, spoilt: 1, votes: {so-noi-vu: 5}, source: văn bản}
    bau: {stated: [so-tai-chinh], illustrative: true, written: 1}
  withdrawn: [{unit: so-noi-vu, because: xin rút, from: co, source: văn bản}]
  disqualified: [{unit: so-tai-chinh, because: gian dối}]
  decided: [{unit: so-noi-vu, class: cao, authority: UBND tỉnh, because: bão lụt}]
  exceptions:
    - {quota: cao, because: vượt, authority: UBND tỉnh, percent: 25}
  illustrative: false
