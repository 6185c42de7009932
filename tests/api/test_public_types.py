"""Every type that a public function or method takes, returns or raises has a public name."""

import importlib
import inspect
import re
import subprocess
import sys
from typing import TypeAliasType, get_args, get_origin

import pytest

MODULES = ["covenant_rules", *(f"covenant_rules.{name}" for name in ("model", "plugin", "spark", "testing", "types"))]

pytestmark = pytest.mark.bulk


def public_values():
    for module in map(importlib.import_module, MODULES):
        for name in module.__all__:
            yield module.__name__, name, getattr(module, name)


def is_ours(value):
    return value.__module__.startswith("covenant_rules")


def namespace(module_name):
    return vars(sys.modules[module_name])


def type_parameters(function):
    return {parameter.__name__: parameter for parameter in function.__type_params__}


def classes_in(annotation, names):
    if isinstance(annotation, str):
        annotation = eval(annotation, names)
    if isinstance(annotation, TypeAliasType):
        annotation = annotation.__value__
    kind = get_origin(annotation) or annotation
    if inspect.isclass(kind) and is_ours(kind):
        yield kind
    for argument in annotation if isinstance(annotation, list) else get_args(annotation):
        if not isinstance(argument, str):  # the words of a Literal
            yield from classes_in(argument, names)


def public_functions():
    for module, name, value in public_values():
        if inspect.isfunction(value):
            yield name, value
        elif inspect.isclass(value) and module != "covenant_rules.types":
            for member, method in inspect.getmembers(
                value, lambda member: inspect.isfunction(member) or inspect.ismethod(member)
            ):
                if not member.startswith("_") and is_ours(method):
                    yield f"{name}.{member}", method


def test_every_type_of_a_signature_is_public():
    classes = {value for _, _, value in public_values() if inspect.isclass(value)}
    used = {
        kind: name
        for name, function in public_functions()
        for annotation in function.__annotations__.values()
        for kind in classes_in(annotation, namespace(function.__module__) | type_parameters(function))
    }
    assert {"Bloc", "Frame", "Verdict"} <= {kind.__name__ for kind in used}
    assert not [f"{name}: {kind}" for kind, name in used.items() if kind not in classes]


def test_every_documented_error_is_public():
    names = {name for _, name, _ in public_values()} | set(__builtins__)
    raised = {
        error for _, function in public_functions() for error in re.findall(r"(\w+Error):", function.__doc__ or "")
    }
    assert "SpecError" in raised
    assert raised <= names


def test_a_class_shows_its_public_name():
    for _, name, value in public_values():
        if inspect.isclass(value) and is_ours(value):
            assert value.__name__ == name


def test_the_model_is_there_without_an_import_of_its_own():
    program = "import covenant_rules as cr; print(cr.model.Criterion('a', 'Work', 4).points)"
    assert subprocess.check_output([sys.executable, "-c", program], text=True) == "4\n"
