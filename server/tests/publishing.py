"""Blocs that are scored and published, for other years to draw on."""

from covenant_rules_server.state.snapshots import Snapshot

from .people import upload


def publish(head, bloc):
    head.at(bloc.round).approve(*Snapshot.of(bloc.round).rules.titles)
    return head.publish().url.rpartition("/")[2]


def totals(head):
    return {result.title.vi: result.total for result in head.verified()}


def score_bloc(board, title, scale, points):
    table = f"TT;Nội dung;Điểm\n1;Dự họp;{scale - 10}\n2;Báo cáo;10"
    bloc = board.open_year(title, covenant=upload("bang.csv", table))
    board.change("setup/units", {"names": "\n".join(points)})
    for unit, total in zip(Snapshot.of(bloc.round).rules.titles, points.values(), strict=True):
        board.fill(unit, {"points:1": str(total), "points:2": "0"}, "theo sổ")
    publish(board, bloc)
    return bloc
