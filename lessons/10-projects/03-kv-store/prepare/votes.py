"""Two candidates ask for a vote in the same term, and the voter restarts in between."""

from cluster import Cluster

NODES = 3


def run(cluster: Cluster) -> None:
    first, second, voter = cluster.random.sample(cluster.names, 3)
    requests = {}
    for candidate in (first, second):
        cluster.isolate(*cluster.others(candidate, voter))
        node = cluster.nodes[candidate]
        cluster.tick(candidate)
        term = node.term
        cluster.favour(candidate, voter, lambda node=node, term=term: node.term > term)
        requests[candidate] = cluster.take(candidate)

    for candidate in (first, second):
        cluster.isolate(*cluster.others(candidate, voter))
        cluster.release(requests[candidate])
        cluster.wait(4, lambda candidate=candidate: cluster.leads(candidate), [voter, candidate])
        cluster.take(candidate)
        cluster.restart(voter)
    cluster.heal()
    cluster.leader()
