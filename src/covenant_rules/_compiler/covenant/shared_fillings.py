"""Units that fill a slot alike but for their numbers share one formula, which saves compiling it for each of them.

Fillings of one pattern form a *group*. Its *template* is compiled and proved once, with `registered` in place of the
numbers that differ. A filling that would get any diagnostic is compiled by itself, in the ordinary way.
"""

from __future__ import annotations

from collections.abc import Callable, Hashable, Iterable, Mapping, Sequence
from fractions import Fraction

from attrs import define, evolve, field, frozen

from covenant_rules._common.semantics import is_replay
from covenant_rules._compiler.covenant.filling_patterns import (
    SplitFilling,
    split_filling,
    with_registered,
)
from covenant_rules._compiler.covenant.scope import LineScope
from covenant_rules._compiler.documents.problems import PathKey, Problems
from covenant_rules._engine.compiled.bloc import Filling, bind_shared_filling
from covenant_rules._engine.compiled.covenant import Criterion, Line
from covenant_rules._engine.compiled.own_lines import OWN_TITLE
from covenant_rules._engine.compiled.setting_units import Setting
from covenant_rules._engine.formula.quantity import Quantity
from covenant_rules._engine.formula.tree import Symbol
from covenant_rules._engine.model import covenant as shapes

type Compile = Callable[[shapes.Filling, Criterion, PathKey, LineScope], Filling | None]

# A frame holds the arguments of all units over one denominator, in 128 bits.
MAX_SCALE = 10**18
# The lines that a ready criterion keeps cost so little that a template pays only for so many units.
MIN_USERS = 5


class SharedFillings:
    """The fillings that *units* have written; *compile_alone* is the ordinary way to compile one.

    It holds each split filling and its group by the filling's path, such as `("units", 0, "slots", "1.1")`.
    """

    def __init__(
        self, units: Sequence[shapes.Registration], scope: LineScope, compile_alone: Compile
    ) -> None:
        self._scope = scope
        self._compile_alone = compile_alone
        self._split_fillings: dict[PathKey, SplitFilling] = {}
        self._groups: dict[PathKey, _Group] = {}
        for number, unit in enumerate(units):
            for slot, shape in (unit.slots or {}).items():
                self._split_fillings["units", number, "slots", slot] = split_filling(shape)
        self._regroup(self._split_fillings, fixed=())

    def compile(self, shape: shapes.Filling, slot: Criterion, path: PathKey) -> Filling | None:
        """Return what *shape* puts into a slot, or None with the problems added.

        It comes from its group's template if it can. Otherwise it is compiled alone, and if that gives no diagnostic
        and the group has no template yet, one is made from it.
        """
        split = self._split_fillings[path]
        template = self._groups[path].template
        if template is not None and (filling := template.fill(split)) is not None:
            return filling
        problems = self._scope.problems.diagnostics
        before = len(problems)
        alone = self._compile_alone(shape, slot, path, self._scope)
        # No template is made from a filling with problems, when a record is replayed, or a second time.
        if alone is None or len(problems) > before or is_replay() or template is not None:
            return alone
        template = self._make_group_template(alone, shape, slot, path)
        if template is None:
            return alone
        return template.fill(split)

    def _regroup(self, paths: Iterable[PathKey], fixed: Sequence[PathKey]) -> None:
        """Group the fillings at *paths* by their slot, their pattern and their *fixed* numbers."""
        groups: dict[Hashable, _Group] = {}
        for path in paths:
            split = self._split_fillings[path]
            slot_id = path[-1]
            key = (slot_id, split.pattern, *(split.numbers[subpath] for subpath in fixed))
            if key not in groups:
                groups[key] = _Group()
            groups[key].paths.append(path)
            self._groups[path] = groups[key]

    def _make_group_template(
        self, alone: Filling, shape: shapes.Filling, slot: Criterion, path: PathKey
    ) -> _Template | None:
        """Make, store and return a template for the group of *shape*; None if the group is too small or none fits.

        A template fits if, with this unit's numbers, it equals *alone*, which is *shape* compiled by itself.
        """
        group = self._groups[path]
        # A template pays only for several units, and for a ready criterion, which is cached anyway, for more.
        if len(group.paths) <= 1 or (shape.use is not None and len(group.paths) < MIN_USERS):
            return None
        split = self._split_fillings[path]
        differing = [
            subpath
            for subpath, text in split.numbers.items()
            if any(self._split_fillings[other].numbers[subpath] != text for other in group.paths)
        ]

        def fitting_template(subpaths: Sequence[PathKey]) -> _Template | None:
            template = self._template(shape, subpaths, slot, path)
            if template is None or template.fill(split) != alone:
                return None
            return template

        group.template = fitting_template(differing)
        if group.template is not None:
            return group.template
        if not differing:
            group.paths.clear()  # this dissolves the group, so that its other units do not try again
            return None

        # Some number cannot be an argument: `step: 0.5` in `core.graded` also limits what may be reported.
        # Divide the group so that its units agree in such numbers, or in all if only their combination fails.
        failing_alone = [subpath for subpath in differing if fitting_template([subpath]) is None]
        self._regroup(group.paths, fixed=failing_alone or differing)
        # Fewer numbers differ in this unit's new group, so the recursion ends.
        return self._make_group_template(alone, shape, slot, path)

    def _template(
        self, shape: shapes.Filling, opened: Sequence[PathKey], slot: Criterion, path: PathKey
    ) -> _Template | None:
        """Compile *shape* with the numbers at the subpaths *opened* left open.

        None means that this gives a new diagnostic, or that one of those numbers is no plain setting of a line.
        """
        # A scratch scope keeps this trial out of the file's places and problems.
        places = evolve(self._scope.problems.places, items={}, aliases={})
        scope = evolve(self._scope, problems=Problems(places, []))
        for subpath in opened:
            shape = with_registered(shape, subpath)
        titles = {self._split_fillings[other].title for other in self._groups[path].paths}
        if len(titles) > 1:
            shape = evolve(shape, title=OWN_TITLE)  # a stand-in for each unit's title
        shared = self._compile_alone(shape, slot, path, scope)
        # A warning about the rule's own code is not new: it came when the filling was compiled alone.
        reported = self._scope.problems.diagnostics
        if shared is None or any(problem not in reported for problem in scope.problems.diagnostics):
            return None

        # Each opened number has become a variable in some line. Trace each setting of each line back to
        # where the unit wrote it, to learn which variable takes which number.
        arguments = []
        for line in shared.lines:
            for name, node in line.bound.items():
                written_at = places.without_alias((*places.items[line.id], "with", name))
                subpath = written_at[len(path) :]  # such as `("with", "target")`
                if subpath in opened and isinstance(node, Symbol):
                    arguments.append(_Argument((line.id, name), subpath, line, node.quantity))
        if {argument.subpath for argument in arguments} != set(opened):
            return None
        return _Template(shared, arguments, scope)


