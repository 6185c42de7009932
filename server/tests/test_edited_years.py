"""An edited year gives the results of the same year written afresh, or a message that names the cause.

The campaign prints how many sequences were equal, told, wrongly refused and silently wrong:

    pytest server/tests/test_edited_years.py -k campaign -s --edited-years 100 --first-seed 1000
"""

from collections import Counter
from copy import copy, deepcopy
from random import Random

import covenant_rules as cr
import pytest
from django.db import transaction
from hypothesis import HealthCheck, Phase, settings
from hypothesis.stateful import invariant, run_state_machine_as_test

from covenant_rules_server.forms.assigned_target import find_node
from covenant_rules_server.state import results
from covenant_rules_server.state.answers import FINAL
from covenant_rules_server.state.fillings import fixed_target

from .edit_steps import CHOICES, STEPS, EditSteps
from .year_editor import WronglyRefusedError, compiled, keys_of

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("any_database", "database")]


class EditedYear(EditSteps):
    """Compares the server with the model after each step."""

    @invariant()
    def is_as_if_written_afresh(self):
        for unit in self.model.units:
            self.check_targets(unit)
            for kind in self.model.figures:
                self.check_points(kind, unit)
        self.check_conditions()
        for number, record in self.published.items():
            assert self.head.get(f"/results/{number}/record").content == record

    def check_targets(self, unit):
        now = self.now("targets")
        registration = now.rules.registrations[unit]
        for criterion in self.model.of_kind("assigned", "slot"):
            node = compiled(now.rules, criterion.name)
            if node.slot:
                fixed = fixed_target(registration.slots.get(node.id))
                in_force = fixed and fixed.value
            else:
                in_force = registration.targets.get((next(node.lines).id, "target"))
            assert in_force == self.model.targets.get((criterion, unit)), criterion
            written_rule = find_node(now.rules.definition("covenant"), node.id).get("with", {})
            assert written_rule.get("most", "0") == criterion.most, criterion
            shown = now.answers(unit).shown(FINAL, keys_of(now.rules, criterion.name, unit)["target"]).value
            assert (int(shown) if shown else in_force) == self.model.typed.get((criterion, unit), in_force), criterion

    def check_points(self, kind, unit):
        now = self.now(kind)
        card = results.scorecard(now, unit)
        assert len(card.criteria) == len(self.model.criteria)
        for criterion in self.model.criteria:
            figure = self.model.figures[kind].get((criterion, unit))
            key = keys_of(now.rules, criterion.name, unit).get("figure")
            assert now.answers(unit).shown(FINAL, key).value == str(figure or ""), criterion
            expected = criterion.earned(figure, self.model.targets.get((criterion, unit)))
            assert card.criteria[compiled(now.rules, criterion.name).id].points.exact == expected, criterion

    def check_conditions(self):
        now = self.now()
        (breaker,) = now.rules.bloc.covenant.ranking.tie_breakers
        assert breaker.node == keys_of(now.rules, self.deciding.name, self.model.units[0])["figure"]
        award = now.rules.policy()["awards"][-1]
        assert award["when"][0]["points"]["of"] == compiled(now.rules, self.deciding.name).id
        figures = self.model.figures["final"]
        awards = cr.conclude(results.standings(now)).awards
        if self.model.votes and None not in map(self.model.total, self.model.units):
            winners = [(given.name, given.unit) for given in awards if given.name != "khen"]
            assert sorted(winners) == sorted(self.model.winners(self.deciding).items())
        assert sorted(result.unit for result in results.standings(now)) == sorted(self.model.units)
        for given in awards:
            if given.name == "khen" and (self.deciding, given.unit) in figures:
                assert self.deciding.earned(figures[self.deciding, given.unit], None) >= 19.65


@pytest.fixture
def start(database):
    machine = EditedYear()
    yield machine
    machine.teardown()


def play(start, steps):
    """Take steps from a finished year, which is left as it was."""
    machine = copy(start)
    machine.savepoint = transaction.savepoint_create()
    machine.model, machine.deciding = deepcopy((start.model, start.deciding))
    machine.published = {}
    machine.rescaled = set()
    try:
        for name, n in steps:
            getattr(machine, name)(n=n)
            machine.is_as_if_written_afresh()
    finally:
        machine.teardown()
    return machine


def written(text):
    return [(name, int(n or 0)) for name, _, n in (word.partition(":") for word in text.split())]


SEQUENCES = {
    "table": "insert_row shuffle_rows:1 change_points change_deduction:1 delete_row approve_targets",
    "workbook": "adjust_target_in_workbook:2 type_target adjust_target_in_workbook:3 approve_targets shuffle_rows",
    "bonus": "change_rule type_target approve_targets insert_row adjust_target_in_workbook change_rule:1",
    "indicator": "change_shared_rule replace_indicator type_target:1 change_scale:1 approve_targets",
    "per cent": "cap_bonuses_in_per_cent change_points change_points:1 change_points:2",
    "words": "publish tidy_words retitle exchange_numbers_in_text change_units remove_on_page",
    "next year": "start_next_year exchange_numbers_in_text insert_row shuffle_rows:4 replace_indicator read_report",
    "headings": "add_or_exchange_headings reword_heading:1 replace_heading:1 copy_row:10",
    "again": "upload_again upload_again:2 copy_row:1",
    "forms": "edit_while_page_is_open edit_while_form_is_out:1",
    "awards": "edit_award:1 add_voter:2 merge_units",
}


def test_the_sequences_take_every_step():
    assert {name for text in SEQUENCES.values() for name, _ in written(text)} | {"complete", "vote"} == set(STEPS)


def test_the_telling_sequences(start):
    ends = {name: play(start, written(text)) for name, text in SEQUENCES.items()}
    assert ends["next year"].compared


@pytest.mark.whole_year
def test_drawn_edits(pytestconfig):
    chosen = settings(
        max_examples=pytestconfig.getoption("sequences"),
        stateful_step_count=max(pytestconfig.getoption("acts") // 2, 1),
        derandomize=pytestconfig.getoption("hypothesis_seed") is None,
        deadline=None,
        database=None,
        phases=[Phase.generate],  # the steps are printed, and shrinking them would take minutes
        suppress_health_check=list(HealthCheck),
    )
    run_state_machine_as_test(EditedYear, settings=chosen)


def test_the_campaign(start, pytestconfig):
    """Drawn by plain seeds, so that it goes on after a failure and each sequence can be repeated."""
    first = pytestconfig.getoption("first_seed")
    outcomes = Counter()
    for seed in range(first, first + pytestconfig.getoption("edited_years")):
        random = Random(seed)
        steps = [(random.choice(STEPS), random.randrange(CHOICES)) for _ in range(pytestconfig.getoption("acts"))]
        try:
            outcomes["told" if play(start, [*steps, ("approve_targets", 0)]).was_told else "equal"] += 1
        except AssertionError as error:
            outcomes["wrongly refused" if isinstance(error, WronglyRefusedError) else "silently wrong"] += 1
            print(seed, steps, error, flush=True)
        except Exception as error:
            outcomes["crashed"] += 1
            print(seed, steps, repr(error), flush=True)
        print(dict(outcomes), flush=True)
    assert outcomes.keys() <= {"equal", "told"}
