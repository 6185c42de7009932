"""How far an office file may unpack."""

from io import BytesIO
from random import Random
from zipfile import ZIP_DEFLATED, ZipFile

import pytest

from covenant_rules import ReportError
from covenant_rules._load.readers.ooxml import read_package

pytestmark = pytest.mark.slow


def zip_of_120_megabytes(incompressible_bytes):
    stream = BytesIO()
    with ZipFile(stream, "w", ZIP_DEFLATED) as archive:
        archive.writestr("sheet.xml", Random(0).randbytes(incompressible_bytes).ljust(120_000_000))
    return stream.getvalue()


def part_names(package):
    return package.archive.namelist()


def test_a_small_file_that_unpacks_a_thousandfold_is_refused():
    with pytest.raises(ReportError, match="E903"):
        read_package(zip_of_120_megabytes(0), "a.xlsx", part_names)


def test_a_large_file_with_ordinary_compression_is_opened():
    assert read_package(zip_of_120_megabytes(5_000_000), "a.xlsx", part_names) == ["sheet.xml"]
