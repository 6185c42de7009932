"""Decide, sign and correct an office's months in SQLite, and then decide its year from them."""

import sqlite3
from datetime import date

import covenant_rules as cr
from covenant_rules import model as m

YEAR = 2026
TABLES = """
CREATE TABLE person (id TEXT PRIMARY KEY, name TEXT, joined TEXT);
CREATE TABLE mark (person TEXT, month TEXT, conduct REAL, work REAL, PRIMARY KEY (person, month));
CREATE TABLE leave (person TEXT, month TEXT, reason TEXT);
CREATE TABLE reprimand (person TEXT, month TEXT);
CREATE TABLE decision (number INTEGER PRIMARY KEY, month TEXT, record BLOB);

INSERT INTO person VALUES
    ('lan', 'Lan', NULL), ('minh', 'Minh', NULL), ('an', 'An', NULL), ('ha', 'Hà', '2026-07-01');
INSERT INTO leave VALUES ('an', 't4', 'Sick leave');
INSERT INTO reprimand VALUES ('an', 't3'), ('an', 't5');
"""
USUAL_MARKS = {"lan": (29, 96), "minh": (28, 94), "an": (25, 80), "ha": (26, 85)}
AWAY = {"an": ["t4"], "ha": ["t1", "t2", "t3", "t4", "t5", "t6"]}  # the months without marks

MONTHS = m.periods_of(YEAR)
COVENANT = cr.covenant_of(
    "Staff",
    [
        m.Criterion("conduct", "Conduct", 30, graded=0.5),
        m.Criterion("work", "Work done", 70, rule="core.percentage"),
    ],
    periods=MONTHS,
    rounding=m.Rounding(1, "half_up", "period"),  # the year is the mean of the printed months
)
EACH_MONTH = m.PeriodRules(
    [
        m.ClassRule("a", "A", ">= 90", quota=m.Quota("points", at_most=1), otherwise="next"),
        m.ClassRule("b", "B", "70 ..< 90"),
        m.ClassRule("c", "C", "< 70"),
    ],
    vetoes=[m.Named("reprimanded", "Reprimand", [m.Marked("violation", "reprimand")])],
    vetoed="c",
)
OF_THE_YEAR = [
    m.ClassRule("top", "Excellent", ">= 90", when=[m.InPeriods("c", count=0)], otherwise="next"),
    m.ClassRule(
        "good", "Good", "70 ..< 90", when=[m.InPeriods("c", running="< 2")], otherwise="next"
    ),
    m.ClassRule("weak", "Weak", "< 70"),
]

database = sqlite3.connect(":memory:")
database.executescript(TABLES)


def load() -> cr.Bloc:
    """Return the year with all that is entered so far. Months and year are decided from this one bloc."""
    people = [
        m.Registration(key, name, active=m.Dates(joined and date.fromisoformat(joined)))
        for key, name, joined in database.execute("SELECT * FROM person")
    ]
    rows = [
        {"unit": person, "period": month, "conduct": conduct, "work": work}
        for person, month, conduct, work in database.execute("SELECT * FROM mark")
    ]
    # A month without a row is awaited. Leave must be said.
    rows += [
        {"unit": person, f"not_applicable:@{month}": "yes", "note": reason}
        for person, month, reason in database.execute("SELECT * FROM leave")
    ]
    violations = [
        m.Violation(person, "reprimand", period=month)
        for person, month in database.execute("SELECT * FROM reprimand")
    ]
    facts = m.Facts(violations=violations)
    awards = m.Awards(compare="rounded", periods=[EACH_MONTH], classes=OF_THE_YEAR, facts=facts)
    return cr.load(COVENANT, registrations=people, reports=rows, awards=awards)


def sign(month: str | None = None) -> cr.Conclusions:
    """Decide a month, or else the year, and add its record to the chain. `sign=` would add a signature."""
    bloc = load()
    last = database.execute("SELECT record FROM decision ORDER BY number DESC").fetchone()
    record = cr.record(bloc, period=month, previous=last and last[0])
    with database:
        database.execute("INSERT INTO decision (month, record) VALUES (?, ?)", (month, record))
    return cr.conclude(cr.score(bloc, period=month))


def show(name: str, decided: cr.Conclusions) -> None:
    """Print the class of everybody who has one."""
    classes = sorted(decided.classes.items())
    print(f"{name}:", ", ".join(f"{person} {rating}" for person, rating in classes if rating))


for month in MONTHS:
    for person, marks in USUAL_MARKS.items():
        if month.id not in AWAY.get(person, ()):
            database.execute("INSERT INTO mark VALUES (?, ?, ?, ?)", (person, month.id, *marks))
    show(month.title.en, sign(month.id))

# An audit finds that Lan did far less in February. The year cannot rest on a month that was signed otherwise.
database.execute("UPDATE mark SET work = 50 WHERE person = 'lan' AND month = 't2'")
try:
    sign()
except cr.CovenantError as error:
    print(error.diagnostics[0].message("en"))
show("February, corrected", sign("t2"))
year = sign()
show("The year", year)
print(year.why("lan", "top", language="en"))

# The first record of February still verifies, as it was decided.
(first,) = database.execute(
    "SELECT record FROM decision WHERE month = 't2' ORDER BY number"
).fetchone()
show("February, as first signed", cr.conclude(cr.verify(first).standings))
database.close()
