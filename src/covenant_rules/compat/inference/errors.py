"""The errors of inference."""

from covenant_rules.text.diagnostics import CovenantError


class InferenceError(CovenantError, ValueError):
    """A program of rules, a fact, or the use of an inference session is wrong."""


class InferenceDisagreement(CovenantError, RuntimeError):  # noqa: N818  (a released name)
    """Two engines differed. Programs may still catch it; with one engine it is never raised."""
