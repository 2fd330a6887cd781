"""as_guest.py VERSION SCRIPT ARGUMENT...: runs a script in Pyodide as the image's Python of that version would.

The image's standard library and pip are at their own paths in Pyodide's file system. This replaces Pyodide's standard
library with them and presents the system as Debian on amd64, so that pip imports the modules and compiles the regular
expressions that it does in a container.
"""

import os
import sys
from importlib.machinery import BuiltinImporter, FrozenImporter, ModuleSpec, PathFinder
from types import ModuleType

MULTIARCH = "x86_64-linux-gnu"
MINOR = f"{sys.version_info.major}.{sys.version_info.minor}"
LIBRARY = f"/usr/lib/python{MINOR}"

# What the image's Python has imported when a script starts, apart from built-in and frozen modules.
AT_START = {"encodings", "encodings.aliases", "encodings.utf_8", "__main__"}


class Extensions:
    """Gives Pyodide's built-in module in place of one of the image's shared libraries, under that library's name."""

    @staticmethod
    def find_spec(name: str, path: object = None, target: object = None) -> ModuleSpec | None:
        file = f"{LIBRARY}/lib-dynload/{name}.{sys.implementation.cache_tag}-{MULTIARCH}.so"
        if not os.path.isfile(file):
            return None
        spec = ModuleSpec(name, Extensions, origin=file)
        spec.has_location = True
        return spec

    @staticmethod
    def create_module(spec: ModuleSpec) -> ModuleType:
        if spec.name not in sys.builtin_module_names:
            raise ImportError(f"Pyodide has no {spec.name}", name=spec.name)
        module = BuiltinImporter.create_module(ModuleSpec(spec.name, BuiltinImporter))
        module.__spec__ = spec
        return module

    exec_module = staticmethod(BuiltinImporter.exec_module)


def become_guest(version: str) -> None:
    for name, module in list(sys.modules.items()):
        origin = getattr(getattr(module, "__spec__", None), "origin", None)
        is_part_of_python = origin in ("built-in", "frozen") and not name.startswith("importlib")
        if (name not in AT_START and not is_part_of_python) or Extensions.find_spec(name):
            del sys.modules[name]
    sys.modules["encodings"].__path__ = [f"{LIBRARY}/encodings"]
    sys.modules["encodings"]._cache.clear()
    sys.meta_path[:] = [Extensions, BuiltinImporter, FrozenImporter, PathFinder]
    sys.path[:] = [LIBRARY, f"/usr/local/lib/python{MINOR}/dist-packages"]

    sys.version = f"{version} {sys.version.partition(' ')[2]}"
    sys.platform = "linux"
    sys.implementation._multiarch = MULTIARCH
    sys.prefix = sys.base_prefix = sys.exec_prefix = sys.base_exec_prefix = "/usr"
    sys.executable = sys._base_executable = "/usr/bin/python3"
    os.uname = lambda: os.uname_result(("Linux", "guest", "6", "", "x86_64"))
    os.confstr = lambda name: "glibc 2.41"
    for name in ("_PYTHON_SYSCONFIGDATA_NAME", "_PYTHON_HOST_PLATFORM"):
        os.environ.pop(name, None)


become_guest(sys.argv[1])
del sys.argv[:2]
with open(sys.argv[0], "rb") as script:
    exec(compile(script.read(), sys.argv[0], "exec"), {"__name__": "__main__"})
