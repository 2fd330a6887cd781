"""Compiles modules for the guest's Python, which has the same bytecode format as Pyodide's."""

import __future__

import importlib.util
import marshal
import warnings

UNCHECKED_HASH = (1).to_bytes(4, "little")  # the flags of PEP 552


def bytecode_of(path: str, source: bytes, lazy_annotations: bool) -> bytes | None:
    """The content of a .pyc file; None for a source that is not valid Python, which pip skips too."""
    flags = __future__.annotations.compiler_flag if lazy_annotations else 0
    try:
        with warnings.catch_warnings(action="ignore"):
            code = compile(source, path, "exec", flags=flags, dont_inherit=True)
    except (SyntaxError, ValueError, RecursionError):
        return None
    return importlib.util.MAGIC_NUMBER + UNCHECKED_HASH + importlib.util.source_hash(source) + marshal.dumps(code)
