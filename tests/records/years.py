"""Small years to record, and their records in the first format."""

from covenant_rules._records.record import Record

SHEET = """
    measures:
      n: {title: {vi: vụ, en: cases}, unit: count, low: 0, high: 10}
    contents:
      - id: "1"
        title: {vi: Một, en: One}
        points: 10
        criteria:
          - id: "1.1"
            title: {vi: Một, en: One}
            points: 10
            rule: core.declining
            with: {each: 0.5}
            from: {count: n}
    """
UNITS = """
    units:
      - {unit: a, title: {vi: A, en: A}}
      - {unit: b, title: {vi: B, en: B}}
    """


def in_format_1(record):
    """Return the record as the releases wrote it, which held no formulas."""
    return Record({name: part for name, part in record.parts.items() if name not in ("sectors", "semantics")})


TRIAL = """
    measures:
      m: {title: {vi: phút, en: minutes}, unit: min, low: 2, high: 120, decimals: 1}
    contents:
      - id: "1"
        title: {vi: Một, en: One}
        points: 10
        criteria:
          - {id: "1.1", title: {vi: Một, en: One}, points: 10, rule: trial.reply, with: {target: 10}, from: {actual: m}}
    """
