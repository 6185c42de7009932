"""The forms in which a computed rate arrives."""

from decimal import Decimal
from fractions import Fraction


def forms(part, whole, scale=100):
    """Return one quotient as programs and databases give it."""
    number = part / whole * scale
    decimal = Decimal(part) / whole * scale
    of_postgresql = decimal.quantize(Decimal("1e-16"))
    texts = [repr(number), f"{number:.17g}", repr(number).replace(".", ","), f"{of_postgresql:f}"]
    # A person may mean thousands by three decimals.
    texts = [text for text in texts if text[-4:-3] not in (".", ",")]
    return [number, decimal, of_postgresql, Decimal(repr(number)), Fraction(part * scale, whole), *texts]
