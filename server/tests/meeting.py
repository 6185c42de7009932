"""A year-end meeting, and the facts that its people enter."""

from covenant_rules_server.state.snapshots import Snapshot

from .people import account, upload

TABLE = "TT;Nội dung;Điểm\n1;Nhiệm vụ;100"
POINTS = {"xa-a": "98", "xa-b": "95", "xa-c": "91", "xa-d": "86"}
ELECTION = "bau-khoi-truong"


class Meeting:
    """Four approved units, a flag that needs a clean record and a majority, and an election."""

    def __init__(self, **election):
        self.head = account("truong", (None, "board", ""))
        self.bloc = self.head.open_year("Khối", covenant=upload("bang.csv", TABLE))
        self.head.change("setup/units", {"names": "Xã A\nXã B\nXã C\nXã D"})
        self.head.change("setup/awards", {"name": "Cờ", "clean_record": "on", "passes": "> 50 %", "order": "rank"})
        self.head.change("setup/elections", {"name": "Khối trưởng", **election})
        for unit, points in POINTS.items():
            self.head.fill(unit, {"1": points}, "theo sổ")
        self.head.approve(*POINTS)
        self.teller = self.member("kiem-phieu", "appraiser")

    def member(self, name, role, unit=""):
        return account(name, (self.bloc.year, role, unit)).at(self.bloc.round)

    def votes(self):
        ballots = facts_of(self.bloc).get("ballots", {})
        return {ballot: count["votes"] for ballot, count in ballots.items()}

    def listed(self):
        """Return each line above the button that publishes, and whether it stands out."""
        lines = self.head.get().main.xpath(".//*[@id='winners'][following::form[contains(@action, 'publish')]]/li")
        return [(" ".join(line.text_content().split()), line.get("class") == "open") for line in lines]


def facts_of(bloc):
    return Snapshot.of(bloc.round).rules_with_facts.facts()


def count(ballot, **votes):
    return {f"@present:{ballot}": "4"} | {f"xa-{unit}:{ballot}": str(number) for unit, number in votes.items()}


def add_row(person, section, page=None, **columns):
    typed = {f"{section}-{column}": text for column, text in columns.items()}
    return person.submit(page or f"facts?section={section}", typed, having=f"{section}-unit")
