"""Count attempts within a span of time, in the memory of this process."""

from hashlib import sha256

from attrs import frozen
from django.conf import settings
from django.core.cache import cache


@frozen
class Throttle:
    """At most *limit* attempts of one account or address within *seconds* of the first."""

    name: str
    limit: int
    seconds: int

    def allows(self, who: object) -> bool:
        """Count an attempt, and say whether it is within the limit."""
        key = self._key(who)
        cache.add(key, 0, self.seconds)
        try:
            return cache.incr(key) <= self.limit
        except ValueError:  # the span has just ended
            return True

    def reset(self, who: object) -> None:
        """Forget the attempts of *who*."""
        cache.delete(self._key(who))

    def _key(self, who: object) -> str:
        return f"{self.name}:{sha256(repr(who).encode()).hexdigest()}"


PROGRAMS = Throttle("programs", settings.MAX_REQUESTS, 60)
