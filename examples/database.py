"""Score a log of violations by criteria in a table, and write the results back."""

import sqlite3

import covenant_rules as cr

TABLES = """
CREATE TABLE unit (id INTEGER PRIMARY KEY, name TEXT, total TEXT, class TEXT);
CREATE TABLE criterion (id TEXT PRIMARY KEY, title TEXT, points INTEGER, deduction REAL);
CREATE TABLE violation (unit INTEGER, criterion TEXT, file TEXT);
CREATE TABLE earned (unit INTEGER, criterion TEXT, points TEXT);

INSERT INTO unit (id, name) VALUES (1, 'An Bình'), (2, 'Hòa Lợi'), (3, 'Tân Phú');
INSERT INTO criterion VALUES ('1', 'Late files', 60, 2.5), ('2', 'Missed meetings', 40, 15);
INSERT INTO violation VALUES (1, '1', 'HS-0042'), (1, '1', 'HS-0077'), (2, '2', 'BB-03');
"""
# The joins give a 0 where a unit has no violation. Without a row, its figure would be missing.
COUNTS = """
SELECT unit.id AS unit, criterion.id AS measure,
       count(violation.unit) AS value, group_concat(file, ', ') AS note
FROM unit CROSS JOIN criterion
LEFT JOIN violation ON violation.unit = unit.id AND violation.criterion = criterion.id
GROUP BY unit.id, criterion.id
"""

database = sqlite3.connect(":memory:")
database.executescript(TABLES)

criteria = [
    cr.Criterion(key, title, points, rule="core.declining", with_={"each": deduction})
    for key, title, points, deduction in database.execute("SELECT * FROM criterion")
]
covenant = cr.covenant_of("Covenant of 2026", criteria)
classes = [cr.ClassRule("good", "Good", ">= 90"), cr.ClassRule("fair", "Fair", "< 90")]
awards = cr.Awards(covenant.covenant, "rounded", classes=classes)
standings = cr.score(cr.load(covenant, reports=database.execute(COUNTS), awards=awards))
class_of = cr.conclude(standings).classes

with database:
    for result in standings:
        outcome = (str(result.decimal), class_of[result.unit], result.unit)
        database.execute("UPDATE unit SET total = ?, class = ? WHERE id = ?", outcome)
        for key, earned in result.card.criteria.items():
            row = (result.unit, key, str(earned.points.exact))
            database.execute("INSERT INTO earned VALUES (?, ?, ?)", row)

print(*database.execute("SELECT id, total, class FROM unit"))
print(*database.execute("SELECT criterion, points FROM earned WHERE unit = 1"))
print(standings[1].ledger.text("en", "1", notes=True))
database.close()
