"""The codes of the diagnostics that several commands give."""

UNSUPPORTED_FILE_TYPE = "E561"
NO_AWARDS = "E895"
FILE_EXISTS = "E942"
