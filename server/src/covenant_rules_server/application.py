"""The WSGI application, which answers as the public URL whatever a proxy passes on."""

from __future__ import annotations

from collections.abc import Iterable
from urllib.parse import urlsplit
from wsgiref.types import StartResponse, WSGIApplication, WSGIEnvironment

from django.conf import settings
from django.core.handlers.wsgi import WSGIHandler


def make_application() -> WSGIApplication:
    """Return the application; Django must be set up."""
    handler = WSGIHandler()
    public = urlsplit(settings.PUBLIC_URL)

    def application(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
        if public.netloc:  # a public URL is set
            environ["HTTP_HOST"] = public.netloc
            environ["wsgi.url_scheme"] = public.scheme
            # Under a path such as /thi-dua, a proxy may pass that prefix on or cut it off itself.
            if f"{environ['PATH_INFO']}/".startswith(f"{public.path}/"):
                environ["PATH_INFO"] = environ["PATH_INFO"].removeprefix(public.path)
        return handler(environ, start_response)

    return application
