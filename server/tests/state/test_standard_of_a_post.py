"""The server scores a person by the standard points of their own post, as the library does."""

import covenant_rules as cr
import pytest
from covenant_rules import model as m

from covenant_rules_server.services import years
from covenant_rules_server.services.acts import Actor
from covenant_rules_server.services.editions import Draft
from covenant_rules_server.services.rounds import add_rounds
from covenant_rules_server.state.rules import load_rules

from ..people import account

POSTS = ("clerk", "leader")


def own(post):
    return m.Criterion(post, post, 70, graded=1)


JOINT = [m.Content("2", "Kết quả", 70, [own(post) for post in POSTS])]
SEPARATE = [m.Content(f"muc-{post}", post, 70, [own(post)]) for post in POSTS]


@pytest.mark.slow
@pytest.mark.parametrize("contents", [JOINT, SEPARATE], ids=["joint", "separate"])
def test_a_year_with_posts_is_published_with_the_standard_of_one_post(database, contents):
    common = [
        m.Criterion("conduct", "Tác phong", 20, graded=1),
        m.Criterion("party", "Đảng viên", 10, graded=1, not_applicable="rescale_sheet"),
    ]
    posts = {post: [post] for post in POSTS}
    covenant = cr.covenant_of("Công chức", [m.Content("1", "Chung", 30, common), *contents], posts=posts, scale=100)
    people = [m.Registration("an", "An", post="clerk"), m.Registration("binh", "Bình", post="leader")]
    rules = load_rules(cr.definition(cr.load(covenant, registrations=people)), {})
    year = years.open_year(Actor(), Draft(rules, []))
    add_rounds(year, rules, [])
    head = account("head", (year, "head", "")).at(year.final_round())

    marks = {
        "an": {"conduct": "18", "clerk": "63", "not_applicable:party": "có"},
        "binh": {"conduct": "17", "party": "10", "leader": "35"},
    }
    for unit, values in marks.items():
        rated = account(unit, (year, "unit", unit)).at(year.final_round())
        form = rated.get(f"units/{unit}").text
        assert [post for post in POSTS if post in form] == [post for post in POSTS if post in values]
        rated.fill(unit, values, "theo hồ sơ", then="hand-in")
    head.approve("an", "binh")
    head.publish()

    totals = {result.unit: result.total for result in head.verified()}
    assert totals == {"an": (18 + 63) * 100 / 90, "binh": 17 + 10 + 35}
    setup = head.get("setup").text
    assert "Tổng điểm chuẩn: 100" in setup
    assert "170" not in setup
    assert "140" not in setup
