"""Classes and awards: who meets their conditions, and who of these gets a place in the quota."""

from __future__ import annotations
