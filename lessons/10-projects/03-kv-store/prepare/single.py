"""One node, one client and no faults."""

from cluster import Cluster

NODES = 1


def run(cluster: Cluster) -> None:
    for kind in ("get", "append", "get", "put", "get", "append", "append", "get"):
        cluster.call(kind, "x")
    cluster.load(40, clients=1)
