"""The entry point for other WSGI servers. Run `covenant-rules-server upgrade` before each start."""

import os
from pathlib import Path

from covenant_rules_server.application import make_application
from covenant_rules_server.environment import configure

configure(Path(os.environ["COVENANT_RULES_DATA"]))
application = make_application()
