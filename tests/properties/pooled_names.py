"""A drawn year whose titles, ids, levels and kinds of violation come from one small pool, so that they collide."""

from tests.properties.dated_years import copy_of, dicts_in, units_of, works_in

from covenant_rules._testing.years.covenant import nodes_of
from covenant_rules._testing.years.periods import period_ids
from covenant_rules._testing.years.year import report_row

# The ids of two classes, a veto, an award, a group and a unit, and some words that are no id.
POOL = ("good", "fair", "grave", "steady", "north", "unit-1", "Khá", "Tốt", "Khiển trách")


def with_pooled_names(year, tape):
    """Return *year* with names of `POOL`, and with a level that an award asks for. No two of one sort are equal."""
    year = copy_of(year)
    policy = year.awards
    rules = [
        rule
        for rules in (policy, *policy["periods"])
        for section in ("classes", "vetoes", "awards", "conditions", "unclassified")
        for rule in rules.get(section, ())
    ]
    for sort in (rules, year.registrations["units"], list(nodes_of(year.covenant))):
        _give_titles(sort, tape)

    kind = tape.of(POOL)
    for document in dicts_in(policy):
        for key in document.keys() & {"violation", "kind"}:
            if document[key] in ("ky-luat", "Kỉ luật"):
                document[key] = kind
    _add_level(year, _draw_words(3, tape), tape)
    return year


def _draw_words(count, tape):
    left = list(POOL)
    return [left.pop(tape.below(len(left))) for _ in range(min(count, len(POOL)))]


def _give_titles(documents, tape):
    """Give the documents of each id a word of the pool, while words are left. An id of their own sort is passed over."""
    ids = list(dict.fromkeys(document.get("id") or document["unit"] for document in documents))
    words = [word for word in _draw_words(len(POOL), tape) if word not in ids]
    titles = {ids.pop(tape.below(len(ids))): word for word in words[: len(ids)]}
    for document in documents:
        document["title"] = titles.get(document.get("id") or document["unit"], document["title"])


def _add_level(year, names, tape):
    year.covenant["measures"]["grade"] = {"title": "Mức", "unit": "level", "names": names}
    test = {"of": "grade", "over": "maximum", "is": f">= {tape.of(names[1:])}"}
    award = {"id": "graded", "title": "Graded", "when": [{"measure": test}], "quota": {"at_most": "none"}}
    year.awards["awards"].append(award)
    for unit in units_of(year):
        worked = [period for period in period_ids(year.covenant) if works_in(year, unit, period)]
        level = tape.of(names)
        year.rows.extend(report_row(unit["unit"], f"grade@{period}", level) for period in worked)
