"""Downloads the source distribution of NAME VERSION into the current folder and checks it against the index's hash.

`pip download --no-binary` would run the package's build. This takes only pip's index, proxy and certificates.
"""
import hashlib
import html
import re
import sys
from urllib.parse import unquote, urldefrag, urljoin

from pip._internal.commands import create_command

name, version = sys.argv[1:]
pip = create_command("download")
options, _ = pip.parse_args([])
session = pip._build_session(options)

for index in [options.index_url, *options.extra_index_urls]:
    page = session.get(f"{index.rstrip('/')}/{name}/", headers={"Accept": "text/html"})
    for link in re.findall(r'href="([^"]+)"', page.text if page.ok else ""):
        address, fragment = urldefrag(urljoin(page.url, html.unescape(link)))
        file = unquote(address).rsplit("/", 1)[-1]
        if not file.endswith((f"-{version}.tar.gz", f"-{version}.zip")):
            continue
        response = session.get(address, headers={"Accept-Encoding": "identity"}, stream=True)
        response.raise_for_status()
        content = response.raw.read(decode_content=False)
        if fragment != f"sha256={hashlib.sha256(content).hexdigest()}":
            sys.exit(f"{file} does not have the SHA-256 that pip's index gives")
        with open(file, "wb") as out:
            out.write(content)
        sys.exit()
sys.exit("pip's index has no source distribution of it")
