"""An office's own report gets the results of a slot in a list that it prints."""

import docx
import pytest
from tests.office.docx.provinces import bloc, prose

import covenant_rules as cr

BY_UNIT = "{% for one in content.targets %}unit {{ one.results }}{% endfor %}"
BY_CRITERION = "{% for one in content.common_criteria %}common {{ one.results }}{% endfor %}"


@pytest.mark.slow
@pytest.mark.parametrize(("fields", "start"), [(BY_UNIT, "unit"), (BY_UNIT + BY_CRITERION, "common")])
def test_a_slot_that_all_fill_alike_is_printed(fields, start, tmp_path):
    template = docx.Document()
    template.add_paragraph("{% for content in contents %}" + fields + "{% endfor %}")
    template.save(tmp_path / "bao-cao.docx")
    standings = bloc("north", {"An": {"jobs": 987}, "Binh": {"jobs": 654}}, in_slots=True)

    text = prose(cr.papers(standings, templates=tmp_path)["bao-cao-tong-ket.docx"])

    assert text.startswith(start)
    assert "987" in text
    assert "654" in text
