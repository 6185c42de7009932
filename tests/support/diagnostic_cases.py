"""The cases of `tests/diagnostics`, each a TOML file with these keys:

expected      a line `CODE file:line:column underlined-text` for each diagnostic
message       their English messages, which `--update-golden` rewrites
remedy        the edits that mend the input; see `test_remedies.py`
[files]       the text of each input file, by its name
[encodings]   the encoding of a file that is not in UTF-8
"""

import tomllib
from dataclasses import dataclass, field
from pathlib import Path

FOLDER = Path(__file__).parents[1] / "diagnostics"


@dataclass(frozen=True)
class Case:
    name: str
    expected: str
    message: str
    files: dict[str, str]
    remedy: str = ""
    encodings: dict[str, str] = field(default_factory=dict)

    def write(self, parent):
        """Write the input into a new folder under *parent*, and return that folder."""
        folder = parent / self.name
        for name, text in self.files.items():
            path = folder / name
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(text.encode(self.encodings.get(name, "utf-8")))
        return folder

    def store_message(self, message):
        path = FOLDER / f"{self.name}.toml"
        text = path.read_text("utf-8").replace(f"message = '''\n{self.message}'''", f"message = '''\n{message}'''")
        path.write_text(text, "utf-8", newline="\n")


CASES = {path.stem: Case(path.stem, **tomllib.loads(path.read_text("utf-8"))) for path in sorted(FOLDER.glob("*.toml"))}
