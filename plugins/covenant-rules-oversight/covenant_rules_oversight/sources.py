"""The documents that several modules cite."""

from covenant_rules.plugin import Citation

BLOC_2017 = Citation("Kết quả thi đua Khối số 1 Kiên Giang (02/02/2018)", read="press")
NAM_DINH_2023 = Citation("Thi đua Khối Nội chính Nam Định (23/02/2024)", read="press")
