# ILLUSTRATION (minh họa): made-up districts, with their plans for the whole year.
covenant: kien-giang-tong-hop
units:
  - unit: huyen-a
    title: {vi: Huyện A, en: District A}
    bloc: Cụm 1
    targets:
      "1.1": {target: 30000}
      "1.2": {target: 156000}
      "1.3": {target: 2640000}
      "1.4": {target: 2124000}
      "1.5": {target: 10500}
      "1.7": {target: 285}
      "1.8": {target: 63}
  - unit: huyen-b
    title: {vi: Huyện B, en: District B}
    bloc: Cụm 1
    targets:
      "1.1": {target: 22000}
      "1.2": {target: 114400}
      "1.3": {target: 1936000}
      "1.4": {target: 1557600}
      "1.5": {target: 7700}
      "1.7": {target: 209}
      "1.8": {target: 46}
  - unit: huyen-c
    title: {vi: Huyện C, en: District C}
    bloc: Cụm 2
    targets:
      "1.1": {target: 26000}
      "1.2": {target: 135200}
      "1.3": {target: 2288000}
      "1.4": {target: 1840800}
      "1.5": {target: 9100}
      "1.7": {target: 247}
      "1.8": {target: 54}
  - unit: huyen-d
    title: {vi: Huyện D, en: District D}
    bloc: Cụm 2
    targets:
      "1.1": {target: 22000}
      "1.2": {target: 114400}
      "1.3": {target: 1936000}
      "1.4": {target: 1557600}
      "1.5": {target: 7700}
      "1.7": {target: 209}
      "1.8": {target: 47}
