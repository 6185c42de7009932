"""The routes of the server, and an address for each."""

import re

from django.urls import URLPattern, get_resolver


def routes(resolver=None, prefix="/"):
    resolver = resolver or get_resolver()
    for entry in resolver.url_patterns:
        if isinstance(entry, URLPattern):
            if (entry.name, prefix) == ("api-root", "/"):  # the first page answers in its place
                continue
            yield (
                "record@api" if resolver.app_name and entry.name == "record" else entry.name,
                f"{prefix}{entry.pattern}",
            )
        else:
            yield from routes(entry, f"{prefix}{entry.pattern}")


def address(route, **values):
    return re.sub(r"<\w+:(\w+)>", lambda part: str(values[part[1]]), route)
