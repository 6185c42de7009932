"""The real values of a rule's levels: the names, or the members of an enum, that plain Python would pass.

A rule gets those values themselves wherever it can. But the manual lets it use a level in more ways, such as by its
rank in `a >= 2`. Such a rule gets a `FlexibleLevel`, which is the real value in all other respects.
A level's *rank*, or `number`, is its position from 0 in its *scale*, the `names` of all levels. Its *spellings* are
the ways to write it: `2`, `"good"` or `Grade.GOOD`. A *word* is a text or an enum's member.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from enum import Enum, EnumType, IntEnum
from numbers import Number
from types import FunctionType
from typing import Any, Literal, cast, get_args, get_origin

from attrs import define, field, frozen

from covenant_rules._common.diagnostics import Span
from covenant_rules._common.language import normalise
from covenant_rules._engine.formula.places import author_frame, author_place
from covenant_rules._engine.formula.tracer.bytecode import searched_constants
from covenant_rules._engine.formula.tracer.expression import Expression
from covenant_rules._engine.formula.tracer.levels import Level, Spelling, Spellings, number_of_level

ANSWERS = 2  # yes and no
_ARITHMETIC = ("__int__", "__float__", "__index__", "__add__", "__sub__", "__mul__")


@frozen
class LevelType:
    """How the levels of one parameter exist in plain Python.

    Attributes:
        values: the real value of each level, from the lowest.
        keys: the value whose hash each level has in a set.
        is_declared: whether the annotation says so. Otherwise it is `Number`, and the rule mentions the names.
    """

    values: tuple[str | Enum, ...]
    keys: tuple[str | Enum, ...]
    is_declared: bool


def level_type(
    annotation: object, names: tuple[str, ...], spellings: Spellings
) -> LevelType | None:
    """Return the type of a level with this *annotation*; None for a `Number` that the rule never calls by name."""
    if members := members_of(annotation, names):
        return LevelType(members, members, is_declared=True)
    written = tuple(_as_written(name, spellings.texts) for name in names)
    if _is_text_type(annotation):
        return LevelType(written, written, is_declared=True)
    if not spellings.texts.isdisjoint(written):
        return LevelType(written, written, is_declared=False)
    for enum in spellings.enums:
        if members := members_of(enum, names):
            return LevelType(names, members, is_declared=False)
    return None


def _as_written(name: str, texts: Collection[str]) -> str:
    """Return a level's *name* as the rule's *texts* have it: some keyboards type its accents as separate marks."""
    if name in texts:
        return name
    return min((text for text in texts if normalise(text) == name), default=name)


def members_of(enum: object, names: Sequence[str]) -> tuple[Enum, ...]:
    """Return the member of *enum* for each of the levels *names*; none if it is not an enum, or lacks one."""
    if not isinstance(enum, type) or not issubclass(enum, Enum):
        return ()
    by_number = {number_of_level(member, names): member for member in enum}
    numbers = range(len(names))
    if any(number not in by_number for number in numbers):
        return ()
    return tuple(by_number[number] for number in numbers)


def unmatched_enum(annotation: object, names: Sequence[str]) -> str | None:
    """Return the name of an annotated enum of numbers whose members are neither the levels *names* nor their ranks.

    Such a member is compared with a level's rank. So `GOOD = 3` never equals the third level, whose rank is 2.
    """
    is_of_numbers = isinstance(annotation, EnumType) and issubclass(annotation, int)
    if not is_of_numbers or members_of(annotation, names):
        return None
    enum = cast("type[IntEnum]", annotation)
    return None if set(enum) <= set(range(len(names))) else enum.__name__


def is_own_number(real: object) -> bool:
    """Say whether a level's *real* value computes by itself, as the member of an `IntEnum` does."""
    return isinstance(real, Number) or _defines_any(real, _ARITHMETIC)


def acts_as_rank(real: str | Enum, rank: int) -> bool:
    """Say whether a level's *real* value has no number, order or equality other than those of its *rank*."""
    if _defines_any(real, (*_ARITHMETIC, "__lt__", "__eq__")):
        return False
    if isinstance(real, str):
        return not real.isdecimal()
    return not is_own_number(real) or real.value == rank


def _defines_any(real: object, methods: Sequence[str]) -> bool:
    return any(isinstance(getattr(type(real), name, None), FunctionType) for name in methods)


def _is_text_type(annotation: object) -> bool:
    if get_origin(annotation) is Literal:
        return all(type(word) is str for word in get_args(annotation))
    return getattr(annotation, "__supertype__", annotation) is str  # also a `NewType` of `str`


@define
class LevelUses:
    """What a rule did with its flexible levels, by the names of their parameters.

    Attributes:
        by_name: those that it used as a name or a member, and not only as a rank.
        flexibly: those with which it did something that their real value cannot do.
        compared: the pairs that it compared with each other by `==`.
    """

    by_name: set[str] = field(factory=set)
    flexibly: set[str] = field(factory=set)
    compared: set[tuple[str, str]] = field(factory=set)

    def named_levels(self) -> set[str]:
        """Return the levels that are used by name, and all that are compared with one of them."""
        named = set(self.by_name)
        while further := {b for a, b in self.compared if a in named} - named:
            named |= further
        return named


