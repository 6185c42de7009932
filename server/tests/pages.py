"""Pages as a browser without scripts reads them and sends their forms."""

import html
from io import BytesIO
from urllib.parse import urljoin
from zipfile import ZipFile

import covenant_rules as cr
import lxml.html

PASSWORD = "một câu khó đoán"


class Page:
    def __init__(self, url, status, headers, content):
        self.url = url
        self.status = status
        self.headers = headers
        self.content = content

    @property
    def main(self):
        return lxml.html.fromstring(self.content.decode()).find(".//main")

    @property
    def text(self):
        return " ".join(self.main.text_content().split())

    def form(self, having=None):
        """Return the address and the untouched fields of the largest form, of those with a field or action."""
        forms = self.main.findall(".//form")
        if having:
            forms = [form for form in forms if having in form.inputs or having in (form.action or "")]
        form = max(forms, key=lambda form: len(form.inputs))
        fields = {}
        for field in form.inputs:
            kind = field.get("type")
            if not field.name or kind == "file" or (kind == "checkbox" and not field.checked):
                continue
            value = field.value or ""
            fields[field.name] = value.removeprefix("\n").replace("\n", "\r\n" if field.tag == "textarea" else "")
        return urljoin(self.url, form.action or ""), fields

    def secrets(self):
        return {field.get("aria-label"): field.value for field in self.main.find_class("secret")}


class Visitor:
    """Addresses without a leading slash are of the round at `base`. Subclasses say how a request travels."""

    base = "/"

    def get(self, path=""):
        return self.send(urljoin(self.base, path), None)

    def post(self, path, fields=None):
        return self.send(urljoin(self.base, path), fields or {})

    def submit(self, page, typed=None, *, having=None, to=None):
        """Send a form of a page, or of the page at an address, with *typed* over what it shows; None unticks."""
        action, fields = (self.get(page) if isinstance(page, str) else page).form(having)
        return self.post(
            to or action, {name: text for name, text in (fields | (typed or {})).items() if text is not None}
        )

    def fill(self, unit, values=None, note=None, *, then=None, page=None):
        typed = {f"value:{key}": value for key, value in (values or {}).items()}
        if note is not None:
            typed |= {f"note:{key}": note for key in values}
        if then == "hand-in":
            return self.hand_in(unit, typed, page)
        to = then and f"units/{unit}/{then}"
        page = self.submit(page or f"units/{unit}", typed, having="seen", to=to)
        return self.submit(page, having="asked", to=to) if "?ask=" in page.url else page

    def hand_in(self, unit, typed=None, page=None):
        """Save a unit's form with *typed*, and confirm it on the page that reviews it."""
        page = self.submit(page or f"units/{unit}", typed, having="seen", to=f"units/{unit}/hand-in")
        return self.submit(page, having="confirmed") if page.url.endswith("/review") else page

    def approve(self, *units):
        """Approve units, also where the page asks whether to shut their jurors out."""
        page = self.submit("", {"unit": list(units)}, having="approve")
        return self.submit(page, {"unit": list(units)}, having="asked") if "?ask=" in page.url else page

    def publish(self):
        page = self.submit("", having="publish")
        return self.submit(page, having="publish") if "?ask=" in page.url else page

    def sign_up(self, link, name):
        return self.submit(
            link, {"full_name": name.title(), "name": name, "password1": PASSWORD, "password2": PASSWORD}
        )

    def sign_in(self, name, password=PASSWORD, door="/welcome"):
        return self.submit(door, {"username": name, "password": password})

    def export(self, query=""):
        return ZipFile(BytesIO(self.get(f"export{query}").content))

    def verified(self, query=""):
        return cr.verify(self.export(query).read("record.json")).standings


def text_of(content):
    """Return all text of an answer, also of the Word files in a zip."""
    if not content.startswith(b"PK"):
        return html.unescape(content.decode(errors="replace"))
    with ZipFile(BytesIO(content)) as packed:
        return "".join(name + text_of(packed.read(name)) for name in packed.namelist())
