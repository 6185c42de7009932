"""`covenant-rules check --prove`: the diagnostics of covenants, and the proofs of their invariants."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Literal

from covenant_rules._analysis.proofs.proof import Proof, prove
from covenant_rules._common.diagnostics import Diagnostic, Severity, SpecError, is_remark
from covenant_rules._common.language import Language, say
from covenant_rules._common.progress import track_progress
from covenant_rules._engine.rules.registry import Registry
from covenant_rules._explain.results.data import json_document
from covenant_rules._load.loader import load
from covenant_rules._office.cli.screen import CLEAN, ERRORS, fitted, show, show_remarks, write


def show_with_proofs(
    paths: Sequence[Path],
    problems: Sequence[Diagnostic],
    registry: Registry,
    undirected: Sequence[str],
    language: Language,
    format: Literal["text", "json"],  # noqa: A002
) -> int:
    """Show the *problems* that `check` found and the proof of each covenant; return the exit code.

    A proof is None for a covenant that does not load, and `refuted` if one of its claims is false.
    """
    proofs = dict(_proofs(paths, registry, undirected))
    if format == "json":
        documents = [_proof_data(path, proof) for path, proof in proofs.items()]
        diagnostics = [problem.to_dict() for problem in problems]
        write(json_document({"diagnostics": diagnostics, "proofs": documents}))
    else:
        if proofs and all(map(is_remark, problems)):
            # Only remarks are left. `show` would also say "No errors", which would read oddly above a refuted claim.
            show_remarks(problems, language)
        else:
            show(problems, language)
        texts = (_proof_text(path, proof, language) for path, proof in proofs.items())
        write("\n".join(map(fitted, texts)))
    has_errors = any(problem.severity is Severity.ERROR for problem in problems)
    is_refuted = any(proof is not None and proof.refuted for proof in proofs.values())
    return ERRORS if has_errors or is_refuted else CLEAN


def _proofs(
    paths: Sequence[Path], registry: Registry, undirected: Sequence[str]
) -> Iterator[tuple[Path, Proof | None]]:
    """Yield the proof of each covenant; None for one that does not load, whose errors `check` has found."""
    for path in track_progress(paths, "covenants"):
        try:
            bloc = load(path, registry=registry)
        except SpecError:
            yield path, None
        else:
            yield path, prove(bloc, undirected=undirected)


def _proof_data(path: Path, proof: Proof | None) -> dict[str, object]:
    if proof is None:
        return {"path": str(path), "verdict": None}
    return {"path": str(path), **proof.to_dict()}


def _proof_text(path: Path, proof: Proof | None, language: Language) -> str:
    text = say("proofs.not_loaded", language) if proof is None else proof.text(language)
    return f"{path}\n{text}\n"
