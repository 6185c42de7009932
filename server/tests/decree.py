"""A small agency under Decree 335."""

from .people import account


def open_agency(leaders="Lan\nMinh"):
    """Return the head and a year with these *leaders*, and with the clerks An and Bình."""
    head = account("truong", (None, "board", ""))
    agency = head.open_year("Văn phòng", "nghi-dinh-335", edition="2025")
    for names, post in ((leaders, "lanh-dao"), ("An\nBình", "chuyen-mon")):
        if names:
            head.change("setup/units", {"names": names, "post": post})
    return head, agency


def month_of_work(month, done):
    """Return an official's form with all 30 common points, and with *done* tasks of ten."""
    task = {"task": "Hộ tịch", "coefficient": 1, "assigned": 10, "done": done}
    fields = {f"{column}:tasks:work@t{month}:0": value for column, value in task.items()}
    fields[f"note:tasks:work@t{month}"] = "theo sổ"
    for number, mark in enumerate(["5"] * 2 + ["2,5"] * 8, 1):
        fields |= {f"value:1.{number}@t{month}": mark, f"note:1.{number}@t{month}": "theo sổ"}
    return fields
