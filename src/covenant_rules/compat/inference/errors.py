"""An error that only earlier programs name."""

from covenant_rules.text.diagnostics import CovenantError


class InferenceDisagreement(CovenantError, RuntimeError):  # noqa: N818  (a released name)
    """Two engines differed. Programs may still catch it; with one engine it is never raised."""
