"""An upload names the rows of one title whose figures it may exchange."""

import re

import pytest

from covenant_rules_server.state.snapshots import Snapshot

from ..people import account
from ..uploaded_tables import table

JOBS = ["Giải quyết việc làm;20;", "Trong đó nữ;20;"]
TRAINING = ["Đào tạo nghề;20;", "Trong đó nữ;20;"]
OTHER = "Dự họp;20;"


@pytest.mark.parametrize(
    ("rows", "named"),
    [([*TRAINING, *JOBS, OTHER], ["2"]), ([*JOBS, *TRAINING, "Báo cáo;20;", OTHER], [])],
    ids=["exchanged", "in order"],
)
def test_namesakes_with_figures_are_named(database, rows, named):
    head = account("thu-ky", (None, "admin", ""))
    bloc = head.open_year("Khối", covenant=table(*JOBS, *TRAINING, OTHER))
    head.change("setup/units", {"names": "Xã A"})
    jobs, women, *_ = (name for line in Snapshot.of(bloc.round).rules.bloc.covenant.lines for name in line.measures)
    account("xa-a", (bloc.year, "unit", "xa-a")).at(bloc.round).fill("xa-a", {jobs: "15", women: "6"})

    for _ in range(2):  # the second upload replaces one that waits
        page = head.submit("setup/upload", {"covenant": table(*rows)})
        assert re.findall(r"(\d) [^:\d]+: Số liệu có thể thuộc một dòng khác", page.text) == named
