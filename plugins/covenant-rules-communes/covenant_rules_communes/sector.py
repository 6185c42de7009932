"""The sector."""

from covenant_rules.plugin import Sector

communes = Sector(
    "communes", vi="Xã, phường, đặc khu", en="Communes, wards and special zones", api=1, lazy=True
)