@frozen
class RealLevels:
    """The levels that a rule gets as real values, by the names of their parameters.

    Attributes:
        plain: those that it gets as the very name or member. The others are flexible.
        key_types: the type of the keys at each place where a level is known to be looked up among them.
    """

    types: Mapping[str, LevelType] = field(factory=dict)
    plain: Collection[str] = ()
    key_types: Mapping[Span | None, Spelling] = field(factory=dict)
    uses: LevelUses = field(factory=LevelUses, init=False)

    def holds(self, word: object) -> bool:
        """Say whether *word* is the real value of some level."""
        values = (value for own_type in self.types.values() for value in own_type.values)
        return any(type(value) is type(word) and value == word for value in values)

    def value(self, level: Level) -> object:
        """Return what the rule gets in place of *level*."""
        own_type = self.types[level.parameter]
        if level.parameter in self.plain:
            return own_type.values[level.number]
        return FlexibleLevel.like(level, own_type, self)


def _ordering(compare: Callable[[Any, Any], Any]) -> Callable[[FlexibleLevel, Any], Any]:
    """Return the method of `<`, `<=`, `>` or `>=`. It goes by rank, unless an enum orders its members itself."""

    def method(self: FlexibleLevel, other: Any) -> Any:
        real_other = _real(other)
        has_own_order = isinstance(self.real, Number) or _defines_any(self.real, ["__lt__"])
        if has_own_order and type(real_other) is not str:
            return compare(self.real, real_other)
        for level in _flexible_levels_in((self, other)):
            level.note_flexible_use()
        return getattr(Level, f"__{compare.__name__}__")(self, other)

    return method


class FlexibleLevel(Level):
    """A level that is its *real* value, but also has a rank and equals its other spellings. It notes how it is used."""

    real: Any
    own_type: LevelType
    real_levels: RealLevels

    @classmethod
    def like(cls, level: Level, own_type: LevelType, real_levels: RealLevels) -> FlexibleLevel:
        """Return the flexible form of *level*."""
        real = own_type.values[level.number]
        # A member that is a text, such as `TOT = "Tốt"`, reads the characters of what it is compared with.
        flexible = cls(str.__str__(real if isinstance(real, str) else level))
        vars(flexible).update(vars(level))
        flexible.real = real
        flexible.own_type = own_type
        flexible.real_levels = real_levels
        return flexible

    def note_use_by_name(self) -> None:
        """Note that this level is more than a rank to the rule."""
        self.real_levels.uses.by_name.add(self.parameter)

    def note_flexible_use(self) -> None:
        """Note that the rule cannot be given the real value alone."""
        self.real_levels.uses.flexibly.add(self.parameter)

    @property
    def rank(self) -> Any:
        """The position among the levels, by which a table knows it."""
        self.note_flexible_use()
        return super().rank

    @property
    def figure(self) -> Any:
        """What to compute with: the rank, unless the member computes by itself."""
        return self.real if is_own_number(self.real) else self.rank

    @property  # type: ignore[misc]
    def __class__(self) -> type:
        """Pass for a member in `case Grade():`, but not for a numeric one, whose value would be taken for the rank."""
        is_member = isinstance(self.real, Enum) and not isinstance(self.real, Number)
        return type(self.real) if is_member else FlexibleLevel

    def __deepcopy__(self, memo: object) -> FlexibleLevel:
        return self

    def __index__(self) -> int:
        if is_own_number(self.real):
            return int(self.real)
        self.note_flexible_use()
        return self.number

    def __bool__(self) -> bool:
        return bool(self.real)

    def __str__(self) -> str:
        self.note_use_by_name()
        return str(self.real)

    def __format__(self, spec: str) -> str:
        return format(self.real, spec)

    def __getattr__(self, name: str) -> object:
        if isinstance(self.real, Enum) and not name.startswith("_"):
            return getattr(self.real, name)
        answer = super().__getattr__(name)
        self.note_flexible_use()
        return answer

    def __eq__(self, other: object) -> Any:
        if isinstance(other, Level):
            return self._equals_level(other)
        if isinstance(other, str | Enum):
            return self._equals_word(other)
        if isinstance(self.real, Number) or other is None:
            return self.real == other
        self.note_flexible_use()
        # Only a scale of two levels can stand for yes or no, so `[grade, passed].count(True)` counts no grade.
        is_answer = other.is_truth if type(other) is Expression else type(other) is bool
        if is_answer and self.own_type.is_declared and len(self.names) != ANSWERS:
            return False
        return self.number == other

    def _equals_level(self, other: Level) -> bool:
        self.real_levels.uses.compared.add((self.parameter, other.parameter))
        self.real_levels.uses.compared.add((other.parameter, self.parameter))
        if self.names != other.names:  # their ranks mean different things
            self.note_use_by_name()
        real_other = _real(other)
        if isinstance(self.real, Enum) == isinstance(real_other, Enum):
            return bool(self.real == real_other)
        # One is a text and the other an enum's member, so they are compared by the names of their levels.
        for level in _flexible_levels_in((self, other)):
            level.note_flexible_use()
        return self.names[self.number] == other.names[other.number]

    def _equals_word(self, word: str | Enum) -> bool:
        """Say whether *word* means this level, and note what the comparison shows about the rule's use of levels."""
        is_real_value = word in self.own_type.values
        number = number_of_level(word, self.names)
        is_own_word = is_real_value or number is not None
        if is_own_word or self.real_levels.holds(word):
            self.note_use_by_name()
        if is_own_word:
            self.spellings.note_known_word(word)
        # The member of another enum names none of these levels, however it is called.
        if isinstance(self.real, Enum) and (is_real_value or isinstance(word, Enum)):
            return bool(self.real == word)
        # An `IntEnum` that names no level is a rank, unless it is the type of another level.
        if number is None and isinstance(word, int) and not self.real_levels.holds(word):
            return bool(self == int(word))
        self.spellings.note_word(word, self.names)
        if number is not None and not is_real_value:
            self.note_flexible_use()
        return number == self.number

    def __hash__(self) -> int:
        """Return the hash of the real value, unless the keys that are being searched are known to be others."""
        if searched_constants(author_frame()) is not None:
            return super().__hash__()
        own_key = self.own_type.keys[self.number]
        key = self._key_of_type(self.real_levels.key_types.get(author_place()))
        if key is not own_key:
            self.note_flexible_use()
        # In `len({a, b})` levels of two scales would be taken for one if they were only ranks.
        has_other_scales = len({other.values for other in self.real_levels.types.values()}) > 1
        if isinstance(key, Enum) or (has_other_scales and isinstance(key, str)):
            self.note_use_by_name()
        return hash(key)

    def _key_of_type(self, key_type: Spelling | None) -> object:
        """Return the key that stands for this level among keys of that type, which is None where it is not known."""
        own_key = self.own_type.keys[self.number]
        # If some parameter is an `IntEnum`, keys that seemed to be ranks may really be its members.
        has_numbers = any(
            isinstance(other.values[0], Number) for other in self.real_levels.types.values()
        )
        if key_type in (None, type(own_key)) or has_numbers:
            return own_key
        if key_type is int:
            return self.number
        if key_type is str:
            return self.names[self.number]
        # The keys are members of an enum, which a name may equal, but the member of another enum cannot.
        members = () if isinstance(self.real, Enum) else members_of(key_type, self.names)
        return members[self.number] if members else own_key

    __lt__, __le__ = _ordering(operator.lt), _ordering(operator.le)
    __gt__, __ge__ = _ordering(operator.gt), _ordering(operator.ge)


