"""Why the operating system refused a file, in the reader's language."""

from __future__ import annotations

import errno

from covenant_rules._common.language import Text, word

# The values are keys of `catalogue/files.toml`.
_KEYS_BY_ERRNO = {
    errno.ENOENT: "no_folder",
    errno.ENOTDIR: "no_folder",
    errno.EACCES: "forbidden",
    errno.EPERM: "forbidden",
    errno.EROFS: "read_only",
    errno.EISDIR: "is_folder",
    errno.EEXIST: "taken",
    errno.ENOSPC: "full",
    errno.EDQUOT: "full",
    errno.EFBIG: "too_large",
    errno.ENAMETOOLONG: "long_name",
}


def system_reason(error: OSError) -> Text:
    """Return the reason for *error* in both languages; a rare one keeps the system's own message."""
    key = _KEYS_BY_ERRNO.get(error.errno or 0)
    return word(f"files.{key}") if key else Text.same(error.strerror or str(error))
