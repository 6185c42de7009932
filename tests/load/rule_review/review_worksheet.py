"""An official at an imported workbook: edits its cells by the keys of their columns, and runs commands."""

from dataclasses import dataclass
from pathlib import Path

import openpyxl
from tests.load.rule_text.drawn_rules import CORE
from tests.office.drafting.tables import as_csv
from tests.support.refusals import load_as_read

import covenant_rules as cr
from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._engine.model.values import python_values
from covenant_rules._office.xlsx.covenant import bloc_workbook


@dataclass
class Workbook:
    path: Path

    SHARED = ""  # in place of a number: the row of a shared rule

    @classmethod
    def imported(cls, folder, criteria):
        """Import a table of *criteria*, each a title, points and words."""
        rows = [[str(number), *criterion] for number, criterion in enumerate(criteria, 1)]
        table = as_csv([["TT", "Nội dung", "Điểm chuẩn", "Cách chấm"], ["I", "Chuyên môn"], *rows])
        return cls.of_table(folder, table)

    @classmethod
    def of_table(cls, folder, table):
        """Import the bytes of a table. Only the rules of `core` are listed, for speed."""
        parts = {"covenant.yaml": cr.import_table(table).definition(with_notes=True)}
        path = folder / "covenant.xlsx"
        path.write_bytes(bloc_workbook(parts, CORE, "vi"))
        return cls(path)

    def review(self, number, **cells):
        """Type into the row of a criterion on the worksheet Review."""
        self._type(-1, "review.number", number, {f"review.{key}": text for key, text in cells.items()})

    def confirm(self, *numbers):
        for number in numbers:
            self.review(number, state="Đã xác nhận")

    def criterion(self, number, below=0, **cells):
        """Type into the row of a criterion on the first worksheet, or into one *below* it."""
        self._type(0, "id", number, cells, below)

    def _type(self, position, id_key, number, cells, below=0):
        book = openpyxl.load_workbook(self.path)
        worksheet = book.worksheets[position]
        columns = {cell.value: cell.column for cell in worksheet[1]}
        row = next(row[0].row for row in worksheet if (row[columns[id_key] - 1].value or "") == number)
        for key, text in cells.items():
            worksheet.cell(row + below, columns[key]).value = text
        book.save(self.path)

    def shown(self, number):
        """Return the row of a criterion on the worksheet Review."""
        keys, *rows = openpyxl.load_workbook(self.path).worksheets[-1].values
        row = next(row for row in rows if (row[0] or "") == number)
        return {key.removeprefix("review."): text for key, text in zip(keys, row, strict=True)}

    def load(self):
        return cr.load(self.path, registry=CORE)

    def warnings(self):
        """Return the warnings and refusals of the review by their codes."""
        warnings = load_as_read(self.path, registry=CORE).warnings
        return {one.code: one for one in warnings if one.code.startswith(("W90", "E932"))}

    def refresh(self, language="vi"):
        texts = load_as_read(self.path, registry=CORE).texts.items()
        parts = {name: python_values(parse_yaml(text, name).value) for name, text in texts if name.endswith(".yaml")}
        self.path.write_bytes(bloc_workbook(parts, CORE, language))
