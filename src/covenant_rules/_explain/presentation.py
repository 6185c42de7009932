"""The one door from the engine to the writers: how a result shows itself to a program or a notebook.

`Standings` and `Conclusions` import it when a method such as `to_dict` or `_repr_html_` is first called.
"""

from covenant_rules._explain.results.awards import Explanations
from covenant_rules._explain.results.data import conclusions_data, json_text, standings_data
from covenant_rules._explain.results.notebook import conclusions_block, standings_table
from covenant_rules._explain.results.result_lines import result_lines
from covenant_rules._explain.results.rows import card_row

__all__ = [
    "Explanations",
    "card_row",
    "conclusions_block",
    "conclusions_data",
    "json_text",
    "result_lines",
    "standings_data",
    "standings_table",
]
