"""The year of an emulation bloc in a browser, and `covenant_rules` over HTTP.

Start at `urls.py`. A request passes `middleware.py`, and reaches a page in `views/` or, from a program, `api/`.
A page reads what was sent with `forms/`, writes through `services/`, and shows in `templates/` what `state/` computes
from the tables of `models.py`. `wording.py` prints titles and numbers, and `advice.py` rewords diagnostics.

The process starts in `command.py` and `serving.py`, or in `wsgi.py`, with the `settings.py` that `environment.py`
supplies. `management/` has the commands for operators, and `storage/` upgrades and backs up the database.
"""
