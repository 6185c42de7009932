"""Reading a rule: what no formula can say is refused at its very words, with the word to use."""

import inspect
import re
from fractions import Fraction

import pytest
from tests.engine.formula import faulty_rules
from tests.support.own_rules import declare, function_of

from covenant_rules._common.diagnostics import FormulaError, RuleError
from covenant_rules._common.language import Text
from covenant_rules._engine.formula.quantity import POINTS, Quantity
from covenant_rules._engine.formula.reading import Like, ParameterKind, Within, read
from covenant_rules._engine.formula.tree import Apply, Op, Symbol, symbols
from covenant_rules._engine.rules.rule import Origin, build_rule

# function: code, what it is called in the message, the word to use
LESSONS = {
    "uses_while": ("P161", "200", None),
    "uses_assert": ("P124", "AssertionError", None),
    "uses_float_call": ("P178", "", "x"),
    "uses_square_root": ("P122", "math.sqrt()", "root(x, 2, decimals=9)"),
    "uses_power_of": ("P176", "2 ** x", None),
    "uses_for": ("P122", "for", "for x in (a, b)"),
    "uses_sum": ("P122", "for", "for x in (a, b)"),
    "uses_len": ("P122", "len()", "len((a, b))"),
    "uses_in": ("P122", "in", "x in (a, b)"),
    "uses_index": ("P122", "[]", "table[int(x)]"),
    "uses_tilde": ("P122", "~", "not a"),
    "uses_f_string": ("P174", "", None),
    "uses_str": ("P174", "", None),
    "uses_float_literal": ("P120", "3.141592653589793", "3.14159265359"),
    "uses_float_in_a_word": ("P120", "3.141592653589793", "3.14159265359"),
    "uses_text_as_number": ("P123", "str", "Fraction"),
    "gives_text": ("P177", "ten points", None),
    "gives_nothing": ("P125", "NoneType", None),
    "gives_a_float": ("P120", "3.141592653589793", "3.14159265359"),
    "raises": ("P124", "KeyError: 'no such measure'", None),
    "loops_for_ever": ("P124", "RecursionError", None),
}


def marked(function):
    """Return line and text that the comment `# here:` of *function* asks to be underlined."""
    lines, first = inspect.getsourcelines(function)
    for number, line in enumerate(lines, start=first):
        if found := re.search(r"(\S.*\S)\s*# here: (.*)", line):
            return number, found[1] if found[2] == "all" else found[2].rstrip()
    raise AssertionError("no mark")


@pytest.mark.parametrize("name", LESSONS)
def test_lesson(name):
    """A forbidden use raises at the file, the line and the words of the author."""
    function = getattr(faulty_rules, name)
    code, used, word = LESSONS[name]
    with pytest.raises(FormulaError) as caught:
        read(function)
    (found,) = caught.value.diagnostics
    line, underlined = marked(function)
    span = found.span
    assert found.code == code
    assert (span.file, span.line) == (faulty_rules.__file__, line)
    shown = span.text[span.column - 1 :][: span.length]
    assert shown in underlined or underlined in shown  # Pythons differ a little in `for` and f""
    for language in ("vi", "en"):
        assert used in found.message(language)
        assert word is None or f"`{word}`" in found.help(language)
    if "used" in found.values:
        assert found.values["used"].en == used


@pytest.mark.parametrize(
    "name", [n for n in LESSONS if n.startswith("uses") and n not in ("uses_for", "uses_f_string")]
)
def test_nothing_but_the_faulty_words_is_underlined(name):
    """Carets end where the faulty words end."""
    function = getattr(faulty_rules, name)
    with pytest.raises(FormulaError) as caught:
        read(function)
    span = caught.value.diagnostics[0].span
    assert span.text[span.column - 1 :][: span.length] == marked(function)[1]


