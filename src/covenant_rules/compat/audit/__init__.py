"""The command `audit` of release 666de8e8: printed figures held against arithmetic."""
