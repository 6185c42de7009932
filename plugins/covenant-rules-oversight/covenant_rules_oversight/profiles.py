"""Registrations of an inspectorate and of a justice department, ready to fill the slots of content 1 in their order.

Targets are those that the documents imply: 100 − 20 = 80 of the money, 100 − 5 = 95 of the complaints. Our reading:
one bonus point for each percentage point beyond them.
"""

from covenant_rules_oversight import criteria
from covenant_rules_oversight.sector import oversight

oversight.profile(
    "inspectorate",
    vi="Thanh tra tỉnh",
    en="Provincial inspectorate",
    slots=[
        criteria.recovered.filling(target=80, each=1),
        criteria.complaints.filling(target=95, each=1),
        criteria.findings_handled.filling(),
    ],
)

oversight.profile(
    "justice",
    vi="Sở Tư pháp",
    en="Department of justice",
    slots=[
        criteria.legal_documents.filling(),
        criteria.administrative_reform.filling(),
        criteria.thrift.filling(),
        criteria.no_corruption.filling(),
    ],
)
