"""The law that a year which scores also has every unit's account and gains, and a record that verifies."""

from tests.properties.act_laws import Verdict

import covenant_rules as cr


def _has_accounts(year):
    for result in year.standings:
        account, total = result.ledger, result.card.total.exact
        if not (account.text("vi") and account.text("en")):
            return False
        amounts = [entry.points.exact for entry in account.entries]
        if result.card.is_classified and None not in (total, *amounts) and sum(amounts) != total:
            return False
    return True


def _has_gains(year):
    """The page is the public call that looks for every unit's gains."""
    return bool(cr.render(year.standings, "html"))


def _has_record(year):
    verified = cr.verify(cr.record(year.bloc))
    return not verified.corrections and verified.standings.to_rows() == year.standings.to_rows()


def judge_outputs(year):
    for output, is_given in {"accounts": _has_accounts, "gains": _has_gains, "record": _has_record}.items():
        try:
            if not is_given(year):
                return Verdict("broken", f"wrong {output}")
        except cr.CovenantError as error:
            return Verdict("broken", f"no {output}", error.text("en"))
    return Verdict("held")
