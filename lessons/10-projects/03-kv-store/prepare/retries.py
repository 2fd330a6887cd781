"""One node, and a network that loses, repeats and delays what the clients send."""

from cluster import Cluster

NODES = 1


def run(cluster: Cluster) -> None:
    cluster.unreliable = True
    cluster.load(250)
