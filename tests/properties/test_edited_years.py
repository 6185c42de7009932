"""An edited year gives the results of the same year written afresh, or a message that names the cause."""

from contextlib import ExitStack
from functools import partial
from random import Random

import pytest
from hypothesis import Phase, settings
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule, run_state_machine_as_test
from tests.properties.edits import steps
from tests.properties.edits.model import ASSIGNED, DEDUCTION, SLOT
from tests.properties.edits.office import WAYS_TO_REPORT, finished_year
from tests.properties.effort import examples, seeded

pytestmark = pytest.mark.slow


def exchange(kind):
    return partial(steps.exchange_numbers, kinds=[kind])


# Chance seldom draws the two steps that some faults need, so these sequences run in every build.
SEQUENCES = {
    ("vi", "table"): [
        steps.change_shared_rule,
        exchange(ASSIGNED),
        steps.replace_indicator,
        steps.change_deduction,
        exchange(DEDUCTION),  # with a correction in a yellow cell
        exchange(DEDUCTION),  # with only the waiver to mend in the table
        exchange(SLOT),
        steps.record,
        steps.change_rule_of_target,
        steps.change_rule_of_slot,
        steps.report_mid_year,
        steps.add_unit,
        steps.sort_units,
        steps.rename_unit,
        steps.remove_unit,
        steps.import_next_years_table,
        steps.change_scale,
        steps.delete_criterion,
        steps.move_criterion,
        steps.renumber,
        steps.copy_to_next_year,
    ],
    ("en", "forms"): [
        steps.change_deduction,
        steps.change_words,
        steps.change_title,
        steps.rewrite,
        steps.report_again,
        steps.adjust_target,
        steps.change_points,
        steps.insert_criterion,
    ],
    ("vi", "forms"): [steps.exchange_headings, steps.replace_heading, steps.send_form_of_before_an_edit],
    ("en", "table"): [
        steps.exchange_numbers_and_targets,
        steps.make_exceptions,
        steps.follow_shared_rule,
        steps.insert_under_shared_rule,
        steps.copy_criterion,
        steps.move_heading,
        steps.reword_heading,
        steps.change_nothing,
        steps.edit_awards,
        steps.join_bloc,
        steps.join_bloc,  # with a ballot that was adjusted once
        steps.merge_units,
    ],
}


class EditedYear(RuleBasedStateMachine):
    """Each step ends by comparing all figures, targets, points and awards with the model's."""

    def __init__(self):
        super().__init__()
        self.files = ExitStack()

    @initialize(start=st.sampled_from(list(SEQUENCES)))
    def finish_a_year(self, start):
        self.office = self.files.enter_context(finished_year(*start))
        self.files.callback(steps.verify_record, self.office)

    @rule(step=st.sampled_from(steps.STEPS), seed=st.integers(0, 99))
    def edit(self, step, seed):
        step(self.office, Random(seed))

    def teardown(self):
        self.files.close()


def test_an_edited_year_is_right_or_told():
    effort = settings(seeded(examples(200) // 3), stateful_step_count=4, phases=[Phase.generate])
    run_state_machine_as_test(EditedYear, settings=effort)


@pytest.mark.parametrize(("language", "way"), SEQUENCES)
def test_each_edit_is_right_or_told(language, way):
    random = Random(1)
    with finished_year(language, way) as office:
        for step in SEQUENCES[language, way]:
            step(office, random)
        steps.verify_record(office)


def test_the_sequences_take_every_step():
    taken = {getattr(step, "func", step) for sequence in SEQUENCES.values() for step in sequence}
    assert taken == set(steps.STEPS)
    assert {way for _, way in SEQUENCES} == set(WAYS_TO_REPORT)
