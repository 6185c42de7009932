"""Works into a year of the shared strategy the short forms that it seldom or never has, so that its seeds stay."""

from tests.properties.link_draws import periods_of
from tests.properties.longhand import copy_of
from tests.support.years import registry

from covenant_rules._engine.compiled.switches import id_at_period
from covenant_rules._testing.years.covenant import keep_best_parts_decidable, nodes_of, standard_points
from covenant_rules._testing.years.drawing import REASON, Drawing
from covenant_rules._testing.years.strategy import draw_year
from covenant_rules._testing.years.withholding import withhold
from covenant_rules._testing.years.year import report_row

COUNTS = ("done", "plan", "done2", "plan2")
TARGETS = ("plan", "plan", {"bloc": "mean", "of": "plan"})
SOURCES = ("done", "plan", {"sum": {"done": 1, "plan": 2}}, {"least": ["done", "plan"]}, {"bloc": "mean", "of": "plan"})


def draw_short_year(tape):
    year = copy_of(draw_year(tape, registry()))
    drawing = Drawing(tape, year.registry, frozenset())
    if tape.one_in(2):
        add_copy(drawing, year)
    if tape.one_in(3):
        empty_a_content(drawing, year)
    keep_best_parts_decidable(year.covenant)
    if year.awards:
        name_conditions(drawing, year)
        if "classes" in year.awards:
            add_quota_by_class(drawing, year)
    if tape.one_in(2):
        year = withhold(tape, year)
    reject_merged_figures(drawing, year)
    return year


def add_copy(drawing, year):
    """Add a criterion whose targets are figures, and copies of it with other measures and keys, perhaps elsewhere."""
    tape = drawing.tape
    treatments = drawing.when_missing_options
    for name in COUNTS:
        year.covenant["measures"][name] = {"title": name, "unit": "count", "low": 0, "high": 9}
        for unit in year.registrations["units"]:
            keys = [id_at_period(name, period) for period in periods_of(year)]
            year.rows.extend(report_row(unit["unit"], key, str(tape.below(10))) for key in keys)

    def line(effect, actual):
        target = {"from": tape.of(TARGETS)}
        return {effect: "core.achievement", "points": 5, "with": {"target": target}, "from": {"actual": actual}}

    lines = [line("award", "done"), {"best_of": [line("bonus", tape.of(SOURCES)), line("bonus", tape.of(SOURCES))]}]
    names = tape.of(({"done": "done2", "plan": "plan2"}, {"plan": "plan2"}, {"done": "plan", "plan": "done"}))
    criteria = [
        {"id": "original", "lines": lines, "when_invalid": "pending"},
        {"id": "copy", "like": "original", "from": names},
        *drawing.subset([{"id": "copy-of-copy", "like": "copy"}], once_in=4),
    ]
    for criterion in criteria:
        criterion.update(title=criterion["id"], points=5)
        limits = [{"bonus": 3}, {"ceiling": 8}]
        criterion.update(drawing.optional(when_missing=treatments, when_invalid=treatments, limits=limits))
        content = year.covenant["contents"][-1 if "like" in criterion else 0]
        content["criteria"].append(criterion)
        content["points"] = standard_points(content["criteria"], content.get("combine", "sum"))
    restate_scale(year.covenant)


def restate_scale(covenant):
    """Let the `scale` say what the contents come to, after their points have changed."""
    if "scale" in covenant:
        covenant["scale"] = standard_points(covenant["contents"], covenant["combine"])


def empty_a_content(drawing, year):
    """Exempt one unit from every criterion of a content, in a way that others make up for."""
    tape = drawing.tape
    covenant = year.covenant
    content = tape.of(covenant["contents"])
    parents = {"rescale": content, "rescale_sheet": covenant}
    treatments = [treatment for treatment, parent in parents.items() if parent.get("combine", "sum") == "sum"]
    if not treatments and content["combine"] == "mean":
        treatments = ["drop"]
    criteria = list(nodes_of(content))
    # A copy in another content would inherit a treatment that may not suit it.
    if not treatments or any(criterion["id"] == "original" or not criterion["points"] for criterion in criteria):
        return
    content.pop("limits", None)
    unit = tape.of(year.registrations["units"])["unit"]
    for criterion in criteria:
        criterion["not_applicable"] = tape.of(treatments)
        decisions = {(unit, f"{kind}:{criterion['id']}") for kind in ("not_applicable", "agreed", "points")}
        decisions.add((unit, f"agreed:{content['id']}"))  # such points would hide the exemption
        year.rows[:] = [row for row in year.rows if (row["unit"], row["measure"].partition("@")[0]) not in decisions]
        year.rows.append(report_row(unit, f"not_applicable:{criterion['id']}", "yes", REASON))


def name_conditions(drawing, year):
    """Add an award by rank, which a unit leaves, and give names to the conditions of some rules for units."""
    tape = drawing.tape
    policy = year.awards
    when = [{"rank": tape.of((1, "<= 2"))}]
    policy["awards"].append({"id": "by-rank", "title": "Cúp", "when": when, "quota": {"at_most": "none"}})
    leaver = {"unit": tape.of(year.registrations["units"])["unit"], "from": "by-rank", "because": REASON}
    policy["facts"].setdefault(tape.of(("withdrawn", "disqualified")), []).append(leaver)
    for section in ("awards", "classes", "vetoes", "unclassified", "elections"):
        for rule in policy.get(section, ()):
            if rule.get("when") and "to" not in rule and not tape.one_in(4):
                name = f"for-{rule['id']}"
                policy.setdefault("conditions", []).append({"id": name, "title": name, "when": rule["when"]})
                rule["when"] = [{"holds": name}]


def add_quota_by_class(drawing, year):
    """Add an award for people whose quota is the same for each class, and perhaps raised."""
    tape = drawing.tape
    policy = year.awards
    facts = policy["facts"]
    units = [unit["unit"] for unit in year.registrations["units"]]
    people = [
        {"person": f"clerk-{n}", "title": f"Clerk {n}", "unit": tape.of(units), "leader": False} for n in range(6)
    ]
    facts.setdefault("people", []).extend(people)
    facts.setdefault("proposed", {})["by-class"] = [person["person"] for person in people]
    classes = [rule["id"] for rule in policy["classes"]]
    amount, raised = tape.of((({"at_most": 1}, {"at_most": 2}), ({"percent": 40}, {"percent": 75})))
    quota = {"by_class": dict.fromkeys(classes, amount), "of": "people", "rounding": "half_up"}
    quota |= {"order": "listed", "ties": "none", "unused": "lost"}
    if tape.one_in(2):
        quota["exception"] = raised
        grant = {"quota": "by-class", "authority": "Hội đồng", "because": REASON, **raised}
        facts.setdefault("exceptions", []).append(grant)
    when = [{"unit": {"class": classes}}]
    policy["awards"].append({"id": "by-class", "title": "Giấy khen", "to": "people", "when": when, "quota": quota})


def reject_merged_figures(drawing, year):
    """Reject, for a merged unit itself, some of the figures that its first predecessor reports."""
    for unit in year.registrations["units"]:
        keys = [row["measure"] for row in year.rows if row["unit"] in unit.get("merged_from", ())[:1]]
        for key in drawing.subset([key for key in keys if ":" not in key], once_in=3):
            rejection = report_row(unit["unit"], f"invalid:{key}", "yes", REASON)
            if rejection not in year.rows:
                year.rows.append(rejection)
