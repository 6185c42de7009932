"""The heading and the signers of a paper, with blanks for what the office does not say."""

from __future__ import annotations

import re

from covenant_rules._common.language import Language, Text, say
from covenant_rules._engine.compiled.covenant import Covenant
from covenant_rules._engine.compiled.titles import upper_first
from covenant_rules._load.office import Body, Office

BLANK = "……………………"
_BODIES = {"khối": Body.BLOC, "bloc": Body.BLOC, "cụm": Body.CLUSTER, "cluster": Body.CLUSTER}
# "Khối lượng" (volume) and "cụm công nghiệp" (industrial estate) name no body.
_BODY = re.compile(r"\b(khối(?! lượng)|cụm(?! công nghiệp)|bloc|cluster)\b", re.IGNORECASE)


def body_of(office: Office, covenant: Covenant, bloc: str = "") -> Body:
    """Return the kind of body that issues the papers: a bloc, a cluster, a council, or an agency that rates its staff.

    If the office does not say, it is read from the names and from the covenant's title.
    """
    if office.kind is not None:
        return office.kind
    if covenant.periods and cites_the_decree(covenant):
        return Body.STAFF  # Decree 335/2025 rates civil servants month by month
    named = _BODY.search(f"{bloc}, {text_or(office.name, '', 'vi')}, {covenant.title.vi}")
    if named:
        return _BODIES[named[0].lower()]
    # "Giao ước" is a covenant, which blocs sign.
    return Body.BLOC if "giao ước" in covenant.title.vi.lower() else Body.COUNCIL


def cites_the_decree(covenant: Covenant) -> bool:
    """Say whether the source or the title of a covenant names Decree 335/2025."""
    return "335/2025" in f"{covenant.source} {covenant.title.vi}"


def text_or(text: Text | None, blank: str, language: Language) -> str:
    """Return *text*, or *blank* where there is none."""
    return blank if text is None else text.in_(language)


def letterhead(office: Office, body: Body, language: Language, bloc: str = "") -> dict[str, str]:
    """Return the template fields of a paper's heading and signatures, with dots for what is not known.

    *bloc* names one of several blocs. It stands under the office, whose code and signers are not its own.
    """
    body_name = say(f"minutes.body_{body}", language)
    office_name = text_or(office.name, f"{upper_first(body_name)} ………", language)
    parent = office.name if bloc else office.parent
    issuer = Office() if bloc else office  # an empty one leaves the blanks
    return {
        "body": body_name,
        "parent": text_or(parent, BLANK, language),
        "name": bloc or office_name,
        "code": text_or(issuer.code, "………", language),
        "dateline": say("minutes.dateline", language, text_or(office.place, "…………", language)),
        "recipient": text_or(office.recipient, BLANK * 2, language),
        "signer_title": text_or(
            issuer.signer.title, say(f"minutes.head_{body}", language), language
        ),
        "signer_name": text_or(issuer.signer.name, BLANK, language),
        "secretary_title": text_or(issuer.secretary.title, BLANK, language),
        "secretary_name": text_or(issuer.secretary.name, BLANK, language),
    }
