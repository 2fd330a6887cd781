"""Names the stand-in in errors that its version of Python may cause. sitecustomize loads this in a stand-in only."""

import os
import sys
from types import TracebackType

# By the minor version of Python 3 that first lacked them. Docker Hub's images had setuptools up to 3.11.
REMOVED = {
    10: "formatter symbol",
    11: "binhex",
    12: "asynchat asyncore distutils imp pkg_resources setuptools smtpd",
    13: "aifc audioop cgi cgitb chunk crypt imghdr lib2to3 mailcap nis nntplib ossaudiodev pipes sndhdr spwd sunau telnetlib uu xdrlib",
}

ASKED = os.environ.get("DRYDOCK_STAND_IN_FOR", "")
STAND_IN = f"Note: this image is a stand-in for {ASKED}, and has Python 3.{sys.version_info.minor}."


def other_minor() -> int | None:
    """8 for python:3.8.10-slim; None if the tag names no minor version, or this one."""
    text = ASKED.removeprefix("python:3.").replace("-", ".").partition(".")[0]
    return int(text) if text.isdecimal() and int(text) != sys.version_info.minor else None


MINOR = other_minor()


class RemovedModules:
    """The last finder. A note on the exception also appears where gunicorn or Flask prints the traceback."""

    @staticmethod
    def find_spec(name: str, path: object = None, target: object = None) -> None:
        if not any(MINOR < since and name in names.split() for since, names in REMOVED.items()):
            return
        # importlib.util.find_spec must return None, and not raise
        caller = sys._getframe(1).f_back
        if caller is None or caller.f_code.co_name != "_find_and_load_unlocked":
            return
        error = ModuleNotFoundError(f"No module named {name!r}", name=name)
        error.add_note(f"{STAND_IN} {ASKED} has {name}, and this version does not. Update the package or code that imports it.")
        raise error


def may_be_version(error: BaseException, trace: TracebackType | None) -> bool:
    """Whether an installed package failed while it was imported, as packages do on a Python that is too new."""
    if isinstance(error, ModuleNotFoundError) or not isinstance(error, (ImportError, AttributeError, TypeError, AssertionError, SyntaxError)):
        return False
    importing = False
    while trace:
        frame, trace = trace.tb_frame, trace.tb_next
        if frame.f_code.co_name == "<module>" and frame.f_globals.get("__name__") != "__main__":
            importing = "-packages/" in str(frame.f_globals.get("__file__"))
    return importing


def report(kind: type[BaseException], error: BaseException, trace: TracebackType | None) -> None:
    if may_be_version(error, trace):
        error.add_note(f"{STAND_IN} That may be the cause: old packages fail on it, and unpinned ones are newer. Try current versions.")
    sys.__excepthook__(kind, error, trace)


def explain_pip(errors: str) -> None:
    """`errors`: what a failed pip has logged."""
    signs = ("exited with", "metadata generation failed", "failed to build", "different python", "backendunavailable")
    if MINOR is not None and any(sign in errors.lower() for sign in signs):
        print(
            f"{STAND_IN} That may be the cause: a release made for Python 3.{MINOR} may have no wheel for this version, "
            "and then often fails to build. Remove the package's pin, or choose a newer release.",
            file=sys.stderr,
        )


if MINOR is not None:
    sys.meta_path.append(RemovedModules)
    sys.excepthook = report
