"""What an account should do next in a year, as a sentence and a link. `state.agenda` decides what that is."""

from __future__ import annotations

from collections.abc import Iterator

from attrs import frozen
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from covenant_rules_server.models import Round, Year
from covenant_rules_server.state.agenda import Action, Todo, next_todo
from covenant_rules_server.state.permissions import Access
from covenant_rules_server.state.snapshots import Snapshot
from covenant_rules_server.wording import spoken

# What the link says, and the page that it opens.
LINKS = {
    Action.ADD_UNITS: (_("Ghi danh sách đơn vị"), "add_units"),
    Action.REVIEW_PROPOSAL: (_("Xem bản sửa giao ước đang chờ"), "changes"),
    Action.SETTLE_ROWS: (_("Xem các dòng chưa rõ của bảng điểm"), "setup"),
    Action.INVITE: (_("Gửi lời mời cho các đơn vị"), "members"),
    Action.INVITE_APPRAISER: (_("Mời người thẩm định cho {} phiếu"), "members"),
    Action.CORRECT: (_("Sửa phiếu bị trả lại"), "unit"),
    Action.FILL_IN: (_("Điền và nộp phiếu"), "unit"),
    Action.CROSS_SCORE: (_("Chấm chéo cho {} đơn vị"), "cross_scores"),
    Action.APPRAISE: (_("Thẩm định {} phiếu"), "unit"),
    Action.COMPLETE: (_("Bổ sung hoặc trả lại {} phiếu còn thiếu số liệu"), "unit"),
    Action.REOPEN: (_("Trả lại {} phiếu đã khóa mà chưa xong"), "unit"),
    Action.LOOK_INTO: (_("Xem {} phiếu chưa tính được điểm"), "unit"),
    Action.APPROVE: (_("Phê duyệt {} phiếu"), "home"),
    Action.COUNT_BALLOTS: (_("Ghi kết quả kiểm phiếu"), "votes"),
    Action.STATE_FACTS: (_("Xem lại nhóm và dữ kiện của {name}"), "facts"),
    Action.PUBLISH: (_("Xem lại rồi công bố kết quả"), "home"),
    Action.READ_RESULTS: (_("Xem kết quả đã công bố"), "summary"),
}
# What follows the address of the page.
SUFFIXES = {Action.APPROVE: "#units", Action.PUBLISH: "#publish", Action.STATE_FACTS: "?section=groups"}
MAX_NAMES = 3


@frozen
class Prompt:
    """What to do in a round; without a *url*, there is nothing to do but wait."""

    round: Round
    text: str
    url: str = ""


def prompt_for(access: Access, year: Year) -> Prompt:
    """Return the one next thing for an account in a year."""
    todo = next_todo(access, year)
    if todo.action == Action.WAIT:
        return Prompt(todo.round, " ".join(_waits(todo)) or str(_("Hiện bạn không có việc gì phải làm.")))
    text, route = LINKS[todo.action]
    name = ""
    if todo.action == Action.STATE_FACTS:  # the only sentence that names what it is about
        name = spoken(Snapshot.of(todo.round).rules_with_facts.names.get(todo.unit, todo.unit))
    return Prompt(todo.round, text.format(todo.count, name=name), _url(todo, route))


def _waits(todo: Todo) -> Iterator[str]:
    """Yield a sentence for each role that the round waits for."""
    wait = todo.wait
    if wait.drafts:  # units that have not handed in
        yield _("Đang chờ {} đơn vị nộp phiếu.").format(len(wait.drafts))
    if wait.jurors:  # units that still owe others their marks
        titles = Snapshot.of(todo.round).rules.titles
        names = "; ".join(spoken(titles[juror]) for juror in wait.jurors[:MAX_NAMES])
        if len(wait.jurors) > MAX_NAMES:
            names += f" (+{len(wait.jurors) - MAX_NAMES})"
        yield _("Phiếu đã nộp đang chờ điểm chấm chéo của {}.").format(names)
    if wait.unappraised:
        yield _("Đang chờ thẩm định {} phiếu.").format(len(wait.unappraised))


def _url(todo: Todo, route: str) -> str:
    """Return the address of a to-do's page, which is that of a publication, of a unit's form, or of the round."""
    if todo.publication:
        return reverse(route, args=[todo.publication.pk])
    if route == "unit":
        return reverse(route, args=[todo.round.pk, todo.unit])
    return reverse(route, args=[todo.round.pk]) + SUFFIXES.get(todo.action, "")
