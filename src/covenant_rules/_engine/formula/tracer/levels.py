"""Levels by name: how a rule spells a level, and the value that it gets when it uses the names.

A level is both a name and a number, but Python lets a value have only one hash and one truth. So a rule first gets
the number. As soon as it uses a name, or searches a dict without ever finding the number, it is traced again.

A *search* is a place in the rule where a figure is looked up in a dict or a set. Its *spelling* is the type of the
keys there: `int`, `str` or an enum. These are tried in that order, one for each trace, until a key is found.
"""

from __future__ import annotations

import operator
from collections.abc import Callable, Iterator, Sequence
from enum import Enum
from typing import Any, Self

from attrs import define, field

from covenant_rules._common.diagnostics import (
    Diagnostic,
    FormulaError,
    Span,
    diagnostic,
    did_you_mean,
)
from covenant_rules._common.language import normalise
from covenant_rules._engine.formula.places import author_frame, author_place
from covenant_rules._engine.formula.tracer.bytecode import searched_constants

NO_SUCH_LEVEL = "P172"
ORDER_OF_NAMES = "P173"
NEVER_FOUND = "W346"

# How the keys of a dict spell a level: as `int`, as `str`, or as the members of an enum.
Spelling = type


def number_of_level(value: object, names: Sequence[str]) -> int | None:
    """Return the number of the level that a text or the member of an enum names, if any.

    A member names a level by its value, or else by its name, as `VERY_GOOD` does "very good".

    >>> number_of_level("good", ["poor", "good"]), number_of_level("fair", ["poor", "good"])
    (1, None)
    """
    if isinstance(value, Enum):
        by_value = number_of_level(value.value, names)
        constants = [name.upper().replace(" ", "_").replace("-", "_") for name in names]
        if by_value is None and value.name.upper() in constants:
            return constants.index(value.name.upper())
        return by_value
    if isinstance(value, str):
        name = normalise(str.__str__(value))
        return names.index(name) if name in names else None
    return None


def no_such_level(word: object, names: Sequence[str], place: Span | None) -> Diagnostic:
    """Return the error for a *word* that names no level."""
    shown = f"{type(word).__name__}.{word.name}" if isinstance(word, Enum) else str(word)
    listed = ", ".join(f"`{name}`" for name in names)
    near = did_you_mean(shown.lower(), names)
    return diagnostic(NO_SUCH_LEVEL, place, word=shown, names=listed, suggestion=near)


class RespellError(Exception):
    """Ends a trace in which a level turned out to be used by name."""


@define
class _Search:
    """What happened at one search: which figures were looked up, and whether one met a key or another figure."""

    figures: dict[str, Sequence[str]] = field(factory=dict)  # with the names of their levels
    found_key: bool = False
    found_figure: bool = False
    mixed_figures: bool = (
        False  # a level that came by name has met a symbol, which took it for a key
    )


