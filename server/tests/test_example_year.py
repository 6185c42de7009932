"""The example year that `run.py server` shows."""

import re
import subprocess
import sys
from urllib.parse import urlencode, urljoin
from urllib.request import HTTPCookieProcessor, ProxyHandler, build_opener

import pytest

from .conftest import FOLDER


@pytest.mark.slow
def test_one_link_opens_a_published_year(any_database):
    browser = build_opener(ProxyHandler({}), HTTPCookieProcessor())
    with subprocess.Popen(
        [sys.executable, "-m", "covenant_rules_server.example", FOLDER], stdout=subprocess.PIPE, text=True
    ) as server:
        try:
            link = server.stdout.readline().strip()
            assert link.startswith("http://127.0.0.1:")
            with browser.open(urljoin(link, "/")) as page:
                assert "/welcome" in page.url
            with browser.open(link) as page:
                token = re.search(r'csrfmiddlewaretoken" value="(\w+)', page.read().decode())[1]
            with browser.open(link, urlencode({"person": "Khách", "csrfmiddlewaretoken": token}).encode()) as page:
                assert re.search(r"/results/\d", page.read().decode())
        finally:
            server.terminate()
        assert server.stdout.read() == ""
