# ILLUSTRATION (minh họa): the quota and the order are made up.
covenant: kien-giang-hoi-dong
compare: rounded
awards:
  - id: government_flag
    title: {vi: Cờ thi đua của Chính phủ (minh họa), en: Emulation flag of the Government (illustrative)}
    when: [{group: dan-dau}]
    quota: {percent: 50, of: candidates, rounding: down, order: points, ties: undecided, unused: lost}
facts:
  illustrative: true
  groups: {dan-dau: []}   # links.yaml names the members
