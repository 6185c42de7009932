"""A cluster with one indicator for all units, and what its clerks enter."""

from covenant_rules_server.state.snapshots import Snapshot

from .people import account, upload

PAGE = "setup/criteria/1"
WORDS = "Đạt chỉ tiêu được giao: đủ điểm; không đạt thì tính theo tỷ lệ"
FOREST = {"way": "assigned", "counted_in": "ha", "better": "higher", "adds_up": "sum", "below": "proportion"}


def open_cluster(title="Trồng rừng", words=""):
    head = account("truong-cum", (None, "board", ""))
    table = f"TT\tNội dung\tĐiểm\tCách chấm\n1\t{title}\t100\t{words}"
    cluster = head.open_year("Cụm xã", covenant=upload("bang.csv", table))
    head.change("setup/units", {"names": "Xã A"})
    return head, cluster


def clerk_of(cluster):
    return account("xa-a", (cluster.year, "unit", "xa-a")).at(cluster.year.rounds.get(kind="targets"))


def fields_of(person):
    return [
        name.removeprefix("value:")
        for name in person.get("units/xa-a").main.xpath(".//input[starts-with(@name, 'value:')]/@name")
    ]


def register(head, clerk, cluster, level):
    targets = cluster.year.rounds.get(kind="targets")
    (key,) = fields_of(clerk.at(targets))
    assert "Đã nộp phiếu" in clerk.fill("xa-a", {key: level}, then="hand-in").text
    head.at(targets).approve("xa-a")


def report(clerk, cluster, result):
    (key,) = Snapshot.of(cluster.round).rules.bloc.covenant.measures
    clerk.at(cluster.round).fill("xa-a", {key: result})
    return cluster.total("xa-a")
