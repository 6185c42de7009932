# Decree 335/2025, Article 8: classes of bodies and units.
#
# Whoever has the points of a class and misses its conditions is looked at for the next one: that is our reading of "đồng thời". It ends
# below "hoàn thành nhiệm vụ". The decree gives no class to a body with 50 points or more that did at least 70 % of its tasks, but not
# all of them, or was late with more than 20 %; `check` names it. The authority has to decide, and nothing is filled in.
covenant: nghi-dinh-335-to-chuc
source: Nghị định 335/2025/NĐ-CP, Điều 8
compare: rounded
vetoed: khong-hoan-thanh
classes:
  - id: hoan-thanh-xuat-sac
    title: {vi: Hoàn thành xuất sắc nhiệm vụ, en: Excellent}
    points: ">= 90"
    when:                              # 8.1
      - measure: {of: done_share, is: 100}
      - measure: {of: late_share, is: 0}
      - measure: {of: faulty, is: 0}
      - measure: {of: beyond_share, is: ">= 30"}
      - measure: {of: failing, is: 0}
      - measure: {of: amended, is: yes}
    otherwise: next
    quota: {percent: 20, of: class hoan-thanh-tot, counted: after, rounding: down, order: points, ties: none, unused: lost, exception: {percent: 25}}   # 8.5
  - id: hoan-thanh-tot
    title: {vi: Hoàn thành tốt nhiệm vụ, en: Good}
    points: "70 ..< 90"
    when: [{measure: {of: done_share, is: 100}}, {measure: {of: late_share, is: 0}}, {measure: {of: faulty, is: 0}}]   # 8.2
    otherwise: next
  - id: hoan-thanh
    title: {vi: Hoàn thành nhiệm vụ, en: Completed}
    points: "50 ..< 70"
    when: [{measure: {of: done_share, is: 100}}, {measure: {of: late_share, is: "<= 20"}}]   # 8.3
    otherwise: none
  - {id: khong-hoan-thanh, title: {vi: Không hoàn thành nhiệm vụ, en: Not completed}, points: "< 50"}   # 8.4
vetoes:
  - {id: sai-pham, title: {vi: "Kết luận sai phạm trong công tác cán bộ, mất đoàn kết (8.4 a)", en: Misconduct was concluded}, when: [{violation: sai-pham}]}
  - {id: duoi-70, title: {vi: Hoàn thành dưới 70 % nhiệm vụ (8.4 b), en: Fewer than 70 % of the tasks}, when: [{measure: {of: done_share, is: "< 70"}}]}
unclassified:
  - id: bat-kha-khang
    title: {vi: "Có lý do bất khả kháng, cấp có thẩm quyền xếp loại (8.4 b)", en: "Force majeure: the authority gives the class (8.4 b)"}
    when: [{group: bat-kha-khang}, {veto: duoi-70}, {not: {veto: sai-pham}}]
facts:
  illustrative: true
  violations: [{unit: chi-cuc-n, kind: sai-pham, note: minh họa}]
  groups: {bat-kha-khang: []}
