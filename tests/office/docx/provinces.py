"""Small blocs with a count, a rate, a ceiling, money per head and a per cent, for tests of reports and summaries."""

from io import BytesIO

import docx

import covenant_rules as cr

RATE = {"ratio": {"of": "done", "to": "due", "if_zero": 100}, "low": 0, "high": 100}
TITLES = {"jobs": "Jobs", "done": "Done", "due": "Due", "faults": "Faults"}
USUAL = {"jobs": 500, "done": 90, "due": 100, "faults": 14, "income": 60, "cover": 95}
INCOME = {"title": "Income (million VND)", "unit": "money", "low": 0, "high": 999}
COVER = {"title": "Insured", "unit": "percent", "low": 0, "high": 100}
DRIVE = {"themed": True, "year": {"from": "2026-03-01", "to": "2026-04-29"}}


def indicator(title, figure, better, target):
    return {
        "title": title,
        "indicator": {"figure": figure, "better": better},
        "with": {"target": target, "below": "nothing"},
    }


def targets_of(plan):
    return {
        "1": indicator("Work", "jobs", "higher", plan),
        "2": indicator("Answers", RATE, "higher", 60),
        "3": indicator("Order", "faults", "lower", 20),
        "4": indicator("Living", "income", "higher", 50),
        "5": indicator("Insurance", "cover", "higher", 90),
    }


def bloc(name, units, *, stage="final", plan=1000, titles=None, in_slots=False, **more):
    """Return the standings of *units*, each a name with the figures that differ from the usual ones.

    *more* may hold `measures` and `terms` of the covenant, what units have `registered`, and `awards`.
    """
    targets = targets_of(plan)
    criteria = (
        {key: {"title": "Own", "registered": {"unfilled": "pending"}} for key in targets} if in_slots else targets
    )
    covenant = {
        "covenant": name,
        "edition": "2026",
        "title": name,
        "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "competition", "precision": "rounded", "ties": "shared"},
        "measures": {
            key: {"title": title, "unit": "count", "low": 0, "high": 9999}
            for key, title in (TITLES | (titles or {})).items()
        }
        | {"income": INCOME, "cover": COVER}
        | more.get("measures", {}),
        "contents": [
            {
                "id": "all",
                "title": "All",
                "points": 50,
                "criteria": [{"id": key, "points": 10, **one} for key, one in criteria.items()],
            }
        ],
        **more.get("terms", {}),
    }
    own = {"slots": targets} if in_slots else {}
    registered = [
        {"unit": unit.lower(), "title": unit, **own, **more.get("registered", {}).get(unit, {})} for unit in units
    ]
    reports = [{"unit": unit.lower(), "stage": stage, **USUAL, **figures} for unit, figures in units.items()]
    return cr.score(
        cr.load(
            covenant, registrations={"covenant": name, "units": registered}, reports=reports, awards=more.get("awards")
        )
    )


def prose(data):
    return "\n".join(paragraph.text for paragraph in docx.Document(BytesIO(data)).paragraphs)


def summary(*blocs, **more):
    return prose(cr.papers(blocs, language="en", **more)["tong-hop.docx"])


def report(standings, **more):
    papers = cr.papers(standings, language="en", **more)
    return prose(papers.get("bao-cao-tong-ket.docx") or papers["bao-cao-so-ket.docx"])
