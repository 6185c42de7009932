"""The invariants of tests/README.md for a year with a source."""

from copy import deepcopy

from attrs import evolve
from tests.properties.invariants import INVARIANTS, Run, assert_same, is_diagnosed, stages_stay_apart
from tests.properties.linked_years import with_source
from tests.support.refusals import opened, told

from covenant_rules._testing.years.links import SOURCE_NAME
from covenant_rules._testing.years.year import report_row

MULTIPLIERS = {"đồng": 1, "nghìn đồng": 10**3, "triệu đồng": 10**6, "tỷ đồng": 10**9}
UNLIMITED = {"at_most": "none"}


def with_ids(value, ids):
    if isinstance(value, dict):
        return {with_ids(key, ids): with_ids(inner, ids) for key, inner in value.items()}
    if isinstance(value, list):
        return [with_ids(inner, ids) for inner in value]
    return ids.get(value, value) if isinstance(value, str) else value


def outcome_by_title(run):
    titles = {result.unit: result.title.vi for result in run.standings}
    scores = {titles[unit]: score for unit, score in run.scores.items()}
    return scores | {(titles.get(who, who), name): state for (who, name), state in run.decisions.items()}


def renumbering_changes_nothing(run, tape):
    """No result changes if the units of the source pass their ids round and keep their titles."""
    source = run.year.sources[SOURCE_NAME]
    units = [unit["unit"] for unit in source.registrations["units"]]
    step = 1 + tape.below(len(units) - 1)
    ids = dict(zip(units, units[step:] + units[:step], strict=True))
    parts = {
        name: with_ids(getattr(source, name), ids) for name in ("covenant", "registrations", "awards", "rows", "tasks")
    }
    links = deepcopy(run.year.links)
    linked = links["sources"][SOURCE_NAME]
    linked["match"] = with_ids(linked.get("match", {}), ids)
    year = evolve(with_source(run.year, evolve(source, **parts)), links=links)
    assert_same(outcome_by_title(run), outcome_by_title(Run(year)), "renumbering decided")


def with_revenue(year, title, multiplier):
    """Return *year* with a revenue in millions, which its source states under *title*: 2 and 5 billions."""
    money = {"unit": "money", "low": 0, "high": 10**12}
    source = year.sources[SOURCE_NAME]
    covenant = deepcopy(source.covenant)
    covenant["measures"]["revenue"] = {"title": title, **money}
    key = "revenue" + "".join(f"@{period['id']}" for period in covenant.get("periods", ())[:1])
    units = source.registrations["units"]
    rows = [report_row(unit["unit"], key, str((5 if n else 2) * 10**9 // multiplier)) for n, unit in enumerate(units)]
    source = evolve(source, covenant=covenant, rows=[*source.rows, *rows])

    covenant = deepcopy(year.covenant)
    covenant["measures"]["revenue"] = {"title": "Thu (triệu đồng)", **money}
    links = deepcopy(year.links)
    links["figures"]["revenue"] = {"from": SOURCE_NAME, "take": "figure", "of": key, "over": "maximum"}
    return evolve(with_source(year, source), covenant=covenant, links=links)


def multipliers_change_nothing(run, tape):
    """The same money in another multiplier at the source changes no result, or gets a warning if the source does not name it."""
    in_millions = Run(with_revenue(run.year, "Thu (triệu đồng)", 10**6))
    unit = tape.of(list(MULTIPLIERS))
    if tape.one_in(4):
        assert is_diagnosed(in_millions, with_revenue(run.year, "Thu", MULTIPLIERS[unit])), "multiplier unsaid"
        return
    other = Run(with_revenue(run.year, f"Thu ({unit})", MULTIPLIERS[unit]))
    figures = [
        {(name, key): figure.value for name, row in bloc.links.figures.items() for key, figure in row.items()}
        for bloc in (in_millions.bloc, other.bloc)
    ]
    assert_same(*figures, "multiplier decided")
    assert_same(in_millions.outcome, other.outcome, "multiplier decided")


def vetoes_follow_ranks(run, tape):
    """A veto at the source bars an award that rests on the source's ranks, unless the link says otherwise or is refused."""
    source = run.year.sources[SOURCE_NAME]
    unit = tape.of(source.registrations["units"])["unit"]
    veto = {"id": "grave", "title": "Kỷ luật", "when": [{"violation": "any"}]}
    facts = {"violations": [{"unit": unit, "kind": "ky-luat"}]}
    awards = {"covenant": source.covenant["covenant"], "compare": "rounded", "vetoes": [veto], "facts": facts}
    cup = {"id": "cup", "title": "Cúp", "when": [{"group": "ranked"}], "quota": UNLIMITED}
    stated = tape.of(({}, {}, {"vetoes": True}, {"vetoes": False}))
    links = {
        "sources": {SOURCE_NAME: stated},
        "units": run.year.links.get("units", []),
        "earlier": run.year.links.get("earlier", []),
        "groups": {"ranked": {"from": SOURCE_NAME, "take": "rank", "is": ">= 1"}},
    }
    own_awards = {"covenant": run.year.covenant["covenant"], "compare": "rounded", "awards": [cup]}
    year = evolve(with_source(run.year, evolve(source, awards=awards)), links=links, awards=own_awards)
    if "E494" in told(opened(year.load)):  # a veto of an earlier year may be over, so the link must say
        assert not stated, "a stated choice was refused"
    elif stated != {"vetoes": False}:
        assert Run(year).decisions.get((unit, "cup"), "refused") == "refused", "veto did not count"


LINK_INVARIANTS = (
    *(check for check in INVARIANTS if check is not stages_stay_apart),  # A linked year is drawn with one stage.
    renumbering_changes_nothing,
    multipliers_change_nothing,
    vetoes_follow_ranks,
)
