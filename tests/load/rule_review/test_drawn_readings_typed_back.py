"""The invariants of the review, over drawn rules and edits."""

from dataclasses import replace

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st
from tests.load.rule_review.review_worksheet import Workbook
from tests.load.rule_text import drawn_rules as drawn
from tests.load.rule_text.drawn_rules import CORE, only_criterion, outcome
from tests.load.rule_text.targets import points
from tests.load.rule_text.worded import imported
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._common.language import say
from covenant_rules._load.rule_review.alone import scorer_of
from covenant_rules._load.rule_review.examples import examples_of
from covenant_rules._load.rule_text.reading import reading_of
from covenant_rules._load.rule_text.reading_forms import quotable_title
from covenant_rules._office.xlsx.covenant import bloc_workbook

pytestmark = pytest.mark.slow

LANGUAGES = st.sampled_from(["vi", "en"])
UNREAD = "Xã đảo thì nhân đôi"


def loaded(covenant):
    """Load a drawn covenant; a few draws break a rule of the engine, such as a gate on a group."""
    try:
        return cr.load(covenant, registry=CORE)
    except cr.SpecError:
        return assume(condition=False)


def reading(covenant, language):
    return reading_of(only_criterion(covenant), covenant["measures"], language)


def codes(covenant):
    return {warning.code for warning in cr.load(covenant, registry=CORE).warnings}


@settings(max_examples=40, deadline=None)
@given(drawn.covenants(), LANGUAGES, st.data())
def test_the_reading_typed_back_gives_the_same_rule(covenant, language, data):
    before = loaded(covenant)
    retyped = cr.apply_wording(covenant, "1", reading(covenant, language))
    after = cr.load(retyped, registry=CORE)

    assert retyped["measures"] == covenant["measures"]
    assert after.covenant.nodes["1"].not_applicable == before.covenant.nodes["1"].not_applicable
    for _ in range(3):
        figures = {name: data.draw(drawn.answers_to(one)) for name, one in covenant["measures"].items()}
        assert outcome(after, figures) == outcome(before, figures)


@settings(max_examples=30, deadline=None)
@given(drawn.targets(), LANGUAGES, st.integers(0, 200), st.lists(st.integers(0, 400), min_size=3, max_size=3))
def test_the_sentence_of_a_target_typed_back_gives_the_same_rule(covenant, language, target, results):
    retyped = cr.apply_wording(covenant, "1", reading(covenant, language))
    if covenant["measures"]["m"]["unit"] == "percent":  # without its sign, 152 may be an amount
        target = f"{target}%"

    assert retyped["measures"] == covenant["measures"]
    assert points(retyped, results, target) == points(covenant, results, target)
    assert "W905" not in codes(retyped)


@settings(max_examples=30, deadline=None)
@given(drawn.targets() | drawn.covenants(), LANGUAGES)
def test_a_typed_reading_is_not_quoted_beside_its_rule(covenant, language):
    loaded(covenant)
    retyped = cr.apply_wording(covenant, "1", reading(covenant, language))
    criterion = cr.load(retyped, registry=CORE).covenant.nodes["1"]

    assert criterion.is_read_whole or criterion.caution


@settings(max_examples=20, deadline=None)
@given(drawn.covenants(), drawn.covenants(), LANGUAGES, st.data())
def test_a_reading_gives_its_rule_in_any_other_criterion(wanted, other, language, data):
    expected = loaded(wanted)
    retyped = cr.apply_wording(other, "1", reading(wanted, language))
    measures = retyped["measures"]
    ids = {quotable_title(measure["title"]): name for name, measure in measures.items()}
    figures = {name: data.draw(drawn.answers_to(one)) for name, one in wanted["measures"].items()}
    same_figures = {ids[quotable_title(wanted["measures"][name]["title"])]: answer for name, answer in figures.items()}
    for name, answer in same_figures.items():  # a new level is named as it was shown
        names = {quotable_title(level): level for level in measures[name].get("names", ())}
        same_figures[name] = names.get(quotable_title(answer), answer)
        # A question that the other criterion asked already keeps its measure, and so its limit and its decimals.
        assume(isinstance(answer, str) or answer <= float(measures[name]["high"]))
        assume(isinstance(answer, str) or measures[name]["unit"] not in ("count", "day") or answer == int(answer))

    assert outcome(cr.load(retyped, registry=CORE), same_figures) == outcome(expected, figures)


