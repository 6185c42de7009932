"""A rule from the text of its body."""

from tests.properties.rule_source import HEADER, function_of

from covenant_rules._common.language import Text
from covenant_rules._engine.rules.rule import Origin, build_rule


def rule_of(body, result="Points", before=""):
    lines = body.splitlines() if "return" in body else [f"return {body}"]
    header = HEADER.replace("RESULT", result).replace("def rule(", f"{before}\ndef rule(")
    function = function_of(header + "".join(f"    {line}\n" for line in lines))
    return build_rule("own.rule", function, title=Text.same("Rule"), origin=Origin("own", "1"))
