"""The warnings of a paper, which whoever downloads it reads first."""

from __future__ import annotations

from collections.abc import Sequence
from io import BytesIO

from django.http import FileResponse, HttpRequest
from django.http.response import HttpResponseBase
from django.shortcuts import render
from django.utils.translation import gettext as _

ACCOUNT = "giai-trinh-"  # begins the name of a person's account
PRESSED = "pressed"  # in the links that lead to a paper; the page of warnings links to it without


def file_name(name: str, period: str) -> str:
    """Return the name under which a paper is saved, such as `bien-ban-t1.docx`, so that February's replaces none."""
    stem, dot, suffix = name.rpartition(".")
    return f"{stem}-{period}{dot}{suffix}" if period else name


def paper_response(
    request: HttpRequest, name: str, paper: bytes, warnings: Sequence[str], period: str = ""
) -> HttpResponseBase:
    """Give a paper, or first a page with its *warnings* to somebody who followed a link."""
    if not warnings or PRESSED not in request.GET:
        return FileResponse(BytesIO(paper), as_attachment=True, filename=file_name(name, period))
    return render(request, "paper_warnings.html", {"name": name, "warnings": warnings})


def outdated_warnings(years: Sequence[str]) -> list[str]:
    """Return a line for each of the *years* that rest on the old results of a source."""
    notice = _("{} còn tính theo kết quả cũ của một nguồn đã được công bố lại hoặc thu hồi.")
    remedy = _("Trưởng khối chọn bản mới ở “Kết quả lấy từ nơi khác”, rồi công bố lại.")
    return [f"{notice.format(year)} {remedy}" for year in years]
