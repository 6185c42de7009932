"""The terms of the covenant to sign on what it takes from the results of other years.

In `links.yaml`, a *source* is another year, and a *link* takes a result from sources, such as a total or a class.
That result becomes a figure of this year, or decides who is in a group. The `shape` is that file as written,
and an *extract* holds the results and titles that were read from one source.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from attrs import evolve, frozen

from covenant_rules._common.language import Text, say, word
from covenant_rules._common.stages import stage_name, year_end_stages
from covenant_rules._engine.compiled.bloc import Links
from covenant_rules._engine.compiled.links import column_key
from covenant_rules._engine.compiled.printed_numbers import format_band, format_number
from covenant_rules._engine.compiled.titles import item_title, measure_title, title_with_period
from covenant_rules._engine.formula.quantity import ANY
from covenant_rules._engine.model import links as shapes
from covenant_rules._load.links.dated_match import spans_of
from covenant_rules._load.links.group_names import group_names
from covenant_rules._load.links.period_sums import summed_term
from covenant_rules._load.links.structuring import ALL_UNITS, EACH_PERIOD
from covenant_rules._office.docx.year import Year


def linked_terms(year: Year) -> Iterator[str]:
    """Yield a paragraph for each linked figure and group, and those on the sources."""
    links = year.standings.bloc.links
    if links.shape is not None:
        yield from _LinkedTerms(year, links, links.shape).paragraphs()


@frozen(eq=False)
class _LinkedTerms:
    """The paragraphs of one `links.yaml`. A source without an extract is the year itself."""

    year: Year
    links: Links
    shape: shapes.Links

    def say(self, key: str, *values: object) -> str:
        return say(f"terms.linked_{key}", self.year.language, *values)

    def paragraphs(self) -> Iterator[str]:
        """Yield a paragraph for each thing that this year takes from other results, so that the signers agree to it."""
        # Where each linked figure comes from, and who is in each linked group.
        for name, link in self.shape.figures.items():
            title = measure_title(self.year.standings.covenant, name)
            yield self.say("figure", title, "; ".join(self._link(link)))
        names = group_names(self.year.standings.bloc)
        for name, link in self.shape.groups.items():
            yield self.say("group", names.get(name, f"“{name}”"), "; ".join(self._link(link)))
        if self.shape.earlier:  # "Awards of earlier years are those of …"
            yield self.say("earlier", self._labels(self.shape.earlier))
        # The special terms of each source: units that take another's results, mergers, and vetoes that carry over.
        for name, source in self.shape.sources.items():
            matches = "; ".join(self._matches(name))
            if matches:
                yield self.say("match", self._labels([name]), matches)
            if source.mergers or (source.mergers is None and self._merges_figures(name)):
                yield self.say("mergers", self._labels([name]))
            if name in self.links.vetoing:
                yield self.say("vetoes", self._labels([name]))

    def _merges_figures(self, source: str) -> bool:
        """Say whether some unit was merged, and *source* is another year from which figures are taken."""
        links = self.shape.figures.values()
        gives_figures = any(
            link.take is shapes.Take.FIGURE and source in link.from_ for link in links
        )
        has_merger = any(unit.merged_from for unit in self.year.standings.bloc.registrations)
        return gives_figures and has_merger and source in self.links.extracts

    def _labels(self, sources: Iterable[str]) -> Text:
        extracts = self.links.extracts
        this_year = word("links.this_year")
        labels = (extracts[name].label if name in extracts else this_year for name in sources)
        return Text.joined(", ", labels)

    def _link(self, link: shapes.Link) -> Iterator[str]:
        """Yield the clauses of a link: which result it takes from where, and one for each of its options."""
        language = self.year.language
        yield say("links.origin", language, self._result(link), self._labels(link.from_))
        if link.is_ is not None:  # the result becomes yes or no, by whether it lies in a range
            yield self.say("is", format_band(link.is_, ANY, language))
        if link.over is not None:  # "of several results the mean is taken"
            yield self.say(link.over)
        if link.rounding is not None:
            yield self.say("rounding", word(f"choices.rounding.mode.{link.rounding}"))
        if link.default is not None:  # "without a result it is 0"
            yield self.say("default", format_number(link.default, language))
        if set(link.stages) == set(year_end_stages()):
            yield self.say("year_end")  # shorter than naming them all
        elif link.stages:
            yield self.say("stages", Text.joined(", ", map(stage_name, link.stages)))

    def _result(self, link: shapes.Link) -> Text:
        """Return the title of the result that *link* takes from its source, such as a rank or a criterion's points.

        `link.take` is the kind of result. `link.of` has the ids of the classes, awards, measure or node that it names.
        """
        extract = self.links.extracts.get(link.from_[0])
        if extract is not None:  # another year, whose extract has the title
            return extract.columns[column_key(link)].title
        # The source is this year itself, so its own covenant and policy have the titles.
        if link.period == EACH_PERIOD:  # "TITLE of each period"
            return word("links.each").filled(self._result(evolve(link, period=None)))
        covenant = self.year.standings.covenant
        policy = self.year.standings.bloc.awards
        if link.take in (shapes.Take.CLASS, shapes.Take.AWARD) and policy is not None:
            # These classes or awards. With `among`, it counts the unit's people who have them: "the leaders with …".
            titles = Text.joined(", ", (policy.title(name, link.take) for name in link.of))
            return word(f"links.{link.among}").filled(titles) if link.among else titles
        if link.take is shapes.Take.FIGURE:
            title = measure_title(covenant, link.of[0])
            if term := summed_term(link, covenant):
                return word("links.sum_of_periods").filled(term.title, title)
        elif link.of:  # a result of one content or criterion, such as its points
            title = word(f"links.{link.take}_of").filled(item_title([covenant], link.of[0]))
        else:  # a result of the whole covenant, such as the rank
            title = word(f"links.{link.take}")
        return title_with_period(covenant, title, link.period or "")

    def _matches(self, source: str) -> Iterator[str]:
        """Yield "UNIT (ITS COUNTERPARTS IN THE SOURCE)" for each unit that does not simply take its own results."""
        language = self.year.language
        extract = self.links.extracts.get(source)
        names_in_source = dict(self.year.names)  # without an extract, the source is this year
        if extract is not None:
            names_in_source = {unit: title.in_(language) for unit, title in extract.units.items()}
        spans = spans_of(self.shape.sources[source], self.year.standings.covenant, self.year.names)
        for unit, ids in self.shape.sources[source].match.items():
            if ids == ALL_UNITS:
                counterparts = self.say("all")
            else:
                counterparts = ", ".join(names_in_source.get(other, other) for other in ids)
            name = self.year.names.get(unit) or names_in_source.get(unit, unit)
            if unit in spans:  # a list for some periods: "An Bình, July – December"
                leader = self.year.names[unit.rpartition("@")[0]]
                name = f"{leader}, {spans[unit].title.in_(language)}"
            yield f"{name} ({counterparts or self.say('none')})"
