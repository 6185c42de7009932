"""`python -m covenant_rules_server.example FOLDER`: show a finished year to this machine alone, and keep nothing."""

from __future__ import annotations

import os
from argparse import ArgumentParser
from pathlib import Path
from tempfile import TemporaryDirectory

from covenant_rules_server.environment import configure


def main() -> None:
    """Serve the folder that the command line names until Ctrl-C."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path)
    folder = parser.parse_args().folder
    for name in ("COVENANT_RULES_DATABASE", "COVENANT_RULES_PUBLIC_URL"):  # those of a real installation
        os.environ.pop(name, None)
    with TemporaryDirectory(prefix="covenant-rules-", ignore_cleanup_errors=True) as data:
        configure(Path(data))
        from covenant_rules_server.serving import serve_example  # noqa: PLC0415  (its models need the settings)

        serve_example(folder)


if __name__ == "__main__":
    main()
