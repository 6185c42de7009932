"""The document that is made of a program's dicts in one pass is the one that YAML would give."""

from hypothesis import given
from hypothesis import strategies as st
from tests.properties.effort import never_few, seeded

from covenant_rules import model as m
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.plain_documents import plain_document
from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._load.unstructuring import unstructure

# Every sign that means something to YAML, with letters that are composed and that are not.
SIGNS = "aZ09đệe\u0301 \u00a0-?:,[]{}#&*!|>'\"%@`.~/\\<=+()_\t\n\u2028\u200b\U0001f6a9"
TEXTS = st.one_of(
    st.text(SIGNS, max_size=5),
    st.text(max_size=3),
    st.sampled_from(["null", "~", "---", "...", "<<", "yes", "1.10", ">= 90", "60 ..< 90", "a " * 90 + "a", "đ" * 70]),
)
SINGLE = st.one_of(TEXTS, st.integers(), st.floats(), st.booleans(), st.none(), st.fractions(), st.dates())
VALUES = st.recursive(
    SINGLE, lambda inner: st.lists(inner, max_size=2) | st.dictionaries(TEXTS, inner, max_size=2), max_leaves=3
)


def through_yaml(values):
    return parse_yaml(to_yaml_text(values, default=unstructure), "covenant", in_paths=True)


@seeded(never_few(6000))
@given(st.dictionaries(TEXTS, VALUES, min_size=1, max_size=2))
def test_any_values_are_read_as_their_yaml_or_left_to_it(values):
    document = plain_document(values, "covenant")
    assert document is None or document == through_yaml(values)


def test_registrations_of_the_model_are_not_left_to_yaml():
    targets = {"1.10": {"target": 82.5}, "thu": {"target": "4,5 tỷ"}}
    units = [
        m.Registration("a", "Xã A: mới", targets=targets),
        m.Registration("b", "B", merged_from=["c", "d"], ranked=False),
    ]
    values = {"covenant": "khoi", "units": units}
    assert plain_document(values, "covenant", default=unstructure) == through_yaml(values)


def test_an_ordinary_covenant_is_not_left_to_yaml():
    table = {">= 90": 5, "60 ..< 90": 2.5, "< 60": 0}
    criterion = {
        "id": "1.10",
        "title": "Tỷ lệ: hồ sơ, đúng hạn (%)",
        "with": {"table": table},
        "from": {"mean": ["a", "b"]},
    }
    values = {"covenant": "khoi", "themed": False, "contents": [{"id": "1", "criteria": [criterion, criterion]}]}
    assert plain_document(values, "covenant") == through_yaml(values)
