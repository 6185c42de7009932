"""The publications that a year can draw on, and those that it does.

A year keeps a copy of each source. If the other year is published again or withdrawn, that stays, but is *outdated*.
"""

from __future__ import annotations

from collections.abc import Mapping

import covenant_rules as cr
from django.utils.timezone import localtime
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain, explain_cause
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.models import Audience, Member, Publication, Round, Sheet, Year
from covenant_rules_server.state.failed_records import DOES_NOT_FIT, LAST_YEAR, NOT_INTACT
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.results import latest_publication
from covenant_rules_server.state.rules import Rules, recorded_standings
from covenant_rules_server.wording import spoken


def linkable_publications(member: Member, year: Year | None) -> dict[str, Publication]:
    """Return by id what *member* may link *year* to: each round's latest publication, if they may read its figures.

    Months are left out. The record of *year* will hold what it takes of every unit, so ratings of persons
    go only into a year that rates persons.
    """
    publications = Publication.objects.filter(round__period="").exclude(audience=Audience.WITHDRAWN)
    if year:
        publications = publications.exclude(round__year=year)
    if not (year and year.rates_persons):
        publications = publications.filter(round__year__rates_persons=False)
    publications = publications.select_related("round__year").defer("record", "page", "minutes", "summary")
    latest = {publication.round_id: publication for publication in publications.order_by("round__year", "pk")}
    return {
        str(publication.pk): publication
        for publication in latest.values()
        if Access.of(member, publication.round.year).reads_details(publication)
    }


def source_rounds(year: Year, rules: Rules) -> dict[int, str]:
    """Return the name of each source that is a round of this installation, by the id of that round."""
    return _rounds_of(year, rules.sources)


def _rounds_of(year: Year, sources: Mapping[str, str]) -> dict[int, str]:
    """Return the names of *sources* by the id of the round that published the very same record."""
    names = {}
    for name, record in sources.items():
        round_id = Publication.objects.filter(record=record.encode()).values_list("round", flat=True).last()
        if round_id is None and name == LAST_YEAR and year.previous:  # copied before it was published
            round_id = year.previous.final_round().pk
        if round_id:
            names[round_id] = name
    return names


def year_before(member: Member, round_: Round) -> cr.Standings | None:
    """Return last year's results of the same round, if they are published and an account may read their figures."""
    previous = round_.year.previous
    if previous is None or round_.period:
        return None
    earlier = latest_publication(previous, round_.kind)
    if earlier is None or not Access.of(member, previous).reads_details(earlier):
        return None
    return recorded_standings(bytes(earlier.record))


def verified_year_before(member: Member, round_: Round | None) -> cr.Standings | None:
    """Return `year_before` for a summary, which one bloc's failed record must not stop."""
    try:
        return None if round_ is None else year_before(member, round_)
    except cr.CovenantError:  # each comparison says how many units it covers
        return None


def blocs_year_before(member: Member, province: Year, rules: Rules) -> list[cr.Standings | None]:
    """Return the `year_before` of each bloc of a province."""
    names = source_rounds(province, rules)
    earlier = {names[round_.pk]: round_ for round_ in Round.objects.filter(pk__in=names)}
    return [verified_year_before(member, earlier.get(name)) for name in rules.bloc.links.member_blocs]


def newer_publications(year: Year, rules: Rules, publications: dict[str, Publication]) -> dict[str, Publication]:
    """Return, by source, the one of *publications* that has replaced it."""
    names = source_rounds(year, rules)
    current = {
        names[published.round_id]: published for published in publications.values() if published.round_id in names
    }
    return {name: published for name, published in current.items() if record_text(published) != rules.sources[name]}


def outdated_sources(year: Year, rules: Rules) -> dict[int, str]:
    """Return the sources that were published here and have since been withdrawn or replaced, by their rounds."""
    return _outdated(year, rules.sources)