@pytest.mark.parametrize(
    ("name", "code", "named"),
    [
        ("unknown_annotation", "P126", "Minutes"),
        ("no_result", "P127", ""),
        ("result_without_promise", "P127", ""),
        ("plain_parameter", "P128", "a"),
        ("keyword_bag", "P128", "settings"),
        ("evidence_without_quantity", "P129", "a"),
        ("setting_without_annotation", "P129", "target"),
        ("promise_outside_annotated", "P127", ""),
        ("number_with_default", "P132", "`target`"),
        ("evidence_with_default", "P132", "`a`"),
        ("word_that_is_none_of_them", "P131", "`'more'`"),
        ("words_that_are_numbers", "P131", "`1`"),
    ],
)
def test_signature(name, code, named):
    """A signature that says too little is refused at its definition, the parameter named."""
    function = getattr(faulty_rules, name)
    with pytest.raises(RuleError) as caught:
        read(function)
    found, *others = caught.value.diagnostics
    assert found.code == code
    assert [other.values["parameter"].en for other in others] == (["points"] if name == "plain_parameter" else [])
    assert found.span.line == function.__code__.co_firstlineno
    assert found.span.text.startswith(f"def {name}(")
    assert named in found.message("vi")
    assert named in found.message("en")


def built(name):
    """Read and prove a rule of the test module."""
    return build_rule(f"test.{name}", getattr(faulty_rules, name), title=Text.same("t"), origin=Origin("t", "1"))


@pytest.mark.parametrize(
    ("name", "underlined", "divisor"),
    [
        ("divides_by_zero", "(2 * target - actual) / target", "`target`"),
        ("divides_by_a_difference", "1 / (a - 15)", "…"),
        ("steps_of_zero", "steps(a, 0, step)", "`step`"),
    ],
)
def test_division_by_zero_is_found_by_proof(name, underlined, divisor):
    """A divisor that may be zero is refused at the division, named with its range."""
    with pytest.raises(RuleError) as caught:
        built(name)
    (found,) = caught.value.diagnostics
    span = found.span
    assert found.code == "P103"
    assert span.file == faulty_rules.__file__
    assert span.text[span.column - 1 :][: span.length] == underlined
    assert divisor == found.values["divisor"].vi
    assert ("0..240" if divisor != "…" else "-15..225") == found.values["range"].en
    assert "ratio(a, b, if_zero=0)" in found.help("en")


@pytest.mark.parametrize(
    ("name", "shown"),
    [
        ("more_than_the_standard", "at most the standard `points`"),
        ("may_be_negative", "at least 0 points"),
        ("grows_beyond_the_standard", "at most the standard `points`"),  # right for a standard of one point alone
    ],
)
def test_points_outside_the_promise(name, shown):
    """A rule whose points may leave what it promises is refused, with the limit that was not proved."""
    with pytest.raises(RuleError) as caught:
        built(name)
    (found,) = caught.value.diagnostics
    assert found.code == "P104"
    assert found.message("en").endswith(shown)
    assert found.span.text.startswith(f"def {name}(")


def test_choices_are_read_one_by_one():
    """A rule with choices has a formula for each combination of words; a default is optional."""
    reading = read(faulty_rules.with_choices)
    better, exceed = (p for p in reading.parameters if p.kind is ParameterKind.CHOICE)
    assert (better.choices, better.default) == (("higher", "lower"), "lower")
    assert (exceed.choices, exceed.default) == (("stop", "go"), None)
    assert len(reading.formulas) == 4
    rule = built("with_choices")
    assert rule.points(60, exceed="stop", points=10) == Fraction("7.5")  # (240-60)/240 of 10
    assert rule.points(60, better="higher", exceed="go", points=10) == 5  # 60/120 of 10


@pytest.mark.parametrize("name", ["variadic", "counted", "picked", "counted_beside_a_table"])
def test_evidence_of_any_number_is_only_asked_of_a_table(name):
    """How many there are is for the sheet to say: one symbol stands for all, so none is counted or picked."""
    with pytest.raises(FormulaError) as caught:
        read(getattr(faulty_rules, name))
    assert caught.value.diagnostics[0].code == "P133"
    assert read(faulty_rules.decision_over_every).parameters[0].kind is ParameterKind.EVERY_EVIDENCE


