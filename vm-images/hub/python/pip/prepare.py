"""prepare.py TABLE: writes what _pip_start.py starts from, the regular expressions and modules of an install.

Runs in the build, through as_guest.py, with the standard library and the pip of the image. The table is a marshalled tuple:
Python's version, the folder of pip's metadata, {(pattern, flags): the further arguments of _sre.compile},
{module: (file, whether it is a package)}, [module that is not there].
"""

import sys

before = set(sys.modules)  # what Python itself starts with; what is imported next is part of an install too

import importlib.util
import marshal
import os
import re
import tempfile
import zipfile
from importlib.machinery import PathFinder
from re import _compiler


class Recorder:
    """Python's _sre, with the arguments of its last compile."""

    def __init__(self, real):
        self.real = real

    def __getattr__(self, name):
        return getattr(self.real, name)

    def compile(self, *words):
        self.words = words
        return self.real.compile(*words)


def record_patterns(run):
    patterns = {}
    usual, recorder = _compiler.compile, Recorder(_compiler._sre)

    def compile(pattern, flags=0):
        compiled = usual(pattern, flags)
        if isinstance(pattern, (str, bytes)):
            _, all_flags, code, groups, index, names = recorder.words
            patterns[pattern, int(flags)] = int(all_flags), code, int(groups), dict(index), tuple(names)
        return compiled

    _compiler._sre, _compiler.compile = recorder, compile
    try:
        run()
    finally:
        _compiler._sre, _compiler.compile = recorder.real, usual
    return patterns


def install():
    """As a student's install, of a wheel with nothing in it."""
    from pip._internal.cli.main import main

    with tempfile.TemporaryDirectory() as folder:
        with zipfile.ZipFile(f"{folder}/nothing-1-py3-none-any.whl", "w") as wheel:
            files = {
                "METADATA": "Metadata-Version: 2.1\nName: nothing\nVersion: 1\n",
                "WHEEL": "Wheel-Version: 1.0\nGenerator: drydock\nRoot-Is-Purelib: true\nTag: py3-none-any\n",
                "RECORD": "".join(f"nothing-1.dist-info/{name},,\n" for name in ("METADATA", "WHEEL", "RECORD")),
            }
            for name, text in files.items():
                wheel.writestr(f"nothing-1.dist-info/{name}", text)
        requirements = f"{folder}/requirements.txt"
        with open(requirements, "w") as file:
            file.write("nothing>=1\n")
        if main(["install", "--quiet", "--no-index", "--find-links", folder, "--target", f"{folder}/target", "-r", requirements]):
            sys.exit("pip does not install a wheel with nothing in it")


def compare(patterns):
    import _sre

    for (pattern, flags), words in patterns.items():
        re.purge()
        # patterns are equal when what they were compiled to is
        if _sre.compile(pattern, *words) != re.compile(pattern, flags):
            sys.exit(f"not what Python makes of it: {pattern!r}")


# What stands for "no upper limit" in a 64-bit Python. Pyodide is 32-bit, and has a smaller number.
GUEST_MAXREPEAT = 2**32 - 1


def for_guest(patterns):
    """With plain integers: the compiler's named constants cannot be written down."""
    return {
        key: (flags, [GUEST_MAXREPEAT if word is _compiler.MAXREPEAT else int(word) for word in code], *groups)
        for key, (flags, code, *groups) in patterns.items()
    }


# An install imports these too, but they are, or need, extension modules that Pyodide lacks.
NOT_IN_PYODIDE = [
    *("_hashlib", "_lzma", "lzma", "_ssl", "ssl", "_uuid", "termios", "pip._vendor.urllib3.util.ssltransport"),
    *(f"pip._vendor.truststore{part}" for part in ("", "._api", "._openssl", "._ssl_constants")),
]


def locate(name):
    """The spec of a module, without importing it or its package."""
    package = name.rpartition(".")[0]
    if not package:
        return importlib.util.find_spec(name)
    spec = locate(package)
    return spec and PathFinder.find_spec(name, spec.submodule_search_locations)


def files_of_modules():
    modules = {}
    specs = {name: getattr(module, "__spec__", None) for name, module in sys.modules.items()}
    for name, spec in (specs | {name: locate(name) for name in NOT_IN_PYODIDE}).items():
        if name not in before and spec and spec.name == name and spec.has_location and os.path.isfile(spec.origin or ""):
            modules[name] = spec.origin, spec.submodule_search_locations is not None
    return modules


# By PEP 600 a distributor may bring this module, to say which wheels of the name "manylinux" fit. Debian does not.
OPTIONAL = ["_manylinux"]

patterns = record_patterns(install)
compare(patterns)
modules = files_of_modules()
absent = [name for name in OPTIONAL if importlib.util.find_spec(name) is None]

import pip

metadata = f"{os.path.dirname(os.path.dirname(pip.__file__))}/pip-{pip.__version__}.dist-info"
if not os.path.isdir(metadata):
    sys.exit(f"pip has no metadata in {metadata}")
with open(sys.argv[1], "wb") as file:
    marshal.dump((sys.version.partition(" ")[0], metadata, for_guest(patterns), modules, absent), file)
print(f"pip's start: {len(patterns)} regular expressions, {len(modules)} modules, {os.stat(sys.argv[1]).st_size} bytes")
