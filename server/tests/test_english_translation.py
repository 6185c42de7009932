"""Every word of the pages is there in English, too."""

import re
from gettext import GNUTranslations
from pathlib import Path

import covenant_rules_server

HERE = Path(covenant_rules_server.__file__).parent


def test_every_word_is_there_in_english():
    """After a change: `django-admin makemessages -l en --no-location --no-wrap`, then `compilemessages`."""
    texts = "".join(path.read_text("utf-8") for kind in ("*.py", "*.html") for path in HERE.rglob(kind))
    used = {word for _, word in re.findall(r"""(?:\b_\(\s*|trans )(["'])([^"']+)\1(?!\s*")""", texts)}
    with (HERE / "locale/en/LC_MESSAGES/django.mo").open("rb") as file:
        known = GNUTranslations(file)
    assert len(used) > 50
    assert not {word for word in used if known.gettext(word) == word}
