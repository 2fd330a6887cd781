"""pip, with a start that suits an emulated processor.

Half of what `pip install` costs there goes by before it does anything: it compiles 220 regular expressions and looks for 470
modules in the folders of sys.path. Both come out the same each time, so prepare.py has written them down when the image was
built. Later pip asks 160 times for a module that no system has here, and Python looks through all folders each time; that it is not
there is written down as well. What the table does not know goes the usual way, and so does everything when Python or pip are
not those it was made with.
"""

import atexit
import gc
import marshal
import os
import sys

TABLE = "/usr/local/libexec/drydock/pip-start"
INDEX = ("python.lab", 80)


def main():
    # What pip makes in its short life fits into memory; to look for what could be freed costs more than it gives.
    gc.set_threshold(100_000, 50, 100)
    table = read_table(TABLE)
    if table:
        patterns, modules, absent = table
        # The table names the system's pip, which must not mix with a virtual environment's.
        if sys.prefix == sys.base_prefix or not __file__.startswith(sys.prefix):
            sys.meta_path.insert(0, Finder(modules))
        use_patterns(patterns)
        for name in absent:
            sys.modules.setdefault(name, None)  # Python's own way to say that an import fails

    from pip._internal.cli.main import main

    lacking = Lacking()
    status = main()
    while lacking.muted:
        lacking.muted = False
        lacking.errors.clear()
        status = main()
    lacking.explain()
    if status and (stand_in := sys.modules.get("_drydock_stand_in")):
        stand_in.explain_pip("\n".join(lacking.errors))
    # A process's memory goes with it; to take Python's world apart object by object is a second's work.
    atexit._run_exitfuncs()
    try:
        sys.stdout.flush()
        sys.stderr.flush()
    finally:
        os._exit(status)


class Lacking:
    """
    What the index does not have. Most courses pin versions that python.lab lacks, and "no matching distribution" then reads as if the version
    did not exist. So the page is asked for words. If stand-ins are on, it answers with the versions that there are; pip's error is
    left out, and pip runs again with substitutes.
    """

    def __init__(self):
        import logging  # only now: pip must be the first to make its loggers

        self.words = []
        self.errors: list[str] = []
        self.stand_ins = None
        self.muted = False
        for name, filter in (("resolution.resolvelib.factory", self.hear), ("cli.base_command", self.hear_end)):
            logging.getLogger("pip._internal." + name).addFilter(filter)

    def hear(self, record):
        message = str(record.msg)
        self.errors.append(message)
        if self.muted or "--no-index" in sys.argv:
            return not self.muted
        if message.startswith("Could not find a version that satisfies the requirement") and record.args:
            requirement = str(record.args[0]).split(" (from ")[0]
        elif message.startswith("Cannot install ") and "conflicting dependencies" in message:
            requirement = ""  # pip does not say which
        else:
            return True
        self.failed(requirement)
        return not self.muted

    def hear_end(self, record):
        self.errors.append(f"{record.getMessage()} {record.exc_info}")
        if not (self.muted or self.stand_ins or "--no-index" in sys.argv) and "DO NOT MATCH THE HASHES" in record.getMessage():
            self.failed("")
        return not self.muted

    def failed(self, requirement: str) -> None:
        words, versions = ask(requirement)
        if versions and not self.stand_ins:
            from _pip_stand_ins import StandIns

            self.stand_ins = StandIns(versions, INDEX[0], report)
            self.muted = True
        elif versions and self.stand_ins.loosen():
            self.muted = True
        elif requirement:
            self.words.append(words)

    def explain(self):
        for words in self.words:
            print(words, file=sys.stderr)


def ask(requirement):
    """What the page says of a requirement that its index cannot meet; all versions by package, if one may stand in for another."""
    answer = request("GET", "/lacking", requirement=requirement)
    unanswered = f"python.lab, the package index in this sandbox, does not have {requirement}. curl http://python.lab/ lists all."
    return answer.get("words", unanswered), answer.get("standIns")


def report(name: str, asked: str, answered: str) -> None:
    request("POST", "/stand-ins", name=name, asked=asked, answered=answered)


def request(method: str, path: str, **query: str) -> dict:
    """The page's response; empty if there is none."""
    import json
    from http.client import HTTPConnection, HTTPException
    from urllib.parse import urlencode

    try:
        connection = HTTPConnection(*INDEX, timeout=60)
        connection.request(method, f"{path}?{urlencode(query)}")
        return dict(json.load(connection.getresponse()))
    except (OSError, HTTPException, ValueError, TypeError):
        return {}


def read_table(path):
    """The patterns, modules and absent modules; None when there is no table, or it was made with another Python or pip."""
    try:
        with open(path, "rb") as file:
            # not load(): that asks the file for each number of the 22,000 on its own, which takes eight times as long
            python, pip, patterns, modules, absent = marshal.loads(file.read())
        return (patterns, modules, absent) if python == sys.version.partition(" ")[0] and os.path.isdir(pip) else None
    except (OSError, ValueError, EOFError, TypeError):
        return None


def use_patterns(patterns):
    import _sre
    from re import _compiler

    usual = _compiler.compile

    def compile(pattern, flags=0):
        try:
            known = patterns.get((pattern, int(flags)))
        except TypeError:
            known = None
        return _sre.compile(pattern, *known) if known else usual(pattern, flags)

    _compiler.compile = compile


def bytecode_of(source):
    folder, _, name = source.rpartition("/")
    return f"{folder}/__pycache__/{name[:-3]}.{sys.implementation.cache_tag}.pyc"


class Finder:
    """Finds modules by the table: their file, and whether they are packages."""

    def __init__(self, modules):
        from importlib.machinery import ExtensionFileLoader, ModuleSpec, SourceFileLoader

        class Loader(SourceFileLoader):
            """Takes bytecode that is not to be checked against its source as it is. Anything else goes the usual way."""

            def get_code(self, name):
                try:
                    data = self.get_data(bytecode_of(self.path))
                    if data[4:8] == b"\1\0\0\0":
                        return marshal.loads(memoryview(data)[16:])
                except (OSError, ValueError, EOFError, TypeError):
                    pass
                return super().get_code(name)

        self.modules = modules
        self.spec = ModuleSpec
        self.loaders = {True: Loader, False: ExtensionFileLoader}

    def find_spec(self, name, path=None, target=None):
        known = self.modules.get(name)
        if known is None:
            return None
        file, package = known
        source = file.endswith(".py")
        spec = self.spec(name, self.loaders[source](name, file), origin=file, is_package=package)
        spec.has_location = True
        if source:
            spec.cached = bytecode_of(file)
        if package:
            spec.submodule_search_locations.append(file.rpartition("/")[0])
        return spec
