"""Random bodies of rules in the shapes of real scoring tables, over the parameters of `rule_source.HEADER`."""

import re
import textwrap
from random import Random

# A word in capitals is replaced by one of its choices.
CHOICES = {
    "WORTH": ["0.5", "1", "2", "3"],
    "FEW": ["1", "2", "3", "5"],
    "MARK": ["30", "50", "80", "100"],
    "COUNT": ["done", "due"],
    "SIGN": [">=", ">", "<", "<=", "=="],
    "WHOLE": ["int", "math.floor", "math.ceil"],
    "RATE": ["share", "(done / due * 100 if due else 100)", "100 * ratio(done - due, due, if_zero=0)"],
    "TEST": [
        "hard", "not hard", "level == 'good'", "COUNT SIGN FEW", "RATE SIGN MARK", "done SIGN due", "done SIGN 0.8 * due",
        "0.5 * done + due SIGN 0", "due - done SIGN 0", "done + due SIGN FEW", "(done + due) / 2 SIGN FEW", "min(done, due) SIGN FEW",
        "min(share, 80) SIGN MARK", "MARK SIGN max(share, 50)", "(100 - share) / 10 SIGN FEW", "(3 if hard else 1) SIGN FEW",
        "(hard or (COUNT > FEW and share SIGN MARK))", "sum([hard, done > 2, share < 50]) SIGN 2",
        "due SIGN {'poor': 1, 'fair': 2, 'good': 5}[level]",
    ],
    "PART": [
        "(WORTH if TEST else 0)", "(3 if TEST else WORTH if TEST else 0)", "WORTH * COUNT", "WORTH * min(COUNT, FEW)",
        "min(WORTH * done + due, 4)", "max(5 - WORTH * COUNT, 0)", "WORTH * max(due - done, 0)", "(due - min(done, due))",
        "WORTH * max(COUNT - FEW, 0)", "WORTH * max(FEW - COUNT, 0)", "COUNT // FEW * WORTH", "0.1 * change", "WHOLE(change / 3)",
        "WORTH * WHOLE(max(RATE - MARK, 0) / 5)", "(WHOLE((80 - share) / 10) if share SIGN 80 else 0)", "WORTH * RATE / MARK",
        "(2 + (done - 1) * WORTH if done SIGN 1 else WORTH)", "{'poor': 0, 'fair': WORTH, 'good': 4}[level]",
        "(4 * min(done, due) / due if due else WORTH)", "(3 if due == 0 or done SIGN due else 2 * (done / due))",
        "(1 if due == 0 or due SIGN done else min((due - done) / due, 1))", "max(2 if hard else 0, WORTH if done > 2 else 0)",
        "max(done - math.floor(0.2 * due), 0)", "4 * min(max((share - 50) / 30, 0), 1)",
        "WORTH * sum([done > FEW, share SIGN MARK])", "min(WORTH + COUNT // FEW, 4)", "share / 3", "WORTH * (done + due)",
    ],
    "STATEMENT": [
        "earned += PART", "earned -= PART", "earned += PART", "earned -= PART", "if TEST:\n    earned -= PART",
        "if TEST:\n    return WORTH", "if TEST:\n    earned /= 2", "if TEST:\n    earned = min(earned, FEW)",
        "if earned SIGN FEW and hard:\n    earned = 8", "earned *= {'poor': 0.5, 'fair': 1, 'good': 2}[level]",
    ],
    "START": ["0", "5", "10", "PART", "PART"],
}  # fmt: skip


def body_of(seed):
    dice = Random(seed)
    body = "earned = START\n" + dice.randint(1, 3) * "STATEMENT\n" + "return max(earned, 0)\n"
    count = 1
    while count:
        body, count = re.subn(r"[A-Z]{3,}", lambda word: dice.choice(CHOICES[word[0]]), body)
    return textwrap.indent(body, "    ")
