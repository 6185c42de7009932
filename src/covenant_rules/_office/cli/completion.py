"""`covenant-rules schema` and `completion`: what editors and shells need to complete what is typed."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Literal

from covenant_rules._common.atomic_write import write_atomically
from covenant_rules._load.json_schema import FileName, document_schema
from covenant_rules._office.cli.app import application
from covenant_rules._office.cli.blocs import installed_rules
from covenant_rules._office.cli.options import Lang
from covenant_rules._office.cli.screen import CLEAN, language_of, write


def schema_command(
    document: FileName = "covenant", *, out: Path | None = None, lang: Lang = None
) -> int:
    """Write the JSON Schema of a file, with the rules of all installed sectors.

    Example: covenant-rules schema --out covenant.schema.json

    Put `# yaml-language-server: $schema=covenant.schema.json` into the first line of a covenant, and an
    editor such as VS Code (with its YAML extension) completes rules, settings and measures.

    Parameters
    ----------
    document
        Which file: covenant.yaml, registrations.yaml, awards.yaml or links.yaml.
    out
        The file to write; without it the schema is printed.
    """
    schema = document_schema(document, installed_rules(), language_of(lang))
    # JSON can write a `Decimal` as a float, which prints with the same digits.
    text = json.dumps(schema, ensure_ascii=False, indent=1, default=float) + "\n"
    if out is None:
        write(text)
    else:
        write_atomically(out, text.encode())
    return CLEAN


def completion_command(
    shell: Literal["bash", "zsh", "fish", "powershell"], *, lang: Lang = None
) -> int:
    """Print a script for Tab completion in a shell.

    Example: covenant-rules completion bash > ~/.local/share/bash-completion/completions/covenant-rules

    Parameters
    ----------
    shell
        bash, zsh, fish or powershell.
    """
    write(application(language_of(lang)).generate_completion(shell=shell))
    return CLEAN
