"""Gives a virtual environment a copy of the system's pip.

Python's own ensurepip installs a wheel. That would be a second pip in the image, without stand-ins, and compiling it takes the VM minutes.
"""

import os
import subprocess
import sys
import sysconfig
from glob import glob

SYSTEM = f"/usr/local/lib/python{sysconfig.get_python_version()}/dist-packages"
PARTS = ("pip", "pip-*.dist-info", "_pip_*.py")


def version() -> str:
    for folder in glob("pip-*.dist-info", root_dir=SYSTEM):
        return folder.removeprefix("pip-").removesuffix(".dist-info")
    raise RuntimeError(f"pip was removed from {SYSTEM}, and this image has no other copy.")


def bootstrap(*, root: str | None = None, **_options: object) -> None:
    """The other options of Python's ensurepip change nothing: there is one version, and it gets all three commands."""
    if root is not None:
        raise ValueError("This image's ensurepip cannot install below another root.")
    pip, site = f"pip-{version()}", sysconfig.get_path("purelib")
    if os.path.isdir(f"{site}/pip"):
        print(f"Requirement already satisfied: pip in {site}")
        return
    subprocess.run(["/bin/cp", "-R", *(path for part in PARTS for path in glob(f"{SYSTEM}/{part}")), site], check=True)
    # The kernel splits a #! line at a space, so such a path goes through the shell.
    shebang = f'#!/bin/sh\n"exec" "{sys.executable}" "$0" "$@"' if " " in sys.executable else f"#!{sys.executable}"
    for suffix in ("", "3", sysconfig.get_python_version()):
        command = f"{sysconfig.get_path('scripts')}/pip{suffix}"
        with open(command, "w") as file:
            file.write(f"{shebang}\nimport _pip_start\n\n_pip_start.main()\n")
        os.chmod(command, 0o755)
    print(f"Successfully installed {pip}")