def key_in(container: object, key: Any) -> Any:
    """Return the key of a dict or set that *key* stands for, where a flexible level is on either side; else *key*.

    For the level "good" that is 2 in `{2: 5}`, and `Grade.GOOD` in `{Grade.GOOD: 5}`.
    """
    if not isinstance(container, Mapping | AbstractSet):
        return key
    levels = list(_flexible_levels_in(key))
    if not levels:
        # The levels may be the keys, as in `Counter((a, b))[Grade.GOOD]`.
        holds_levels = isinstance(next(iter(container), None), FlexibleLevel)
        if holds_levels and isinstance(key, str | Enum | int):
            return next((level for level in container if level == key), key)
        return key
    spellings = levels[0].spellings
    for level in levels:
        spellings.note_search(level.parameter, names=())  # for the warning if it is never found
    real = _real(key)
    if real in container:
        spellings.note_key_found(key_is_figure=False)
        if not isinstance(next(iter(container)), FlexibleLevel):
            for level in levels:
                level.note_use_by_name()
        return real
    for known in _other_spellings(container, key):
        if key == known:
            spellings.note_key_found(key_is_figure=False)
            return known
    return real


def _other_spellings(container: Collection[object], key: object) -> list[object]:
    """Return the keys of *container* that may equal *key*. Its numbers are ranks only if it names no level."""
    if not isinstance(key, FlexibleLevel):
        return [known for known in container if type(known) is tuple]
    named = [known for known in container if number_of_level(known, key.names) is not None]
    numbers = [known for known in container if isinstance(known, Number)]
    return named or [number for number in numbers if not key.real_levels.holds(number)]


def _flexible_levels_in(value: object) -> Iterator[FlexibleLevel]:
    if type(value) is FlexibleLevel:
        yield value
    elif type(value) is tuple:
        for item in value:
            yield from _flexible_levels_in(item)


def _real(value: Any) -> Any:
    """Return *value* with the real value in place of each flexible level, also inside a tuple."""
    if type(value) is tuple:
        return tuple(map(_real, value))
    return value.real if type(value) is FlexibleLevel else value