def test_a_function_without_source_is_still_told():
    """A rule typed at a prompt has no line to show, but its lesson comes all the same."""
    space = dict(vars(faulty_rules))
    exec("def typed(a: Value, /, *, points: Points) -> Points:\n    return points * math.sqrt(a)", space)
    with pytest.raises(FormulaError) as caught:
        read(space["typed"])
    (found,) = caught.value.diagnostics
    assert (found.code, found.span.line) == ("P122", 2)


def test_evidence_symbols_keep_their_quantities():
    """The symbol of a parameter carries the quantity of its annotation, on which proofs rely."""
    found = symbols(read(faulty_rules.more_than_the_standard).formula({}))
    assert Symbol("a", faulty_rules.Value.__metadata__[0]) in found


def test_a_default_is_one_of_the_words():
    """Where a default is none of the words of a choice, the words are named as they are to be written."""
    with pytest.raises(RuleError) as caught:
        read(faulty_rules.word_that_is_none_of_them)
    assert caught.value.diagnostics[0].help("en") == 'use one of: "higher", "lower"'


@pytest.mark.parametrize(
    ("name", "table", "wanted"),
    [
        ("grid_asked_with_one_number", "table", "decide(table, row, column)"),
        ("decision_asked_with_one_number", "rows", "decide(rows, row, column)"),
    ],
)
def test_a_table_is_asked_with_all_its_columns(name, table, wanted):
    """A table that is asked with fewer numbers than it has columns is refused where it is asked, its columns named;
    one that names none has all the evidence for columns."""
    function = getattr(faulty_rules, name)
    with pytest.raises(FormulaError) as caught:
        read(function)
    (found,) = caught.value.diagnostics
    assert (found.code, found.values["used"].en, found.values["word"].en) == ("P131", table, wanted)
    assert (found.span.line, found.span.text[found.span.column - 1 :][: found.span.length]) == marked(function)


@pytest.mark.parametrize(
    ("name", "table", "columns"),
    [
        ("bands_over_one_of_two", "table", ["b"]),
        ("decision_over_all", "rows", ["a", "b"]),
        ("decision_over_every", "rows", ["*", "points"]),  # as many as a sheet says: nothing to count
    ],
)
def test_a_table_to_come_stands_in_the_formula_by_its_name(name, table, columns):
    """A table of a sheet is a name in the formula, asked with what the author wrote."""
    node = read(getattr(faulty_rules, name)).formula({})
    if node.op is Op.LABEL:
        (node,) = node.args
    assert isinstance(node, Apply)
    assert (node.op, node.data, [arg.name for arg in node.args]) == (Op.TABLE, table, columns)


def test_what_an_annotation_says_besides():
    """Limits and likeness stand beside the quantity; what is like evidence and has no quantity of its own may be
    any number."""
    given, most, step, _ = read(faulty_rules.marked_settings).parameters
    assert (given.quantity, given.within, given.like) == (POINTS, Within("most", "step"), None)
    assert (most.quantity, most.like) == (Quantity("min", low=1), Like("given").evidence)
    assert (step.quantity, step.within, step.like) == (Quantity("any", decimals=None), given.within, "given")


def test_a_long_error_is_cut():
    """Of what a rule raises while it is read, 200 characters are shown."""
    with pytest.raises(FormulaError) as caught:
        read(faulty_rules.speaks_at_length)
    shown = "ValueError: " + "x" * 188
    assert caught.value.diagnostics[0].values["error"].en == shown


def test_an_alias_by_the_type_statement_stands_for_its_value():
    values = {"Count": "FIGURES['n']", "Cases": "Count", "Mark": "Level", "Answer": "bool", "Result": "Signed"}
    lines = [
        "from covenant_rules import Text",
        *(f"type {name} = {value}" for name, value in values.items()),
        "FIGURES |= {'a': Count, 'b': Annotated[Cases, Text(vi='Số vụ', en='Cases')], 'c': Mark, 'd': Answer}",
    ]

    _, rule = declare(function_of("a + 2 * b + (c == 'tốt') + d", "abcd", before="\n".join(lines), result="Result"))

    assert rule.points(1, 2, "tốt", "yes") == 7
    assert rule.reading.parameters[1].title.en == "Cases"
