"""The pages offer each choice that the library knows for the rule of a target."""

from covenant_rules._engine.rules.indicators import AGAINST, CHOICES

from covenant_rules_server.state.targets import RULE_CHOICES


def test_the_pages_offer_every_choice():
    known = {setting: set(choices) for setting, choices in CHOICES.items() if setting != AGAINST}

    assert {setting: set(labels) for setting, labels in RULE_CHOICES.items()} == known