@define
class _Group:
    """The paths of fillings that differ only in their titles and numbers."""

    paths: list[PathKey] = field(factory=list)
    template: _Template | None = None


@frozen
class _Argument:
    """An open setting of a shared line, and the *subpath* within a filling at which units write it."""

    key: tuple[str, str]  # the line's id and the setting's name
    subpath: PathKey
    line: Line
    quantity: Quantity
    _numbers: dict[str, Fraction | None] = field(factory=dict)

    def number(self, texts: Mapping[PathKey, str], scope: LineScope) -> Fraction | None:
        """Return a unit's number, or None if the unit must be compiled by itself."""
        text = texts[self.subpath]
        if text not in self._numbers:
            self._numbers[text] = self._read(text, scope)
        return self._numbers[text]

    def _read(self, text: str, scope: LineScope) -> Fraction | None:
        """Return the number in *text*; None if it gets a diagnostic, or is too fine or too large for a data frame."""
        _, name = self.key
        setting = Setting(self.line.rule, name, self.line.bound)
        scope.problems.diagnostics.clear()
        number = scope.number(text, self.quantity, (), setting, self.line.sources)
        if scope.problems.diagnostics or number is None:
            return None
        if MAX_SCALE % number.denominator or abs(number.numerator) > MAX_SCALE:
            return None
        return number


@frozen
class _Template:
    """A *shared* filling with its *arguments*. The problems in its *scope* are never reported."""

    shared: Filling
    arguments: Sequence[_Argument]
    scope: LineScope
    _fillings: dict[Hashable, Filling | None] = field(factory=dict)

    def fill(self, split: SplitFilling) -> Filling | None:
        """Return the filling with a unit's title and numbers, or None if a number has a problem."""
        key = (split.title, *split.numbers.values())
        if key not in self._fillings:
            self._fillings[key] = self._new_filling(split)
        return self._fillings[key]

    def _new_filling(self, split: SplitFilling) -> Filling | None:
        """Read a unit's numbers and bind them to the shared filling; None if the unit must be compiled by itself."""
        numbers = {}
        for argument in self.arguments:
            number = argument.number(split.numbers, self.scope)
            if number is None:
                return None
            numbers[argument.key] = number
        # Where the titles in the group differ, the template has a stand-in for the unit's own.
        if self.shared.title == OWN_TITLE:
            return bind_shared_filling(self.shared, numbers, split.title)
        if numbers:
            return bind_shared_filling(self.shared, numbers, self.shared.title)
        return self.shared
