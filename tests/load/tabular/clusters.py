"""Two small covenants of a cluster: one is graded, and one is scored from figures."""

import covenant_rules as cr

FINANCE = cr.Criterion("1", "Tài chính", 60, graded=0.5)
ONE_STOP = cr.Criterion("2", "Một cửa", 40, graded=0.5)
GRADED = cr.covenant_of("Cụm", [FINANCE, ONE_STOP], source="Mẫu")
RATE = cr.Criterion("rate", "Hồ sơ đúng hạn", 60, rule="core.percentage")
REVENUE = cr.Criterion("revenue", "Thu ngân sách", 40, rule="core.percentage")
FIGURES = cr.covenant_of("Cụm", [RATE, REVENUE], source="Mẫu")


def load(covenant, *rows, units=()):
    table = "".join(";".join(map(str, row)) + "\n" for row in rows).encode()
    registrations = None
    if units:
        entries = [{"unit": f"u{number}", "title": name} for number, name in enumerate(units)]
        registrations = {"covenant": covenant.covenant, "units": entries}
    return cr.load(covenant, registrations=registrations, reports=table)
