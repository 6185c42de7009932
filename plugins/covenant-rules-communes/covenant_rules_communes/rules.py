"""What `core` cannot say of a commune: tasks with a part that may be late, and what districts were asked before it."""

from covenant_rules_districts.economy import budget_revenue_growth
from covenant_rules_districts.safety import traffic
from covenant_rules_districts.sector import Count, Rate

from covenant_rules.plugin import Points, all_of, when
from covenant_rules_communes.sector import communes


@communes.rule(
    vi="Hoàn thành mọi nhiệm vụ, số chậm tiến độ trong giới hạn",
    en="All tasks done, few enough of them late",
    better="higher",
    wording={
        "vi": "hoàn thành {done}/{assigned} nhiệm vụ, {late} nhiệm vụ trễ hạn (được trễ tối đa {late_at_most})",
        "en": "{done} of {assigned} tasks done, {late} of them late (at most {late_at_most} may be)",
    },
)
def tasks(
    done: Count, late: Count, assigned: Count, /, *, late_at_most: Rate, points: Points
) -> Points:
    """Give the standard where every task was done and at most so many per cent of them late, and else nothing.

    Source: Nghị định 335/2025/NĐ-CP, Điều 8 khoản 3: "hoàn thành 100% các nhiệm vụ được giao, số nhiệm vụ chưa bảo
    đảm tiến độ không vượt quá 20%"; khoản 2 asks for all "đúng thời hạn", which is `late_at_most: 0`.
    """
    return when(all_of(done >= assigned, 100 * late <= late_at_most * assigned), points, 0)


# The meaning is that of the districts, so it is the same function.
communes.rule(
    vi="Tăng thu ngân sách so với cùng kỳ", en="Growth of budget revenue", better="higher"
)(budget_revenue_growth)
communes.rule(
    vi="Giảm tai nạn giao thông cả 3 tiêu chí",
    en="Traffic: all three measures fell",
    better="lower",
)(traffic)
