"""A cluster whose assigned targets share a rule, and the page that states it."""

from .people import account, upload

PAGE = "setup/targets"
ROWS = {"better:1": "higher", "adds_up:1": "sum", "better:2": "lower"}


def open_cluster(words=""):
    head = account("truong-cum", (None, "board", ""))
    table = f"TT\tNội dung\tĐiểm\tCách chấm\n1\tTrồng rừng (ha)\t45\t{words}\n2\tHộ “nghèo” (%)\t55\t{words}"
    cluster = head.open_year("Cụm xã", covenant=upload("bang.csv", table))
    head.change("setup/units", {"names": "Xã A"})
    return head, cluster


def state(head, typed, page=PAGE):
    return head.change(head.submit(page, typed | {"preview": ""}))
