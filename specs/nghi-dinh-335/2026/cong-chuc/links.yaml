# Article 20.6: a head is rated no higher than their body, whose class comes from the folder of the bodies.
sources:
  to-chuc:
    path: ../to-chuc
    match: {ba-mai: xa-an-binh}   # each head with their body
groups:
  to-chuc-xuat-sac: {from: to-chuc, take: class, of: hoan-thanh-xuat-sac}
  to-chuc-tot: {from: to-chuc, take: class, of: hoan-thanh-tot}
  to-chuc-hoan-thanh: {from: to-chuc, take: class, of: hoan-thanh}
  to-chuc-khong-hoan-thanh: {from: to-chuc, take: class, of: khong-hoan-thanh}
