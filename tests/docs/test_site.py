"""The documentation as a site: it builds without a warning, and nothing that has a name lacks its page."""

import html
import re
import subprocess
import sys

import pytest

from covenant_rules import Registry
from covenant_rules._common.diagnostics import catalogue
from covenant_rules._office.cli.app import COMMANDS

from .pages import DOCS

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    """Return the folder of the site, built with every reference checked and every warning an error."""
    folder = tmp_path_factory.mktemp("site")
    command = [sys.executable, "-m", "sphinx", "-n", "-W", "--keep-going", "-q", str(DOCS), str(folder)]
    # The menu of each page would otherwise copy every name of the API, only to drop it.
    command += ["-D", "toc_object_entries=0"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return folder


def pages(site, kind):
    return {page.stem for page in (site / "generated" / kind).glob("*.html")} - {"index"}


@pytest.mark.external
def test_everything_that_has_a_name_has_its_page(site):
    """Every installed rule, rule form and command has a page, and nothing else has."""
    forms = (DOCS.parent / "specs" / "rule-forms").iterdir()
    assert pages(site, "forms") == {f"R{int(form.name[1:])}" for form in forms}
    assert pages(site, "rules") == set(Registry.discover().rules)
    assert pages(site, "commands") >= set(COMMANDS)


@pytest.mark.external
def test_every_diagnostic_has_a_section_in_both_languages(site):
    markup = "".join(page.read_text(encoding="utf-8") for page in (site / "generated" / "diagnostics").glob("*.html"))
    sections = dict(re.findall(r"<h2>([A-Z]\d+)<(.*?)</section>", markup, re.DOTALL))
    assert set(sections) == set(catalogue())
    for section in sections.values():
        assert "Cách sửa:" in section
        assert "Fix:" in section


@pytest.mark.external
def test_a_page_of_a_form_holds_its_sheet_and_its_account(site):
    """R1 shows the sheet, and both languages of the account of its first case."""
    text = (site / "generated" / "forms" / "R1.html").read_text(encoding="utf-8")
    for shown in ("core.proportional", "Tổng điểm", "Total"):
        assert shown in text


VIETNAMESE = re.compile(r"[ăđơưạảấầẩẫậắằẳẵặẹẻẽếềểễệỉịọỏốồổỗộớờởỡợụủứừửữựỳỵỷỹ]", re.IGNORECASE)


@pytest.mark.parametrize(
    ("kind", "name", "vi", "en"),
    [
        ("forms", "R5", "Điểm chuẩn được giữ cho đến khi", "Each case is deducted"),
        ("commands", "score", "Chấm điểm mọi đơn vị", "Score every unit"),
        ("rules", "core.stepped", "đơn vị như value", "in the unit of value"),
    ],
)
@pytest.mark.external
def test_pages_of_names_speak_both_languages(site, kind, name, vi, en):
    """Whatever has a name is told in both languages on its page."""
    told = text_of(site / "generated" / kind / f"{name}.html")
    assert vi in told
    assert en in told
    for page in (site / "generated" / kind).glob("*.html"):
        if page.stem != "index":
            told = re.findall(r"<(?:p|pre)>(.*?)</(?:p|pre)>", page.read_text("utf-8"), re.DOTALL)
            own = [re.sub(r"`[^`]*`", "", one) for one in told]  # what is quoted may be in the other
            if kind == "rules":  # below its title, a rule cites its sources in Vietnamese
                own = [block.partition("\n")[0] for block in own]
            assert {True, False} <= {bool(VIETNAMESE.search(one)) for one in own}, page


def text_of(page):
    """Return the words of a page of the site, without its markup."""
    plain = re.sub(r"<[^>]+>", "", page.read_text(encoding="utf-8"))
    return " ".join(html.unescape(plain).split())


@pytest.mark.external
def test_both_languages_begin_at_the_front(site):
    """The front page leads to the first pages of both languages."""
    text = (site / "index.html").read_text(encoding="utf-8")
    assert 'href="vi/index.html"' in text
    assert 'href="install.html"' in text


@pytest.mark.external
def test_no_field_of_the_reference_is_garbled(site):
    """Words before a colon or a comma are not taken for a type, and no markup is printed."""
    text = " ".join(map(text_of, (site / "api").glob("*.html")))

    assert "best/worst – the places that are still possible" in text
    assert re.findall(r".{30}(?:Type:|:ivar|:param|PYTEST_|\w,\) –).{30}", text) == []


@pytest.mark.external
def test_signatures_show_real_types(site):
    text = text_of(site / "api/model.html") + text_of(site / "api/scoring.html")

    assert "contents: Sequence[Content]" in text
    assert re.findall(r"\w+: (?:Iterable\[T|T|Part|Some|Items)\b", text) == []


@pytest.mark.external
def test_a_core_rule_shows_its_example_before_its_fingerprint(site):
    text = text_of(site / "generated/rules/core.towards_target.html")

    assert text.index("with: {target: 80") < text.index("60 earns 7.5 points") < text.index("fp:")


@pytest.mark.external
def test_a_ready_criterion_is_listed_by_title_and_told_in_words(site):
    page = text_of(site / "generated/ready/police.clearance.html")

    assert "Offences cleared up" in text_of(site / "generated/ready/index.html")
    for shown in ("The target: ", "75 % or more: 10 points", "The figures asked for:"):
        assert shown in page
