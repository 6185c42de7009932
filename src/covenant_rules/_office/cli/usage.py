"""Wrong use of a command, explained in the reader's language; cyclopts has only English."""

from __future__ import annotations

from cyclopts import exceptions

from covenant_rules._common.language import Language, say


def usage_message(error: exceptions.CycloptsError, language: Language) -> str:
    """Return what is wrong with the command line, and where to find help."""
    command = " ".join(["covenant-rules", *(error.command_chain or ())])
    return say("commands.misuse", language, _cause(error, language), command)


def _cause(error: exceptions.CycloptsError, language: Language) -> str:
    """Return the sentence for this kind of misuse, with the command, option or words that it is about."""
    name = error.argument.name if error.argument else ""
    unused = " ".join(error.unused_tokens or ())
    match error:
        case exceptions.UnknownCommandError():
            kind = "command"
            name = unused.partition(" ")[0]
        case exceptions.UnknownOptionError():
            kind = "option"
            name = error.token.keyword or error.token.value
        case exceptions.UnusedCliTokensError():
            kind = "extra"
            name = unused
        case exceptions.MissingArgumentError():
            kind = "missing"
        case exceptions.RepeatArgumentError():
            kind = "repeated"
            name = error.token.keyword or name
        case exceptions.CoercionError() if name:
            kind = "value"
        case _:
            kind = "other"
    return say(f"commands.misuse_{kind}", language, name)
