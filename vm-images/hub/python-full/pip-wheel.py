"""pip-wheel.py FOLDER: packs this image's pip as the wheel that `python -m venv` installs.

A virtual environment's pip then has its bytecode, explains missing packages and uses stand-ins, as the system's does.
"""

import importlib.metadata
import pathlib
import sys
import zipfile

pip = importlib.metadata.distribution("pip")
site = pathlib.Path(pip.locate_file(""))
info = f"pip-{pip.version}.dist-info"
paths = [path for folder in ("pip", info) for path in sorted((site / folder).rglob("*")) if path.is_file()]
files: dict[str, bytes] = {str(path.relative_to(site)): path.read_bytes() for path in paths}

# The table of modules names the system's pip, which must not mix with a copy that may be upgraded.
start, use_table = (site / "_pip_start.py").read_bytes(), b"sys.meta_path.insert(0, Finder(modules))"
if use_table not in start:
    sys.exit("_pip_start.py has changed")
files["_pip_start.py"] = start.replace(use_table, b"pass")
files[f"{info}/entry_points.txt"] = b"[console_scripts]\npip = _pip_start:main\npip3 = _pip_start:main\n"
files[f"{info}/RECORD"] = "".join(f"{name},,\n" for name in files).encode()

folder = pathlib.Path(sys.argv[1])
folder.mkdir(exist_ok=True)
with zipfile.ZipFile(folder / f"pip-{pip.version}-py3-none-any.whl", "w") as wheel:
    for name, content in files.items():
        wheel.writestr(zipfile.ZipInfo(name), content)