@define
class Spellings:
    """How one rule spells its levels, as learnt from tracing it.

    Attributes:
        enums: the enums that the rule can reach.
        texts: the texts that it can reach.
        by_name: the parameters that were compared with a word, or used as a text.
        keys: the spelling at each place where a dict or a set is searched; `int` if there is none.
    """

    enums: list[type[Enum]] = field(factory=list)
    texts: set[str] = field(factory=set)
    by_name: set[str] = field(factory=set)
    keys: dict[Span | None, Spelling] = field(factory=dict)
    # The parameters that each search needs by name.
    _named_for_search: dict[Span | None, set[str]] = field(factory=dict, init=False)
    # The places at which every spelling has been tried.
    _exhausted_searches: set[Span | None] = field(factory=set, init=False)
    _searches: dict[Span | None, _Search] = field(factory=dict, init=False)
    # Where a level was first compared with a word, by the names of its scale and that word.
    _words: dict[tuple[tuple[str, ...], object], Span | None] = field(factory=dict, init=False)
    # The words that a flexible level has known as a name, each with the place of the comparison.
    _known_words: set[tuple[object, Span | None]] = field(factory=set, init=False)
    _has_new_named_level: bool = field(default=False, init=False)

    def is_named(self, parameter: str) -> bool:
        """Say whether the level *parameter* is given to the rule by name."""
        if parameter in self.by_name:
            return True
        return any(parameter in parameters for parameters in self._named_for_search.values())

    @property
    def has_guessed(self) -> bool:
        """Whether the rule has used some level by name, or has looked one up."""
        is_sought = any(any(search.figures.values()) for search in self._searches.values())
        return is_sought or bool(self.by_name)

    @property
    def has_sought_a_rank(self) -> bool:
        """Whether the rule has looked up a level that it was not given by name."""
        return any(
            names and not self.is_named(figure)
            for search in self._searches.values()
            for figure, names in search.figures.items()
        )

    def begin(self) -> None:
        """Forget what the last trace noted, but not what was learnt from it."""
        self._searches = {}
        self._words = {}
        self._has_new_named_level = False

    def use_name(self, parameter: str) -> RespellError:
        """Learn that *parameter* is used by name, and return the error that ends this trace."""
        if parameter not in self.by_name:
            self._has_new_named_level = True
        self.by_name.add(parameter)
        return RespellError()

    def note_search(self, figure: str, names: Sequence[str]) -> Spelling:
        """Note that *figure* is being hashed, and return the spelling to try."""
        place = author_place()
        search = self._searches.pop(place, _Search())  # the latest search stands last
        search.figures[figure] = names
        self._searches[place] = search
        return self.keys.get(place, int)

    def note_key_found(self, *, key_is_figure: bool) -> None:
        """Note that the search at this place, if there is one, has met a key, which may be another figure."""
        search = self._searches.get(author_place()) if self._searches else None
        if search is not None and key_is_figure:
            search.found_figure = True
        elif search is not None:
            search.found_key = True

    def note_mixed_figures(self) -> None:
        """Note that a level has met a symbol in the search at this place, if there is one."""
        search = self._searches.get(author_place()) if self._searches else None
        if search is not None:
            search.mixed_figures = True

    def note_word(self, word: object, names: tuple[str, ...]) -> None:
        """Note that a level of *names* is compared with *word*."""
        if word != "" and (names, word) not in self._words:
            self._words[names, word] = author_place()

    def note_known_word(self, word: object) -> None:
        """Note that *word* names a level here, so it is no typo where a loop brings a level of another scale."""
        self._known_words.add((word, author_place()))

    def key_types(self) -> dict[Span | None, Spelling]:
        """Return the type of the keys at each search where levels have surely met one.

        That is not sure where a count was sought too, or where one figure was taken for the key of another. Nor is
        it sure for an enum of texts, whose keys are assumed to be found, or for the names of several scales.
        """
        key_types = {}
        for place, search in self._searches.items():
            spelling = self.keys.get(place, int)
            has_only_levels = all(search.figures.values()) and not search.mixed_figures
            is_assumed = issubclass(spelling, Enum) and issubclass(spelling, str)
            is_for_all = spelling is int or len(set(map(tuple, search.figures.values()))) == 1
            if search.found_key and has_only_levels and is_for_all and not is_assumed:
                key_types[place] = spelling
        return key_types

    def learn(self, *, has_failed: bool) -> bool:
        """Choose another spelling wherever a level was never found; say whether to trace again.

        A lookup such as `POINTS[level]` that found no key on any path may have keys of another type: names or members
        of an enum instead of numbers. *has_failed* says that the last trace ended in an error.
        """
        if self._has_new_named_level:
            return True
        places = list(self._searches)
        # An error cut the trace short before each search could meet its key, so only the last one is suspected.
        suspected_places = places[-1:] if has_failed else places
        has_new_spelling = False
        for place in suspected_places:
            search = self._searches[place]
            # Only levels have other spellings.
            levels = {figure: names for figure, names in search.figures.items() if names}
            if levels and not search.found_key and place not in self._exhausted_searches:
                self._try_next_spelling(place, levels, has_failed=has_failed)
                has_new_spelling = True
        return has_new_spelling

    def _try_next_spelling(
        self, place: Span | None, levels: dict[str, Sequence[str]], *, has_failed: bool
    ) -> None:
        """Set the next spelling for the search at *place*; *levels* has the level names of each figure sought.

        *has_failed* says that the last trace ended in an error.
        """
        # The keys may be numbers, names, or members of any enum that spells one of these levels; in that order.
        names = [name for scale in levels.values() for name in scale]
        enums = [
            enum
            for enum in self.enums
            if any(number_of_level(member, names) is not None for member in enum)
        ]
        spellings: list[Spelling] = [int, str, *enums]
        current = self.keys.get(place, int)
        # The enum that was tried last is not among them if other levels have come to this place since.
        untried = spellings[spellings.index(current) + 1 :] if current in spellings else []
        if untried:
            spelling = untried[0]
        else:
            # No spelling finds a key, as when the rule only builds a set: `"good" in {first, second}`. The levels then
            # keep their names if the rule mentions a name, or if the last trace failed; else they are numbers again.
            self._exhausted_searches.add(place)
            mentions_a_name = not self.texts.isdisjoint(names)
            spelling = str if has_failed or mentions_a_name else int
        self.keys[place] = spelling
        # Unless the keys are numbers, these levels are given to the rule by name from now on.
        self._named_for_search[place] = set() if spelling is int else set(levels)

    def unknown_words(self) -> Iterator[Diagnostic]:
        """Yield an error for each word that a level was compared with, and that may be a misspelt name.

        An unknown word is harmless if the rule also uses every real name, or the same word in the right case.
        """
        for (names, word), place in self._words.items():
            if number_of_level(word, names) is not None or (word, place) in self._known_words:
                continue
            # The word names no level. See which real names the rule compares with levels of the same scale.
            words = [other for scale, other in self._words if scale == names]
            numbers = {number_of_level(other, names) for other in words}
            used_names = [names[number].casefold() for number in numbers if number is not None]
            if len(used_names) < len(names) and str(word).casefold() not in used_names:
                yield no_such_level(word, names, place)

    def vain_searches(self) -> Iterator[Diagnostic]:
        """Yield a warning for each place where no value of a figure is ever found."""
        for place, search in self._searches.items():
            if not search.found_key and not search.found_figure:
                yield diagnostic(NEVER_FOUND, place, name=", ".join(search.figures))