def outdated_titles(year: Year, publication: Publication | None = None) -> list[str]:
    """Return the titles of the `outdated_sources` of a *publication*, or else of the year as it is now.

    A publication rests on the old results even after the head has chosen the new ones.
    """
    sheets = Sheet.objects.filter(year=year)
    if publication is not None:
        sheets = sheets.filter(at__lte=publication.at)
    outdated = _outdated(year, sheets.values_list("sources", flat=True).last() or {})
    rounds = Round.objects.filter(pk__in=outdated).select_related("year")
    return [f"{round_.year.title} · {round_.year.edition}" for round_ in rounds]


def resting_on_old(year: Year, publication: Publication | None = None) -> list[str]:
    """Return `["YEAR (SOURCE, …)"]` for a summary if a year has outdated sources, else an empty list."""
    titles = outdated_titles(year, publication)
    return [f"{year.title} ({', '.join(titles)})"] if titles else []


def _outdated(year: Year, sources: Mapping[str, str]) -> dict[int, str]:
    """Return, by the id of its round, the name of each source whose publication was withdrawn or replaced."""
    outdated = {}
    for round_id, name in _rounds_of(year, sources).items():
        published = Publication.objects.filter(round=round_id)
        in_force = published.exclude(audience=Audience.WITHDRAWN).only("record").last()
        # Last year may have been copied without ever being published, and then nothing has replaced the copy.
        if published.exists() and (in_force is None or record_text(in_force) != sources[name]):
            outdated[round_id] = name
    return outdated


def failures(rules: Rules, *, for_head: bool = False) -> list[str]:
    """Return a notice for refused texts and each failed source. A reason may hold points, so only the head gets it."""
    notice = _("Hồ sơ kết quả “{}” không kiểm chứng được. Kết quả từ đó chưa được tính, nên năm này chưa công bố được.")
    remedy = _("Hãy công bố lại năm ấy rồi chọn bản mới ở “Kết quả lấy từ nơi khác”, hoặc thôi lấy kết quả ấy.")
    lines = _refusal_notices(rules, for_head=for_head) if rules.refusals else []
    for record in rules.failed.values():
        if record.reason.code == DOES_NOT_FIT:  # it verifies
            continue
        line = notice.format(spoken(record.label))
        if for_head:
            is_damaged = record.reason.code in NOT_INTACT
            cause = _("Hồ sơ bị hỏng hoặc đã bị sửa.") if is_damaged else explain_cause(record.reason, rules.names)
            line = f"{line} {cause} {remedy}"
        lines.append(line)
    return lines


def _refusal_notices(rules: Rules, *, for_head: bool) -> list[str]:
    """Return the notice that stored texts are refused now, and for the head what to mend."""
    notice = _(
        "Phiên bản này không nhận một số quy định hoặc dữ kiện đã lưu. Kết quả đã công bố vẫn giữ nguyên; "
        "kết quả mới chỉ có sau khi Trưởng khối sửa xong."
    )
    if not for_head:
        return [notice]
    if rules.lacks_awards or rules.failed:  # no other page can show what was left out
        remedy = _("Trưởng khối sửa phần ấy ở “Thiết lập”, mục “Toàn văn (YAML)”.")
        return [f"{notice} {remedy}", *explain(rules.refusals, located=True).splitlines()]
    return [notice, *explain(rules.refusals, names=rules.names).splitlines()]


def check_awards(rules: Rules) -> None:
    """Refuse an act that would take unreadable awards for none, and so lose them or their ballots."""
    if rules.lacks_awards:
        raise RefusedError("\n".join(failures(rules)))


def check_sources(rules: Rules) -> None:
    """Refuse to give out results while a source has failed, or stored texts are refused."""
    if rules.failed or rules.refusals:
        raise RefusedError("\n".join(failures(rules)))


def record_text(publication: Publication) -> str:
    """Return the record of a publication as a year keeps its sources."""
    return bytes(publication.record).decode()


def is_year_end(publication: Publication) -> bool:
    """Say whether a publication closes its year."""
    return publication.round.kind == Round.Kind.FINAL


def publication_title(publication: Publication) -> str:
    """Return how a list names a publication."""
    year = publication.round.year
    return f"{year.title} · {year.edition} · {publication.round} ({localtime(publication.at):%H:%M %d/%m/%Y})"
