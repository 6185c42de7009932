"""Keep long answers in temporary files, so that a slow reader holds neither a thread nor the results."""

from __future__ import annotations

from contextlib import ExitStack
from tempfile import TemporaryFile
from threading import Lock
from typing import IO

from django.http import FileResponse, HttpResponse, StreamingHttpResponse

Response = HttpResponse | StreamingHttpResponse

MAX_BYTES_IN_MEMORY = 8 * 2**20
# The answer to a million scores takes 600 MB, and the next request may start while it is read.
MAX_STORED_BYTES = 2**30
# Each write lets other threads run, and then has to wait for them.
WRITE_BUFFER_BYTES = 2**20


class StoredAnswers:
    """The files of answers. The web server closes each, and so deletes it, when it is sent or its connection ends."""

    def __init__(self) -> None:
        self._sizes: dict[IO[bytes], int] = {}
        self._lock = Lock()

    def has_room(self) -> bool:
        """Say whether the open files leave room for another."""
        with self._lock:
            self._forget_closed()
            return sum(self._sizes.values()) < MAX_STORED_BYTES

    def store_if_long(self, response: Response) -> Response:
        """Return a short response as it is, and a long or streamed one from a file."""
        if isinstance(response, HttpResponse) and len(response.content) <= MAX_BYTES_IN_MEMORY:
            return response

        with ExitStack() as on_failure:
            file = on_failure.enter_context(TemporaryFile(buffering=WRITE_BUFFER_BYTES))
            file.writelines(response)
            size = file.tell()
            file.seek(0)
            on_failure.pop_all()  # all is written, so the file stays open for the response
        with self._lock:
            self._forget_closed()
            self._sizes[file] = size

        stored = FileResponse(file, status=response.status_code, content_type=response["Content-Type"])
        del stored["Content-Disposition"]  # On Windows it would name the temporary file.
        return stored

    def _forget_closed(self) -> None:
        self._sizes = {file: size for file, size in self._sizes.items() if not file.closed}
