"""The one door from the engine to the writers: how a result shows itself to a program or a notebook.

`Standings` and `Conclusions` import it when a method such as `to_dict` or `_repr_html_` is first called.
"""

from covenant_rules.output.data.rows import card_row
from covenant_rules.output.data.standings import conclusions_data, json_text, standings_data
from covenant_rules.output.html.notebook import conclusions_block, standings_table
from covenant_rules.output.terminal.result_lines import result_lines
from covenant_rules.output.wording.awards import Explanations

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
