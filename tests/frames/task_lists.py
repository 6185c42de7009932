"""A year of officials, and drawn lists of their tasks."""

import polars as pl

import covenant_rules as cr

NUMBERS = ("coefficient", "assigned", "done", "defects", "late")


def officials(*, registered=True):
    """Return a year of two halves with two lists, in which a fault takes a quarter and an eighth."""
    lines = [
        {"id": f"{name}-{share}", "award": "core.proportional", "with": {"target": 100, "exceed": "stop"}, "from": {"actual": f"{name}.{share}"}}
        for name, share in (("work", "quality"), ("work", "progress"), ("extra", "quality"))
    ]  # fmt: skip
    covenant = {
        "covenant": "thu", "edition": "2026", "title": "Công chức", "when_missing": "pending",
        "rounding": {"decimals": 2, "mode": "half_up", "at": "total"},
        "ranking": {"method": "ordinal", "precision": "exact", "ties": "listed"},
        "periods": [{"id": "h1", "title": "Nửa đầu", "weight": 1}, {"id": "h2", "title": "Nửa sau", "weight": 1}],
        "tasks": {
            "work": {"title": "Việc chính", "each_fault": 25, "none_assigned": 0},
            "extra": {"title": "Việc thêm", "each_fault": 12.5, "none_assigned": 100},
        },
        "contents": [{"id": "1", "title": "Kết quả", "points": 100, "criteria": [
            {"id": "1.1", "title": "Chung", "points": 30, "graded": 0.25, "not_applicable": "full"},
            {"id": "1.2", "title": "Nhiệm vụ", "points": 70, "combine": "mean", "lines": lines},
        ]}],
    }  # fmt: skip
    units = [{"unit": f"u{n}", "title": f"Người thứ {n}"} for n in range(8)]
    return cr.load(covenant, registrations={"covenant": "thu", "units": units} if registered else None)


def drawn_rows(dice):
    marks = []
    tasks = []
    for unit in (f"u{n}" for n in range(8)):
        for period in ("h1", "h2"):
            marks.append({"unit": unit, "measure": f"1.1@{period}", "value": str(dice.randrange(121) / 4)})
            for name in ("work", "work", "work", "extra"):
                numbers = [dice.choice(["1", "0.5", "2.25", "0.1"]), *(str(dice.randrange(9)) for _ in range(4))]
                owner = {"unit": unit, "period": period, "list": name, "task": f"Việc {len(tasks)}"}
                tasks.append(owner | dict(zip(NUMBERS, numbers, strict=True)))
    return marks, tasks


def write(folder, **tables):
    for name, rows in tables.items():
        pl.DataFrame(rows, infer_schema_length=None).write_csv(folder / f"{name}.csv")
