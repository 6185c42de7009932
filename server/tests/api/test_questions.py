"""`POST /api/v1/questions`: a unit's form, for a host in another language."""

import covenant_rules as cr
import pytest
from covenant_rules import model
from django.test import Client

from ..conftest import FOLDER
from ..sample_years import UNITS, covenant

CRITERIA = [
    cr.Criterion("rate", "On time", 60, rule="core.achievement", with_={"target": "registered"}),
    cr.Criterion("meetings", "Meetings", 10, graded="0.5", documents="Minutes"),
    cr.Criterion("plan", "Plan", 10, rule="core.yes_no"),
    cr.Criterion("grade", "Grade", 10, rule="core.levels", with_={"levels": {"fair": 5, "good": 10}}),
    cr.Criterion("late", "Late", 10, rule="core.declining", with_={"each": 2}),
]
MEASURES = {
    "rate": cr.Measure("On time", "percent", low="-0.5", high=100, decimals=1),
    "sent": cr.Measure("Sent on", "date", low="2026-01-01", high="2026-12-31"),
}
RANKING = model.Ranking("dense", "rounded", "shared", [{"lowest": "sent"}])
YEAR = {
    "covenant_object": model.to_dict(cr.covenant_of("Covenant", CRITERIA, measures=MEASURES, ranking=RANKING)),
    "registrations_object": {
        "covenant": "covenant",
        "units": [{"unit": "a", "title": "Xã A", "targets": {"rate": {"target": 80}}}],
    },
}


def post(route, body):
    return Client().post(f"/api/v1/{route}", body, content_type="application/json")


def fields_of(form):
    return {row["field"].pop("key"): row["field"] for row in form["rows"] if row["field"]}


def field(unit, **allowed):
    return {"unit": unit, "choices": [], "low": None, "high": None, "step": None, "decimals": None} | allowed


def test_a_form_has_each_figure_with_its_limits_or_choices_and_no_key_that_sets_points():
    assert fields_of(post("questions", YEAR | {"unit": "a", "language": "en"}).json()) == {
        "rate": field("percent", low="-0.5", high="100", decimals=1),
        "meetings": field("points", low="0", high="10", step="0.5"),
        "plan": field("yes_no", choices=["yes", "no"]),
        "grade": field("level", choices=["fair", "good"]),
        "late": field("number", low="0", decimals=15),
        "sent": field("date", low="2026-01-01", high="2026-12-31"),  # only the tie-breaker needs it
    }


def test_a_form_has_the_name_the_target_and_the_documents_of_its_unit():
    form = post("questions", YEAR | {"unit": "a"}).json()

    assert form["title"] == "Xã A"
    assert [(row["id"], row["documents"]) for row in form["rows"] if row["documents"]] == [("meetings", "Minutes")]
    assert [row["target"] for row in form["rows"] if row["target"]] == ["80 %"]
    assert [row["kind"] for row in form["rows"][-2:]] == ["section", "measure"]


@pytest.mark.parametrize("language", ["vi", "en"])
def test_a_form_that_is_filled_in_leaves_nothing_missing(language):
    fields = fields_of(post("questions", YEAR | {"unit": "a", "language": language}).json())
    row = {key: field["choices"][0] if field["choices"] else field["low"] for key, field in fields.items()}

    (result,) = post("score", YEAR | {"rows": [{"unit": "a", **row, "rate": 40}]}).json()["units"]

    # Half of the target, no points for meetings, a yes, the level `fair`, and nothing late.
    assert (result["missing"], result["total"]["value"]["exact"]) == ([], str(30 + 0 + 10 + 5 + 10))


@pytest.mark.parametrize("stage", ["final", "half_year"])
def test_the_words_are_those_of_python(stage):
    parts = {part: (FOLDER / f"{part}.yaml").read_text("utf-8") for part in ("covenant", "registrations")}
    *pages, _ = cr.questions(cr.load(FOLDER), "cong-an-tinh", stage=stage)
    rows = [row for page in pages for row in page.rows if row.kind != "unit"]

    answered = post("questions", parts | {"unit": "cong-an-tinh", "stage": stage}).json()["rows"]

    words = [(row["title"], row["target"], row["how"]) for row in answered[: len(rows)]]
    assert words == [(row.title, row.target, row.how) for row in rows]


def test_a_unit_gets_its_form_whatever_others_have_reported():
    terms = model.to_dict(cr.covenant_of("Covenant", CRITERIA[1:]))
    body = {"covenant_object": terms, "unit": "new"}

    answer = post("questions", body | {"rows": [{"unit": "other", "late": "wrong"}]})

    assert (answer.status_code, answer.json()) == (200, post("questions", body).json())


def test_a_unit_that_is_not_registered_is_refused():
    answer = post("questions", YEAR | {"unit": "b"})
    assert (answer.status_code, answer.json()[0]["code"]) == (422, "E550")


@pytest.mark.parametrize(("kind", "suffixes"), [("bloc", [""]), ("bloc with months", ["@t1", "@t2"])])
def test_a_unit_is_not_asked_for_marks_whose_keys_a_host_takes_from_the_covenant(kind, suffixes):
    terms = covenant(kind)
    terms["measures"]["mark-c"]["juror"] = True  # an outsider
    units = {"covenant": "thu", "units": [{"unit": unit, "title": unit} for unit in UNITS]}
    year = {"covenant_object": terms, "registrations_object": units}

    fields = fields_of(post("questions", year | {"unit": "a"}).json())
    assert list(fields) == [f"rate{suffix}" for suffix in suffixes]

    marks = [name for name, measure in terms["measures"].items() if measure.get("juror") not in (None, "a")]
    keys = [name + suffix for name in marks for suffix in suffixes]
    row = {"unit": "a"} | dict.fromkeys(fields, 50)

    def result_of(row):
        return next(unit for unit in post("score", year | {"rows": [row]}).json()["units"] if unit["unit"] == "a")

    assert sorted(result_of(row)["missing"]) == keys
    assert result_of(row | dict.fromkeys(keys, 35))["total"]["value"]["exact"] == str(60 // 2 + 35)
