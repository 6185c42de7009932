"""How large a table of reports may be.

The limits leave room above two sizes: 3,321 communes x 100 figures x 2 stages, one a row with a note
(664,200 rows, 3.3 million cells, about 60 MB of CSV), and 5,000 officials x 12 months x 10 tasks
(600,000 rows, 4.8 million cells, about 220 MB of worksheet XML).
"""

MAX_ROWS = 1_048_576  # as in Excel
# A record holds all files of a year as one CSV: 960,000 lines for each stage of the 5,000 officials.
MAX_LINES = 2_500_000
MAX_COLUMNS = 16_384  # as in Excel
MAX_CELLS = 10_000_000
# An ods file says in a few bytes that a row stands there a million times.
MAX_REPEATED_ROWS = 50_000
MAX_REPEATED_CELLS = 1_000_000
MAX_TEXT_BYTES = 150_000_000
# Of a table with one figure or task in each row, whose plain rows are never held as cells.
# 50,000 officials x 12 months x 10 tasks are 6 million rows: 360 MB, or twice that with long names.
MAX_PLAIN_LINES = 15_000_000
MAX_PLAIN_BYTES = 1_000_000_000
MAX_ZIP_BYTES = 100_000_000
MAX_UNPACKED_BYTES = 500_000_000
# Beyond this size a file may unpack only to a multiple of its own, so that a small one cannot fill the memory.
ALWAYS_UNPACKED_BYTES = 100_000_000
MAX_COMPRESSION_RATIO = 100
MEGABYTE = 1_000_000
