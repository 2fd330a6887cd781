import argparse

import ensurepip

parser = argparse.ArgumentParser(prog="python -m ensurepip")
parser.add_argument("--version", action="version", version=f"pip {ensurepip.version()}")
for names in (["-U", "--upgrade"], ["-v", "--verbose"], ["--default-pip"], ["--altinstall"], ["--user"]):
    parser.add_argument(*names, action="store_true", help="has no effect in this image")
parser.parse_args()
ensurepip.bootstrap()