def _as_number(compute: Callable[..., Any], *, swapped: bool = False) -> Callable[..., Any]:
    """Return the method that computes with the number of a level."""

    def method(self: Level, *others: Any) -> Any:
        operands = [self.figure, *(o.figure if isinstance(o, Level) else o for o in others)]
        if any(isinstance(operand, str) for operand in operands):  # two texts are joined
            operands[0] = str(self)
        return compute(*(reversed(operands) if swapped else operands))

    return method


def _ordering(compare: Callable[[Any, Any], Any]) -> Callable[[Level, Any], Any]:
    """Return the method of `<`, `<=`, `>` or `>=`, which compares levels by their rank."""

    def method(self: Level, other: Any) -> Any:
        if isinstance(other, Level):
            return compare(self.number, other.number)
        if not isinstance(other, str | Enum):
            return compare(self.number, other)
        limit = number_of_level(other, self.names)
        if limit is None and isinstance(other, int):  # an `IntEnum` that names no level
            return compare(self.number, other)
        if limit is None:
            raise FormulaError(no_such_level(other, self.names, author_place()))
        # Plain Python would order two texts by the alphabet. Where that differs, either may be meant.
        by_rank = [name for number, name in enumerate(self.names) if compare(number, limit)]
        if isinstance(other, str):
            by_alphabet = [name for name in self.names if compare(name, other)]
            if by_rank != by_alphabet:
                listed = repr(tuple(by_rank)).replace("'", '"')
                place = author_place()
                raise FormulaError(diagnostic(ORDER_OF_NAMES, place, word=other, names=listed))
        return compare(self.number, limit)

    return method


