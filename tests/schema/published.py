"""The JSON Schemas as they were last published. They are gzipped, since the four have over 80,000 lines."""

import gzip
import json
from functools import cache
from pathlib import Path

FOLDER = Path(__file__).parent / "v1"


@cache
def published(name):
    return json.loads(gzip.decompress((FOLDER / f"{name}.schema.json.gz").read_bytes()))


def publish(name, data):
    """Store *data* as the schema *name*. An equal one stays, since another zlib may pack it into other bytes."""
    file = FOLDER / f"{name}.schema.json.gz"
    if gzip.decompress(file.read_bytes()) != data:
        file.write_bytes(gzip.compress(data, mtime=0))
