"""Runs pip with the guest's environment markers. Arguments: the guest's Python version, then pip's own.

--python-version and --platform only choose among a project's files. pip still evaluates the markers of dependencies for
the Python that runs it (pypa/pip#11664), and has no option for that.
"""
import runpy
import sys

from pip._vendor.packaging import markers

version = sys.argv.pop(1)
GUEST = {
    "implementation_name": "cpython",
    "implementation_version": f"{version}.0",
    "os_name": "posix",
    "platform_machine": "x86_64",
    "platform_python_implementation": "CPython",
    "platform_release": "0",
    "platform_system": "Linux",
    "platform_version": "0",
    "python_full_version": f"{version}.0",
    "python_version": version,
    "sys_platform": "linux",
}
markers.default_environment = GUEST.copy
runpy.run_module("pip", run_name="__main__")
