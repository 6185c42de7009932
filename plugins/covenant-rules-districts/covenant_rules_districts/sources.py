"""The documents that several modules cite."""

from covenant_rules.plugin import Citation

CLUSTER_2017 = Citation("Chỉ tiêu giao ước Cụm số 1 Kiên Giang (31/01/2018)", read="press")
