"""Two rules of an office, and the forms and texts of a year that uses them."""

import io
import re
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Annotated

import openpyxl

import covenant_rules as cr
from covenant_rules.plugin import Number, Points, Quantity, Sector

office = Sector("office", vi="Văn phòng", en="Office")
Days = Annotated[Number, Quantity("day", low=0, high=90)]
Files = Annotated[Number, Quantity("count", low=0, high=100)]


@office.rule(vi="Thời gian trả lời", en="Time to reply", better="lower")
def reply_time(days: Days, /, *, points: Points) -> Points:
    if days <= 10:
        return points
    return points * max(2 - days / 10, 0)


@office.rule(vi="Tỷ lệ giải quyết", en="Share settled")
def settled(done: Files, plan: Files, /, *, points: Points) -> Points:
    if done >= plan:
        return points
    return points * done / plan


def filled_form(bloc, language):
    with TemporaryDirectory() as folder:
        path = Path(folder, "form.xlsx")
        cr.write_form(bloc, path, prefill="final", language=language)
        return path.read_bytes()


def without_markup(markup):
    return re.sub(r"<(style|script).*?</\1>|<[^>]+>", " ", markup, flags=re.DOTALL)


def workbook_texts(data):
    for sheet in openpyxl.load_workbook(io.BytesIO(data)):
        yield from (value for row in sheet.values for value in row if isinstance(value, str))
        yield from (rule.prompt or "" for rule in sheet.data_validations.dataValidation)