def test_a_share_of_the_points_does_not_keep_a_question_that_may_pass_100_per_cent():
    def asking(line, high):
        criterion = cr.Criterion("1", "Rate", 20, lines=[line])
        measures = {"rate": cr.Measure("Rate", "percent", low=0, high=high, decimals=2)}
        return cr.definition(cr.load(cr.covenant_of("Trial", [criterion], measures=measures)))["covenant"]

    wanted = asking(cr.Line(award="core.percentage", from_={"value": "rate"}), 100)
    other = asking(
        cr.Line(award="core.banded", with_={"table": {">= 80": 20, "< 80": 0}}, from_={"value": "rate"}), 200
    )

    bloc = cr.load(cr.apply_wording(other, "1", reading(wanted, "en")))

    assert cr.evaluate(bloc, dict.fromkeys(bloc.covenant.measures, 75)).points == 15


@settings(max_examples=20, deadline=None)
@given(drawn.covenants())
def test_each_example_is_what_a_unit_would_get(covenant):
    bloc = loaded(covenant)
    scorer = scorer_of(bloc.covenant.nodes["1"], bloc.covenant)
    examples = examples_of(scorer)

    assert 2 <= len(examples) <= 2 + 2 * len(scorer.questions)
    for example in examples:
        figures = {
            question.symbol: question.quantity.format(answer, "vi") if question.is_choice else answer
            for question, answer in zip(scorer.questions, example.answers, strict=True)
        }
        assert outcome(bloc, figures)[0] == example.result.points


@settings(max_examples=5, deadline=None)
@given(drawn.WORDED, st.data())
def test_the_words_change_only_when_they_are_edited(tmp_path_factory, rule, data):
    words = replace(rule, remark="Không gửi thì không xếp hạng").words
    book = Workbook.imported(tmp_path_factory.mktemp("year"), [("Báo cáo", "20", words)])
    for act in data.draw(st.lists(st.sampled_from(["correct", "type", "state", "words"]), min_size=2, max_size=3)):
        other = data.draw(drawn.WORDED)
        if act == "correct":
            book.review("1", correction=data.draw(st.sampled_from([other.words, other.reading])))
        elif act == "type":
            book.criterion("1", rule=other.words)
        elif act == "state":
            book.review("1", state=data.draw(st.sampled_from(["Đã xác nhận", "Người chấm ghi điểm"])))
        else:
            words = other.words
            book.review("1", wording=words)
        if data.draw(st.booleans()):
            book.refresh()

        assert load_as_read(book.path, registry=CORE).covenant.nodes["1"].wording == words


@settings(max_examples=40, deadline=None)
@given(drawn.WORDED, st.sampled_from(["read", "unread", "read by import"]), st.data())
def test_words_that_give_another_rule_are_named_and_no_others(rule, origin, data):
    edited = data.draw(drawn.edits(rule))
    draft = imported("20", rule.words).definition()
    covenant = cr.apply_wording(draft, "1", edited.reading)
    criterion = only_criterion(covenant)
    criterion["wording"] = rule.words
    if origin == "read by import":
        criterion["review"] = only_criterion(draft)["review"]
    if origin == "unread":
        assume(edited.kind == rule.kind)  # the same figures in another role pass unseen here
        criterion["wording"] = replace(rule, remark=UNREAD).words

    assert ("W905" in codes(covenant)) == (edited != rule)


@settings(max_examples=12, deadline=None)
@given(drawn.targets() | drawn.covenants(), LANGUAGES)
def test_any_saved_reading_can_be_copied_changed_and_loaded(tmp_path_factory, covenant, language):
    before = loaded(covenant).covenant
    book = Workbook(tmp_path_factory.mktemp("year") / "covenant.xlsx")
    book.path.write_bytes(bloc_workbook({"covenant.yaml": covenant}, CORE, language))
    for exemption in ("full", "zero"):
        added = say(f"reading.exempt_{exemption}", language)
        book.review("1", correction=f"{book.shown('1')['reading']}\n{added}.")
        after = book.load().covenant

        assert after.nodes["1"].not_applicable == exemption
        assert after.measures.keys() == before.measures.keys()
        book.refresh(language)
