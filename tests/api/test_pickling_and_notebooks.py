"""Public values as programs handle them: in queues and caches, in consoles, in notebooks."""

import copy
import pickle

import pytest

import covenant_rules as cr
import covenant_rules._records.signing  # `__subclasses__` finds its error only once it is imported
from covenant_rules import model
from covenant_rules._common.diagnostics import Span, catalogue, diagnostic

FOLDER = "specs/kien-giang/khoi-1/2017-illustration"


@pytest.fixture(scope="module")
def values():
    """Return a value of every public class, and of what hangs on them."""
    bloc = cr.load(FOLDER)
    standings = cr.score(bloc)
    first = standings["cong-an-tinh"]
    wrong = cr.CovenantError([diagnostic("E230", Span("covenant.yaml", 3, 1), measure="x")])
    return [
        bloc, bloc.covenant, bloc.reports[0], standings, first, first.card, first.position, first.ledger,
        cr.conclude(standings), cr.Registry.discover(), cr.Quantity("percent", low=0, high=100),
        first.card.title, wrong.diagnostics[0], wrong, cr.verify(cr.record(bloc)),
        cr.Assumption("weight", "1", cr.steps(1, 2)), cr.Draws(10, seed=1), cr.Format("module:function"),
        cr.prove("specs/nghe-an/du-thao/2025", total=(0, 90)),
        cr.Entries(()), first.card.total, first.status, cr.Severity.ERROR, cr.Registration("a", cr.Text.same("A")),
        *(kind(wrong.diagnostics) for kind in (cr.SpecError, cr.ReportError, cr.UnknownUnitError)),
        *(kind(wrong.diagnostics) for kind in (cr.RecordError, cr.InferenceError, cr.MissingPackageError, cr.FileError, cr.WriteError)),
    ]  # fmt: skip


@pytest.fixture
def detailed_values(tmp_path):
    """Return the public values whose `repr` shows all their fields."""
    bloc = cr.load("specs/nghi-dinh-335/2026/to-chuc")
    criterion = cr.Criterion("1.1", "Dự họp", 4, graded=1)
    awards = model.read(cr.Awards, "specs/kien-giang/khoi-1/2017/awards.yaml")
    steps = []
    batch = cr.batch(
        bloc,
        "specs/nghi-dinh-335/2026/to-chuc/reports.csv",
        tmp_path / "scores.csv",
        watch=lambda step: steps.append(step),  # noqa: PLW0108
    )
    return [
        criterion, cr.Content("1", "Một", 4, [criterion]), cr.Line(award="core.graded"), cr.Measure("Số vụ"),
        bloc.awards, cr.questions(bloc, "so-a")[0], cr.compare_editions(bloc, bloc), cr.TableColumns(), steps[0],
        cr.import_table("TT;Nội dung;Điểm\n1;Dự họp;4\n2;Gửi báo cáo;6".encode()),
        batch, awards, awards.awards[0], awards.awards[0].quota, awards.ballots[0], awards.elections[0], bloc.awards.classes[0],
    ]  # fmt: skip


@pytest.mark.slow
def test_public_values_travel(values, detailed_values):
    """They are the same behind a queue, in a cache and as a copy, and short in a console."""
    classes = {name for name in cr.__all__ if isinstance(getattr(cr, name), type)}
    classes -= {"ScoredFrame", "Scenarios"}  # tables, which are not compared
    assert {getattr(cr, name) for name in classes} <= {type(value) for value in values + detailed_values}
    for value in values + detailed_values:
        for other in (pickle.loads(pickle.dumps(value)), copy.deepcopy(value), copy.copy(value)):
            if isinstance(value, Exception):
                assert (other.diagnostics, str(other)) == (value.diagnostics, str(value))
            else:
                assert other == value
    for value in values:
        assert len(repr(value)) < 200
        assert "\n" not in repr(value)


@pytest.mark.parametrize("kind", cr.CovenantError.__subclasses__(), ids=lambda kind: kind.__name__)
def test_every_error_travels(kind):
    """An error of a worker process reaches the parent as it was, with all its diagnostics."""
    error = kind([diagnostic(code) for code in list(catalogue())[:3]])
    assert pickle.loads(pickle.dumps(error)).diagnostics == error.diagnostics


@pytest.mark.bulk
def test_a_notebook_shows_them():
    """What people look at in a notebook is drawn, and what it says cannot break out of the page."""
    bloc = cr.load(FOLDER)
    standings = cr.score(bloc)
    first = standings["cong-an-tinh"]
    scores = cr.score(bloc.covenant, [{"unit": "x", "stage": "final"}], registrations=bloc.registrations)
    for shown in (standings, first.card, first.ledger, cr.conclude(standings), scores):
        assert shown._repr_html_().startswith("<")


@pytest.mark.slow
def test_a_file_of_standings_is_bytes():
    """The page that `score --out` writes, for a program that sends it."""
    standings = cr.score(cr.load(FOLDER))
    assert cr.render(standings, "html").startswith(b"<!DOCTYPE html>")
    assert cr.render(standings, "json").decode() == standings.to_json()
    with pytest.raises(cr.CovenantError, match="E561"):
        cr.render(standings, "pdf")