class Level(str):  # noqa: SLOT000  (a subclass of `str` can have no slots with values on every Python)
    """The name of a level, which also equals its number and the member of an enum that spells it.

    Attributes:
        number: its position among the *names*.
    """

    parameter: str
    names: tuple[str, ...]
    number: int
    spellings: Spellings
    _rank: Any

    @classmethod
    def of(
        cls,
        parameter: str,
        names: tuple[str, ...],
        number: int,
        figure: object,
        spellings: Spellings,
    ) -> Self:
        """Return the level of that *number* among *names*."""
        level = cls(names[number])
        level.parameter = parameter
        level.names = names
        level.number = number
        level._rank = figure
        level.spellings = spellings
        return level

    @property
    def rank(self) -> Any:
        """Its number as a figure: the symbol of the parameter while the rule is traced."""
        return self._rank

    @property
    def figure(self) -> Any:
        """The number to compute with."""
        return self.rank

    def __eq__(self, other: object) -> Any:
        """Compare with a level, a name, an enum's member or a number; beside a symbol, the result is a symbol."""
        if isinstance(other, Level):
            is_same = str.__eq__(self, other)
        elif isinstance(other, str | Enum):
            number = number_of_level(other, self.names)
            if number is None and isinstance(other, int):  # an `IntEnum` that names no level
                return self == int(other)
            self.spellings.note_word(other, self.names)
            is_same = number == self.number
        else:
            is_same = self.number == other
            if type(is_same) is not bool:
                self.spellings.note_mixed_figures()
        # A dict or a set calls this on its keys, so a search learns here that it has found one.
        if is_same is True:  # a symbol is not asked for its truth, which would fork the trace
            is_another_figure = isinstance(other, Level)  # as in `{first, second}`
            self.spellings.note_key_found(key_is_figure=is_another_figure)
        return is_same

    def __ne__(self, other: object) -> bool:
        return not self == other

    def __hash__(self) -> int:
        """Return the hash of the key that stands for this level in the dict or set that is being searched.

        For the level "good", that key may be 2, "good" or `Grade.GOOD`. In `level in {"good", "fair"}` the bytecode
        shows the keys. Elsewhere the lookup is recorded, and gets the spelling that this trace tries at its place.
        """
        known_keys = searched_constants(author_frame())
        if known_keys is not None:
            equal_key = next((key for key in known_keys if self == key), None)
            return hash(equal_key)  # if no key is equal, any hash will do
        spelling = self.spellings.note_search(self.parameter, self.names)
        if spelling is int:
            return hash(self.number)
        if issubclass(spelling, Enum):
            member = self._member_of(spelling)
            if isinstance(member, str):
                # `__eq__` usually notes that a key was found, but a key of a `StrEnum` compares without calling it.
                self.spellings.note_key_found(key_is_figure=False)
            return hash(member)
        return str.__hash__(self)

    def _member_of(self, enum: type[Enum]) -> Enum | None:
        return next((m for m in enum if number_of_level(m, self.names) == self.number), None)

    def __getattr__(self, name: str) -> object:
        """Answer `.value` and `.name` like the member of the one enum that spells this level."""
        if name in ("value", "name"):
            members = {self._member_of(enum) for enum in self.spellings.enums} - {None}
            answers = {getattr(member, name) for member in members} or {str(self)}
            if len(answers) == 1:
                return answers.pop()
        raise AttributeError(f"the level `{self}` has no attribute {name!r}")

    def __index__(self) -> int:
        return self.number

    __lt__, __le__ = _ordering(operator.lt), _ordering(operator.le)
    __gt__, __ge__ = _ordering(operator.gt), _ordering(operator.ge)
    __add__, __radd__ = _as_number(operator.add), _as_number(operator.add, swapped=True)
    __sub__, __rsub__ = _as_number(operator.sub), _as_number(operator.sub, swapped=True)
    __mul__, __rmul__ = _as_number(operator.mul), _as_number(operator.mul, swapped=True)
    __truediv__ = _as_number(operator.truediv)
    __rtruediv__ = _as_number(operator.truediv, swapped=True)
    __floordiv__ = _as_number(operator.floordiv)
    __mod__ = _as_number(operator.mod)
    __pow__ = _as_number(operator.pow)
    __neg__ = _as_number(operator.neg)
    __abs__ = _as_number(abs)
    __round__ = _as_number(round)
