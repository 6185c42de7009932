"""Score a log of violations by criteria in a table, and write the results back."""

import sqlite3
import sys
from decimal import Decimal
from fractions import Fraction

import covenant_rules as cr
from covenant_rules import model as m

TABLES = """
CREATE TABLE unit (id INTEGER PRIMARY KEY, name TEXT, inspected INTEGER, total TEXT, class TEXT);
CREATE TABLE criterion (id TEXT PRIMARY KEY, title TEXT, points INTEGER, deduction REAL);
CREATE TABLE violation (unit INTEGER, criterion TEXT, file TEXT);
CREATE TABLE earned (unit INTEGER, criterion TEXT, points REAL);

INSERT INTO unit (id, name, inspected)
VALUES (1, 'An Bình', 1), (2, 'Hòa Lợi', 1), (3, 'Tân Phú', 1), (4, 'Vĩnh An', 0);
INSERT INTO criterion VALUES ('1', 'Late files', 60, 2.5), ('2', 'Missed meetings', 40, 15);
INSERT INTO violation VALUES (1, '1', 'HS-0042'), (1, '1', 'HS-0077'), (2, '1', 'HS-0103');
INSERT INTO violation VALUES (2, '2', 'BB-03');
"""
# The joins give a 0 where a unit has no violation. NULL, or no row, is a missing figure.
COUNTS = """
SELECT unit.id AS unit, criterion.id AS measure, group_concat(file, ', ') AS note,
       CASE WHEN inspected THEN count(violation.unit) END AS value
FROM unit CROSS JOIN criterion
LEFT JOIN violation ON violation.unit = unit.id AND violation.criterion = criterion.id
GROUP BY unit.id, criterion.id
"""

# A total is a rounded Decimal, and a criterion's points an exact Fraction, such as 175/9.
# While a figure is missing they are None, which is stored as NULL.
sqlite3.register_adapter(Decimal, str)
sqlite3.register_adapter(Fraction, float)
database = sqlite3.connect(":memory:")
database.executescript(TABLES)

criteria = [
    m.Criterion(key, title, points, rule="core.declining", with_={"each": deduction})
    for key, title, points, deduction in database.execute("SELECT * FROM criterion")
]
covenant = cr.covenant_of("Covenant of 2026", criteria, source="Plan 12", edition="2026")
classes = [m.ClassRule("good", "Good", ">= 90"), m.ClassRule("fair", "Fair", "< 90")]
awards = m.Awards(compare="rounded", classes=classes)
units = [m.Registration(key, name) for key, name in database.execute("SELECT id, name FROM unit")]
counts = database.execute(COUNTS)
bloc = cr.load(covenant, registrations=units, reports=counts, awards=awards)
for warning in bloc.warnings:
    print(warning, file=sys.stderr)
standings = cr.score(bloc)
class_of = cr.conclude(standings).classes

with database:
    for result in standings:
        outcome = (result.decimal, class_of[result.unit], result.unit)
        database.execute("UPDATE unit SET total = ?, class = ? WHERE id = ?", outcome)
        for key, earned in result.card.criteria.items():
            row = (result.unit, key, earned.points.exact)
            database.execute("INSERT INTO earned VALUES (?, ?, ?)", row)

print(*database.execute("SELECT id, total, class FROM unit"))
print(*database.execute("SELECT unit, points FROM earned WHERE criterion = '1'"))
print(standings[1].ledger.text("en", notes=True))
database.close()
