"""Cells of a CSV text or a frame, for tests that look at the reading itself."""

from covenant_rules._compiler.documents.in_memory import Given
from covenant_rules._load.report_files import read_reports
from covenant_rules._load.tabular.cells import expand_bundles


def cells_of(source, bloc, problems):
    """Return the cells of *source*, which is the text of a CSV file or a frame."""
    content = source.encode() if isinstance(source, str) else source
    return list(expand_bundles(read_reports(Given("reports.csv", content), bloc, problems, {})))
