"""Read every cell of every workbook under a folder, and do nothing with it."""

from __future__ import annotations

import sys
from pathlib import Path

import openpyxl


def count_cells(folder: Path) -> int:
    """Return how many cells the workbooks have, by openpyxl's quickest documented way."""
    count = 0
    for path in sorted(folder.rglob("*.xlsx")):
        book = openpyxl.load_workbook(path, read_only=True, data_only=True)
        for sheet in book:
            count += sum(map(len, sheet.iter_rows(values_only=True)))
        book.close()
    return count


if __name__ == "__main__":
    print(count_cells(Path(sys.argv[1])))  # noqa: T201
