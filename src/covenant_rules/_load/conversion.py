"""Converts between the objects of `covenant_rules.model`, plain dicts and YAML."""

from __future__ import annotations

import sys
from collections.abc import Mapping
from os import PathLike
from typing import Any

from cattrs import Converter

from covenant_rules._common.diagnostics import SpecError, diagnostic, in_file_order
from covenant_rules._compiler.documents.in_memory import to_yaml_text
from covenant_rules._compiler.documents.problems import Problems
from covenant_rules._compiler.documents.yaml_parser import parse_yaml
from covenant_rules._compiler.structuring import structure
from covenant_rules._engine.compiled.bloc import Bloc
from covenant_rules._engine.model.awards import Awards
from covenant_rules._engine.model.covenant import Covenant, Free, Registrations
from covenant_rules._engine.model.links import Links
from covenant_rules._engine.model.values import python_values
from covenant_rules._load import year_files, year_parts
from covenant_rules._load.links.structuring import register_links_hooks
from covenant_rules._load.unstructuring import unstructure

FILE_OF: Mapping[type, str] = {
    Covenant: year_files.COVENANT,
    Registrations: year_files.REGISTRATIONS,
    Awards: year_files.AWARDS,
    Links: year_files.LINKS,
}


def read[T](kind: type[T], source: Bloc | Mapping[str, object] | bytes | str | PathLike[str]) -> T:
    """Return an object of *kind* from a loaded bloc, a dict, the bytes of YAML, or a file.

    Keys and types are checked here; names and sums when the object is loaded.

    Raises:
        SpecError: with the diagnostics that `load` gives for these keys and types.

    >>> import covenant_rules as cr
    >>> from covenant_rules import model
    >>> bloc = cr.load("specs/kien-giang/cum-1/2017")
    >>> int(model.read(model.Covenant, bloc).contents[0].points)
    650
    """
    name = FILE_OF.get(kind, kind.__name__.lower())
    if isinstance(source, Bloc):
        if kind not in FILE_OF:
            raise TypeError("of a bloc, `read` gives the Covenant, Registrations, Awards or Links")
        if name not in source.texts:
            raise SpecError(diagnostic(year_files.MISSING_FILE, file=name))
        source = source.texts[name].encode()
    document = year_parts.read_part(name, source, kind)
    problems = Problems(document.places)
    result = structure(document, kind, problems, _hooks_for_programs)
    if result is None:
        raise SpecError(in_file_order(problems.diagnostics))
    return result


def _hooks_for_programs(converter: Converter) -> None:
    """Make *converter* read links too, and give the free-form `with` and `from` as plain dicts, lists and text.

    The loader's own values also know whether a text stood in quotes; a program does not get that.
    """
    register_links_hooks(converter)
    converter.register_structure_hook(Free, lambda value, _: python_values(value))


def to_yaml(value: object) -> str:
    """Return an object of the model as YAML, without the keys that have their defaults.

    >>> from covenant_rules import model
    >>> to_yaml(model.Criterion("1.1", "Dự họp", 4, graded=1)).splitlines()
    ['id: 1.1', 'title: Dự họp', 'points: 4', 'graded: 1']
    """
    return to_yaml_text(value, limit=sys.maxsize, default=unstructure)


def to_dict(value: object) -> dict[str, Any]:
    """Return an object of the model as dicts and lists; numbers are text, so JSON keeps them exact.

    To edit a table later, store the criteria that you give to `covenant_of`, and not its result.

    >>> from covenant_rules import model
    >>> to_dict(model.Criterion("1.1", "Dự họp", 4, graded=1))
    {'id': '1.1', 'title': 'Dự họp', 'points': '4', 'graded': '1'}
    """
    return dict(python_values(parse_yaml(to_yaml(value), "value", limit=sys.maxsize).value))
