"""Removes the signatures from the jars that the arguments name."""

import sys
from zipfile import ZipFile

for path in sys.argv[1:]:
    with ZipFile(path) as jar:
        entries = [(entry, jar.read(entry)) for entry in jar.infolist()]
    with ZipFile(path, "w") as jar:
        for entry, content in entries:
            if not entry.filename.endswith((".SF", ".DSA", ".RSA")):
                jar.writestr(entry, content)
