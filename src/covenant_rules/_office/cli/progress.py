"""Progress bars on stderr, once a command at a terminal has taken long."""

from __future__ import annotations

import sys
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from time import monotonic
from typing import TypeVar

lazy from rich.console import Console
lazy from rich.progress import Progress, TaskID

from covenant_rules._common.language import Language, say
from covenant_rules._common.progress import reporting_progress_to

T = TypeVar("T")
QUIET_SECONDS = 1  # a quicker command shows no bar, and does not load what draws one
REFRESH_SECONDS = 1 / 5


@contextmanager
def progress_bars(language: Language) -> Iterator[None]:
    """Show how far the long loops inside are, if stderr is a terminal."""
    bars = _Bars(language)
    try:
        with reporting_progress_to(bars.follow if sys.stderr and sys.stderr.isatty() else None):
            yield
    finally:
        bars.clear()  # an error or Ctrl-C leaves its loop unfinished


class _Bars:
    """One bar for each running loop. None stays between loops, which is when commands print."""

    def __init__(self, language: Language) -> None:
        self.language = language
        self.quiet_until = monotonic() + QUIET_SECONDS
        self.display: Progress | None = None

    def follow(self, items: Iterable[T], activity: str, total: int | None) -> Iterator[T]:
        """Yield *items*; once they take long, show a bar with the title of *activity* until the loop ends."""
        # Nothing is drawn in a command's first second, and then only a few times a second, to keep the loop fast.
        next_refresh = max(self.quiet_until, monotonic() + REFRESH_SECONDS)
        task = None
        try:
            for done, item in enumerate(items):
                if monotonic() >= next_refresh:
                    display = self._open()
                    if task is None:
                        title = say(f"progress.{activity}", self.language)
                        task = display.add_task(title, total=total, completed=done)
                    display.update(task, completed=done, refresh=True)
                    next_refresh = monotonic() + REFRESH_SECONDS
                yield item
        finally:
            if task is not None:
                self._remove(task)

    def clear(self) -> None:
        """Take all bars off the screen."""
        if self.display is not None:
            self.display.stop()
            self.display = None

    def _open(self) -> Progress:
        """Return the display of the bars, which is started on first use."""
        if self.display is None:
            self.display = Progress(
                console=Console(stderr=True),
                auto_refresh=False,
                transient=True,
                # Names of written files stand above the bar, unless they go into a pipe.
                redirect_stdout=sys.stdout.isatty(),
            )
            self.display.start()
        return self.display

    def _remove(self, task: TaskID) -> None:
        """Remove the bar of a finished loop; with the last one, the whole display goes."""
        if self.display is not None and len(self.display.tasks) > 1:
            self.display.remove_task(task)
        else:
            self.clear()
