# A made-up year with every key that the general terms, and the terms of awards, put into words.
covenant:
  covenant: k
  edition: "2026"
  title: Khối
  scale: 100
  year: {from: "2026-01-01", to: "2026-12-31"}
  registration_due: "2026-02-15"
  rounding: {decimals: 1, mode: half_up, at: criterion, and_total: true}
  ranking: {method: dense, precision: exact, ties: shared, tie_breakers: [penalty, {points: "1.1"}]}
  when_missing: pending
  periods:
    - {id: h1, title: H1, weight: 1, valid: {from: "2026-01-01", to: "2026-06-30"}}
    - {id: h2, title: H2, weight: 2, valid: {from: "2026-07-01", to: "2026-12-31"}}
  corrects: {final: self}
  tasks: {work: {title: Tasks, each_fault: 25, none_assigned: 0}}
  posts: {clerk: ["1.3"], head: ["1.4"]}
  measures:
    late: {title: Late, unit: count, low: 0, high: 9, merge: sum}
    mark_a: {title: Mark of An, unit: points, low: 0, high: 10, juror: a}
    mark_b: {title: Mark of Binh, unit: points, low: 0, high: 10, juror: b}
  contents:
    - id: "1"
      title: Work
      points: 80
      criteria:
        - id: "1.1"
          title: Reports
          points: 40
          when_invalid: zero
          limits: {floor: 0}
          lines:
            - {award: core.full}
            - {penalty: core.per_case, with: {each: 1}, from: {count: late}, when_missing: zero, when_invalid: not_classified}
            - {penalty: core.banded, with: {table: {"0": 0, otherwise: 1}}, from: {value: registration.days_late}}
        - {id: "1.2", title: Jury, points: 10, when_missing: zero, rule: core.proportional, with: {target: 10, exceed: stop}, from: {actual: {mean: [mark_a, mark_b]}}}
        - {id: "1.3", title: Files, points: 10, graded: 1, not_applicable: rescale}
        - {id: "1.4", title: Plans, points: 20, graded: 1, not_applicable: drop}
    - id: "2"
      title: Own targets
      points: 20
      when_missing: not_classified
      criteria:
        - {id: "2.1", title: Own, points: 10, registered: {unfilled: zero, floors: {target: 2}, bounded: true}}
        - {id: "2.2", title: Tasks, points: 10, rule: core.proportional, with: {target: 100, exceed: stop}, from: {actual: work.quality}}
registrations:
  covenant: k
  units:
    - unit: a
      title: An
      signed: "2026-02-20"
      post: clerk
      active: {from: "2026-03-01"}
      slots:
        "2.1": {rule: core.target_met, with: {target: 3, better: lower}, from: {actual: late}, when_missing: zero, when_invalid: pending}
    - {unit: b, title: Binh, signed: "2026-02-01", post: {h1: clerk, h2: head}, ranked: false, because: guest}
    - {unit: c, title: Chau, signed: "2026-02-01", post: head, merged_from: [east, west], former_names: {east: East}, shares: {west: 40}}
awards:
  covenant: k
  compare: rounded
  vetoed: poor
  withdrawal: move_up
  disqualification: stay
  vetoes: [{id: grave, title: Grave, when: [{violation: ky-luat}]}]
  unclassified: [{id: new, title: New, when: [{months: "< 6"}], pending: true}]
  conditions: [{id: tidy, title: Tidy, when: [{measure: {of: late@h1, is: "<= 1"}}, {reported: summary}]}]
  reports: [{id: summary, title: Summary, due: "2026-12-15"}]
  classes:
    - id: good
      title: Good
      points: ">= 80"
      floors: {criteria: 50, contents: 60}
      otherwise: next
      quota: {share: 1/3, of: "class good, fair", counted: after, rounding: down, order: points, ties: all, unused: lost}
    - {id: fair, title: Fair, points: "50 ..< 80", when: [{holds: tidy}], otherwise: poor}
    - {id: poor, title: Poor, points: "< 50"}
  awards:
    - id: flag
      title: Flag
      when: [{rank: "<= 3"}, {any: [{all: [{class: good}, {passed: vote}]}, {not: {without_bonus: "< 90"}}]}]
      quota: {at_most: 1, exception: {at_most: 2}, order: votes, ballot: vote, ties: undecided, unused: letter}
    - id: letter
      title: Letter
      when: [{not: {award: flag}}]
      quota: {percent: 30, of: ranked, rounding: half_up, at_least: 1, within: all, order: rank, ties: none, unused: lost}
    - id: local
      title: Local
      when: []
      quota: {at_most: 1, within: group, except_groups: [hills], order: listed, ties: none, unused: lost}
    - id: merit
      title: Merit
      to: people
      when: [{unit: {rank: 1}}]
      quota: {by_class: {good: {percent: 50}, fair: {at_most: 1}, poor: {at_most: 1}}, of: people, rounding: ceiling, order: listed, ties: none, unused: lost}
    - {id: thanks, title: Thanks, to: people, when: [], quota: {at_most: none}}
  elections: [{id: chair, title: Chair, ballot: poll, seats: 1, ties: undecided, when: [{rank: "<= 2"}]}]
  ballots:
    - {id: vote, title: Vote, members: 9, denominator: members, passes: ">= 2/3", manner: secret, written: true, quorum: {share: ">= 2/3", counts: present}}
    - {id: poll, title: Poll, members: 9, denominator: present, passes: "> 50 %", manner: open, written: false, quorum: {share: none}}
  shares: [{id: workers, title: Workers, of: [merit, thanks], non_leaders: ">= 60 %", missed: cut}]
  facts:
    violations: []
    reports: {summary: {}}
    groups: {north: [a], hills: [b]}
    people: [{person: p, title: Phuc, unit: a, leader: false}]
    proposed: {merit: [p]}
