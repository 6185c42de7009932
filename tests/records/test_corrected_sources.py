"""A linked record verifies as decided beside a source that has been corrected since, and names the correction."""

import pytest
from attrs import evolve
from tests.upgrade import corrected_years, routes
from tests.upgrade.combined_keys import mean_of_rates
from tests.upgrade.linked_years import SOURCE, drawing_on

import covenant_rules as cr
from covenant_rules import model as m
from covenant_rules._common.semantics import undoing
from covenant_rules._office.cli import run
from covenant_rules._records import replay

pytestmark = pytest.mark.slow

CORRECTION = "inner-caps-count"
AS_DECIDED = (150 + 40) / 2  # the first rate is now capped at 100


@pytest.fixture
def cluster(tmp_path):
    corrected_years.write(mean_of_rates(capped=True), tmp_path)
    return tmp_path / routes.YEAR


def earlier_record(source):
    with pytest.MonkeyPatch.context() as patch, undoing([CORRECTION]):
        patch.setattr(replay, "SEMANTICS", 17)
        return cr.record(drawing_on(source))


def province_of(cluster):
    folder = cluster.with_name("province")
    parts = cr.definition(drawing_on(cluster))
    parts["links"]["sources"][SOURCE]["path"] = f"../{cluster.name}"
    for part in ("covenant", "links"):
        routes.write_json(folder / f"{part}.yaml", parts[part])
    return folder


@pytest.mark.parametrize("is_indirect", [False, True])
def test_a_folder_a_bloc_and_standings_name_the_correction(cluster, is_indirect):
    folder = province_of(cluster) if is_indirect else cluster
    record = earlier_record(folder)

    for source in (folder, cr.load(folder), cr.score(cr.load(folder))):
        verification = cr.verify(record, sources={SOURCE: source})
        assert verification.standings["an"].total == AS_DECIDED
        assert verification.corrections == (CORRECTION,)
        assert [warning.code for warning in verification.warnings] == ["W730"]


def test_a_record_whose_own_results_stay_names_the_correction_of_what_a_link_read():
    own = [m.Criterion(post, post, 70, graded=1, not_applicable="drop") for post in ("clerk", "leader")]
    posts = {"clerk": ["clerk"], "leader": ["leader"]}
    staff = cr.covenant_of("Staff", [m.Content("1", "Results", 70, own)], posts=posts)
    copy = m.Criterion("x", "Copy", 200, rule="core.achievement", with_={"target": 200}, from_={"actual": "taken"})
    above = cr.covenant_of("Above", [copy], measures={"taken": m.Measure("Taken", "points", low=0, high=200)})
    link = m.Link(from_=SOURCE, take="points", of="1", rounding="half_up")
    links = m.Links(sources={SOURCE: m.Source()}, units=SOURCE, figures={"taken": link})
    with pytest.MonkeyPatch.context() as patch, undoing(["standard-of-the-post"]):
        patch.setattr(replay, "SEMANTICS", 22)
        clerk = m.Registration("an", "An", post="clerk")
        source = cr.record(cr.load(staff, registrations=[clerk], reports=[{"unit": "an", "clerk": 63}]))
        record = cr.record(cr.load(above, links=links, sources={SOURCE: source}))

    verification = cr.verify(record, sources={SOURCE: source})

    assert cr.verify(source).corrections == ()
    assert verification.standings["an"].total == 63 * 70 / 35  # the standard was halved
    assert verification.corrections == ("standard-of-the-post",)


def test_a_source_that_a_program_changed_still_fails(cluster):
    record = earlier_record(cluster)
    bloc = cr.load(cluster)
    edited = cr.with_frame(bloc, [{"unit": "an", "done": 9, "due": 10, "other": 40}])

    for source in (edited, cr.score(edited), evolve(cr.score(bloc), results=cr.score(edited).results)):
        with pytest.raises(cr.CovenantError, match=r"E47[45]"):
            cr.verify(record, sources={SOURCE: source})


def test_the_command_names_the_correction_of_a_source_that_it_finds(cluster, capsys, monkeypatch):
    monkeypatch.chdir(cluster.parent)
    cluster.with_name("record.json").write_bytes(earlier_record(cluster))

    assert run(["verify", "record.json", "--lang", "en"]) == 0
    printed = capsys.readouterr().out
    assert "AS DECIDED" in printed
    assert f"correction `{CORRECTION}`" in printed
