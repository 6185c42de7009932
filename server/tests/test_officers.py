"""The head is stated in a first year and elected for the next, and no former signer signs for a new one."""

import pytest
from covenant_rules.awards.officers import officers

from covenant_rules_server.models import Year
from covenant_rules_server.state import results
from covenant_rules_server.state.snapshots import Snapshot

from .test_meeting import ELECTION, Meeting, add_row, count

OFFICE = {"place": "Tân An", "signer": {"title": "Chủ tịch", "name": "Người ký"}, "secretary": {"name": "Thư ký"}}
WITHOUT_NAMES = {"place": "Tân An", "signer": {"title": "Chủ tịch"}, "secretary": {}}


def standings_of(year):
    return results.standings(Snapshot.of(year.final_round()))


@pytest.mark.parametrize(
    ("present", "elected", "is_copied"),
    [("a", "a", True), ("a", None, True), ("a", "b", False), (None, "a", False)],
)
def test_the_signers_stay_only_with_the_same_head(database, present, elected, is_copied):
    meeting = Meeting()
    year = meeting.bloc.year
    Year.objects.filter(pk=year.pk).update(office=OFFICE)
    if present:
        add_row(meeting.head, "earlier", unit=f"xa-{present}", award="khoi-truong", year=str(int(year.edition) - 1))
        assert officers(standings_of(year).bloc) == {"khoi-truong": {f"xa-{present}"}}
    if elected:
        meeting.head.submit("votes", count(ELECTION, **{elected: 4}))
    page = meeting.head.post("next-year")
    successor = year.successors.get()
    assert successor.office == (OFFICE if is_copied else WITHOUT_NAMES)
    assert Year.objects.get(pk=year.pk).office == OFFICE
    assert ("được để trống" in page.text) != is_copied
    assert officers(standings_of(successor).bloc) == {"khoi-truong": {f"xa-{elected}"} if elected else set()}
