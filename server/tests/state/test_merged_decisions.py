"""Only a figure that counts for a merged unit, and that really came later, reopens the appraiser's decision."""

import shutil

import covenant_rules as cr
import pytest
import yaml

from covenant_rules_server.state.progress import progress_of
from covenant_rules_server.state.snapshots import Snapshot

from ..people import Bloc

pytestmark = pytest.mark.slow

MONTHS = [
    {"id": "t1", "title": "Tháng 1", "valid": {"from": "2026-01-01", "to": "2026-01-31"}},
    {"id": "t2", "title": "Tháng 2", "valid": {"from": "2026-02-01", "to": "2026-02-28"}},
]
FORMERS = [{"unit": "xa-b", "title": "Xã B"}, {"unit": "xa-c", "title": "Xã C"}]


def with_merger(folder, terms, units):
    """Give the year in *folder* more *terms* and other *units*, and take its reports and awards away."""
    covenant = cr.definition(cr.load(folder))["covenant"] | terms
    covenant["measures"]["trees"]["merge"] = "sum"
    (folder / "covenant.yaml").write_text(yaml.safe_dump(covenant, sort_keys=False))
    registrations = {"covenant": covenant["covenant"], "units": units}
    (folder / "registrations.yaml").write_text(yaml.safe_dump(registrations))
    (folder / "awards.yaml").unlink()
    shutil.rmtree(folder / "reports", ignore_errors=True)
    (folder / "reports.csv").unlink(missing_ok=True)


def undecided(bloc):
    return progress_of(Snapshot.of(bloc.round), "xa-a").undecided


@pytest.mark.parametrize("are_formers_listed", [False, True])
def test_the_order_of_a_folders_rows_reopens_nothing(database, folder, are_formers_listed):
    successor = {"unit": "xa-a", "title": "Xã A", "merged_from": ["xa-b", "xa-c"]}
    units = [successor | {"merged_in": "t2"}, *FORMERS] if are_formers_listed else [successor]
    with_merger(folder, {"corrects": {"final": "self"}, "periods": MONTHS}, units)
    rows = ["xa-a,self,plan@t2,yes", "xa-a,final,trees@t2,900", "xa-b,self,trees@t2,600", "xa-c,self,trees@t2,500"]
    (folder / "reports.csv").write_text("\n".join(["unit,stage,measure,value", *rows]))

    assert undecided(Bloc.from_folder(folder)) == ()


@pytest.mark.parametrize(
    ("merged_in", "former", "key", "is_asked"),
    [
        ("t2", "xa-c", "trees@t2", True),
        ("t2", "xa-c", "trees@t1", False),
        ("t2", "xa-b", "trees@t2", False),
        ("t1", "xa-b", "trees@t2", True),  # a share of the whole year is taken from the giver's figures
    ],
)
def test_a_unit_that_stands_for_itself_reopens_nothing(database, folder, merged_in, former, key, is_asked):
    merger = {"merged_from": ["xa-b", "xa-c"], "shares": {"xa-b": 30}, "merged_in": merged_in}
    successor = {"unit": "xa-a", "title": "Xã A", "active": {"from": "2026-01-02"}} | merger
    listed = FORMERS if merged_in == "t2" else FORMERS[:1]
    with_merger(folder, {"periods": MONTHS}, [successor, *listed])
    bloc = Bloc.from_folder(folder)
    bloc.enter("@appraiser").fill("xa-a", {key: "900"}, "đếm lại")

    bloc.enter(former).fill(former, {key: "100"})

    assert bloc.figure(former, key).value == "100"
    assert undecided(bloc) == ((key,) if is_asked else ())
