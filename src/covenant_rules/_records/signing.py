"""Signatures of decision records: Ed25519 over a record's hash, by `cryptography` from the extra `sign`."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from importlib.util import find_spec
from types import ModuleType
from typing import Any

from attrs import frozen
lazy from cryptography.exceptions import InvalidSignature, UnsupportedAlgorithm

from covenant_rules._common.diagnostics import (
    CovenantError,
    Diagnostic,
    diagnostic,
    install_extra_advice,
)

ALGORITHM = "Ed25519"


class SigningError(CovenantError, ValueError):
    """A key cannot be used, or a signature does not stand."""


def new_keys() -> tuple[bytes, bytes]:
    """Return a new private key, which is not encrypted, and its public one, as the PEM text of two files.

    Raises:
        SigningError: the extra is missing.
    """
    serialization, ed25519 = _library()
    key = ed25519.Ed25519PrivateKey.generate()
    return (
        key.private_bytes(
            serialization.Encoding.PEM,
            serialization.PrivateFormat.PKCS8,
            serialization.NoEncryption(),
        ),
        key.public_key().public_bytes(
            serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
        ),
    )


def sign(record_hash: str, pem: bytes, shown: str) -> dict[str, str]:
    """Return the signature of *record_hash* by the private key in *pem*, as a record holds it.

    Raises:
        SigningError: the extra is missing, or *pem* holds no private Ed25519 key without password.
    """
    serialization, ed25519 = _library()
    key = _key(
        lambda: serialization.load_pem_private_key(pem, None), ed25519.Ed25519PrivateKey, shown
    )
    return {
        "algorithm": ALGORITHM,
        "key": key.public_key().public_bytes_raw().hex(),
        "value": key.sign(record_hash.encode()).hex(),
    }


@frozen
class PublicKey:
    """A public key, by which signatures are checked; *shown* is its file."""

    key: Any
    shown: str

    def check(
        self, record_hash: str, signature: Mapping[str, str] | None, file: str
    ) -> Diagnostic | None:
        """Return an error if the record in *file* is unsigned, signed by another key, or has a false *signature*."""
        if signature is None:
            return diagnostic("E721", file=file)
        own_key = self.key.public_bytes_raw().hex()
        if signature["key"] != own_key:
            signing_key = signature["key"][: len(own_key)]  # a forged one may be far longer
            return diagnostic("E722", file=file, key=self.shown, given=own_key, signed=signing_key)
        try:
            self.key.verify(bytes.fromhex(signature["value"]), record_hash.encode())
        except InvalidSignature, ValueError:
            return diagnostic("E723", file=file, key=self.shown)
        if signature["algorithm"] != ALGORITHM:
            return diagnostic("E723", file=file, key=self.shown)
        return None


def public_key(pem: bytes, shown: str) -> PublicKey:
    """Return the public key in *pem*.

    Raises:
        SigningError: the extra is missing, or *pem* holds no public Ed25519 key.
    """
    serialization, ed25519 = _library()
    key = _key(lambda: serialization.load_pem_public_key(pem), ed25519.Ed25519PublicKey, shown)
    return PublicKey(key, shown)


def signer_of(record_hash: str, signature: Mapping[str, str], file: str) -> str:
    """Return the public key that made *signature*, as the middle line of its PEM; empty without the extra.

    Raises:
        SigningError: the signature does not fit the key that it names.
    """
    if find_spec("cryptography") is None:
        return ""
    serialization, ed25519 = _library()
    broken = SigningError(diagnostic("E481", source=file))
    try:
        key = ed25519.Ed25519PublicKey.from_public_bytes(bytes.fromhex(signature["key"]))
    except ValueError:
        raise broken from None
    if PublicKey(key, file).check(record_hash, signature, file) is not None:
        raise broken
    pem: bytes = key.public_bytes(
        serialization.Encoding.PEM, serialization.PublicFormat.SubjectPublicKeyInfo
    )
    return pem.decode().splitlines()[1]


def _key(load: Callable[[], Any], kind: type, shown: str) -> Any:
    """Return the key that *load* reads, if it is of *kind*; the library refuses in many ways."""
    try:
        key = load()
    except ValueError, TypeError, UnsupportedAlgorithm:
        key = None
    if not isinstance(key, kind):
        word = "PRIVATE KEY" if "Private" in kind.__name__ else "PUBLIC KEY"
        raise SigningError(diagnostic("E724", file=shown, kind=word))
    return key


def _library() -> tuple[ModuleType, ModuleType]:
    try:
        from cryptography.hazmat.primitives import serialization  # noqa: PLC0415  (an extra)
        from cryptography.hazmat.primitives.asymmetric import ed25519  # noqa: PLC0415
    except ImportError as error:
        raise SigningError(diagnostic("E720", advice=install_extra_advice("sign"))) from error
    return serialization, ed25519
