"""Refusals, and error pages. The pages ask the database nothing, and give back what was typed."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from http import HTTPStatus

import covenant_rules as cr
from django.contrib import messages
from django.core.exceptions import BadRequest, SuspiciousOperation
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.http.multipartparser import MultiPartParserError
from django.template.loader import render_to_string
from django.utils.http import url_has_allowed_host_and_scheme
from django.utils.translation import gettext as _

from covenant_rules_server.advice import explain_error
from covenant_rules_server.errors import RefusedError
from covenant_rules_server.state.snapshots import Snapshot

HIDDEN_FIELDS = ("csrfmiddlewaretoken", "seen")


@contextmanager
def shown_as_message(request: HttpRequest) -> Iterator[None]:
    """Turn what a service or the library refuses into a message on the next page."""
    try:
        yield
    except (RefusedError, cr.CovenantError) as error:
        messages.error(request, explain_refusal(request, error))


def explain_refusal(request: HttpRequest, error: Exception) -> str:
    """Return why something is refused, in the titles of the year that the *request* is about."""
    names = {}
    round_ = getattr(request, "round", None)
    if round_ and isinstance(error, cr.CovenantError):
        with suppress(cr.CovenantError):  # the refusal may be that the year does not load
            names = Snapshot.of(round_).rules_with_facts.names
    return explain_error(error, names)


def is_api(request: HttpRequest) -> bool:
    """Say whether a program asks, and not a browser for a page."""
    match = request.resolver_match
    if match:
        return match.app_name == "ninja"  # Django Ninja serves the API
    # The address matches no route, or was not resolved yet.
    return request.path_info.startswith("/api/") or request.content_type == "application/json"


def error_response(request: HttpRequest, status: HTTPStatus, message: str, back: str = "") -> HttpResponse:
    """Return an error as JSON or as a page. Where trying again can help, the page sends the same form again."""
    if is_api(request):
        return JsonResponse({"detail": status.phrase}, status=status)
    fields: list[tuple[str, str]] = []
    # Give back what was typed, except passwords. The body itself may be what was too large or malformed.
    with suppress(SuspiciousOperation, BadRequest, MultiPartParserError, OSError):
        fields = [(name, text) for name, texts in request.POST.lists() for text in texts if "password" not in name]
    referrer = back or request.headers.get("Referer", "")
    context = {
        # The link back is offered only if it leads to this server.
        "back": referrer if url_has_allowed_host_and_scheme(referrer, request.headers.get("Host")) else "",
        "message": message,
        "typed": [(name, text) for name, text in fields if text and name not in HIDDEN_FIELDS],
        "resend": fields if status in (HTTPStatus.INTERNAL_SERVER_ERROR, HTTPStatus.TOO_MANY_REQUESTS) else (),
    }
    return HttpResponse(render_to_string("error.html", context), status=status)


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Answer a request that is too large or malformed."""
    message = _(
        "Máy chủ không nhận yêu cầu này. Nếu có nhiều tệp, xin lưu làm nhiều lần. "
        "Nếu tên máy chủ có dấu gạch dưới, xin dùng địa chỉ IP."
    )
    return error_response(request, HTTPStatus.BAD_REQUEST, message)


def forbidden(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Answer somebody whom a page is not for."""
    message = _("Trang này không dành cho bạn. Xin đăng nhập hoặc mở lại liên kết của mình, hoặc hỏi Trưởng khối.")
    return error_response(request, HTTPStatus.FORBIDDEN, message)


def not_found(request: HttpRequest, exception: Exception) -> HttpResponse:
    """Answer an address that leads nowhere."""
    message = _("Không có trang này. Liên kết có thể đã được đổi, đã dùng hoặc hết hạn: xin hỏi Trưởng khối.")
    return error_response(request, HTTPStatus.NOT_FOUND, message)


def stale_form(request: HttpRequest, reason: str = "") -> HttpResponse:
    """Answer a form without a valid token, or one that a proxy passed on under another host."""
    message = _(
        "Trang này đã cũ: xin đăng nhập hoặc mở lại liên kết của mình. "
        "Nếu máy chủ đứng sau proxy, người quản trị cần đặt --public-url."
    )
    return error_response(request, HTTPStatus.FORBIDDEN, message)


def server_error(request: HttpRequest) -> HttpResponse:
    """Answer a failure, such as a full disk."""
    message = _("Máy chủ gặp lỗi. Xin báo người quản trị, và đừng đóng trang này.")
    return error_response(request, HTTPStatus.INTERNAL_SERVER_ERROR, message)
