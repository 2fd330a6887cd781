"""Five nodes without clients: the leader is cut off, and later killed."""

from cluster import Cluster

NODES = 5


def run(cluster: Cluster) -> None:
    first = cluster.leader()
    cluster.wait(25)
    first = cluster.leader()
    term = cluster.nodes[first].term
    cluster.wait(60)
    if not cluster.leads(first) or cluster.nodes[first].term != term:
        raise cluster.failed(f"{first} lost its leadership although nothing failed. Does it send heartbeats?")

    cluster.isolate(first)
    cluster.leader(*cluster.others(first))
    cluster.heal()
    second = cluster.leader()

    # Two pairs remain, and every message between them arrives twice. Neither is a majority.
    rest = cluster.others(second)
    cluster.kill(second)
    cluster.isolate(*rest[:2])
    for _ in range(60):
        cluster.release([packet for packet in cluster.in_flight if packet[0] > cluster.now])
        cluster.tick()
        for name in filter(cluster.leads, rest):
            raise cluster.failed(f"{name} became the leader, although it can reach only one of its four peers.")
    cluster.heal()
    cluster.leader()
    cluster.restart(second)
    cluster.leader()
