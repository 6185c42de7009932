"""The scoring table of an office, blank or filled in: its columns, and what each row prints."""
