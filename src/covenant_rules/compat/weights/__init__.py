"""The proof of release 666de8e8 of the best and worst place that weights within limits can give."""
