"""How long an answer may take where tests run: fifteen times as long as on an office computer with nothing else to do.

A clock says little beside other tests; what has no limit takes minutes, and is found all the same. On a quiet machine
`COVENANT_RULES_PATIENCE=1 python -m pytest tests/faults` holds the answers to the two seconds that are promised.
"""

import os

SECONDS = 2.0 * float(os.environ.get("COVENANT_RULES_PATIENCE", "15"))
