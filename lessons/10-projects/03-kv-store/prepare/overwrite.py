"""Figure 8 of the Raft paper, on three nodes: an entry of an earlier term reaches a majority, and is then overwritten."""

from cluster import Cluster

NODES = 3


def run(cluster: Cluster) -> None:
    cluster.call("put", "x")
    cluster.wait(10)
    first = cluster.leader()
    rival, voter = cluster.others(first)

    cluster.isolate(first)
    cluster.send("append", "x", [first], retry=False)
    cluster.wait(2, only=[first])

    if cluster.elect(rival, voter):
        cluster.isolate(rival)
        cluster.send("append", "x", [rival], retry=False)
        cluster.wait(2, only=[rival])

    if cluster.elect(first, voter):
        cluster.wait(20, only=[first, voter])

    cluster.elect(rival, voter)
    cluster.call("get", "x", rival, voter)
