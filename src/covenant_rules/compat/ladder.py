"""The warning that release 666de8e8 told authors of plugins to name in their settings of pytest."""


class RemovedInApi2Warning(DeprecationWarning):
    """Something of `covenant_rules.plugin` that API 2 will not have."""
