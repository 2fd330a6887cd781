"""Usage: main.py FOLDER [--seed NUMBER] [--verbose]. FOLDER has scenario.py, and a folder of pipes for each node."""

import argparse
import random
import sys

from cluster import Cluster
from node import Failed

parser = argparse.ArgumentParser("kvcheck SCENARIO")
parser.add_argument("folder", help=argparse.SUPPRESS)
parser.add_argument("--seed", type=int, default=random.randrange(10_000), help="repeat an earlier run")
parser.add_argument("--verbose", action="store_true", help="print every message, and the nodes' error output")
options = parser.parse_args()

scenario: dict = {}
with open(f"{options.folder}/scenario.py") as file:
    exec(compile(file.read(), "scenario.py", "exec"), scenario)

try:
    cluster = Cluster(options.folder, scenario["NODES"], options.seed, options.verbose)
    scenario["run"](cluster)
    cluster.conclude()
except Failed as failure:
    print(*failure.details, f"{failure} (seed {options.seed})", sep="\n")
    sys.exit(1)
print(f"OK: {len(cluster.history)} operations in {cluster.now} ticks (seed {options.seed})")
