# ILLUSTRATION (minh họa): made-up communes.
covenant: cum-xa
units:
  - {unit: xa-a, title: {vi: Xã A, en: Commune A}}
  - {unit: xa-b, title: {vi: Xã B, en: Commune B}}
  - {unit: xa-c, title: {vi: Xã C, en: Commune C}}
