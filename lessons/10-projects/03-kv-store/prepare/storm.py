"""Five nodes on an unreliable network, with partitions and crashes at random."""

from cluster import Cluster

NODES = 5


def run(cluster: Cluster) -> None:
    cluster.unreliable = True
    for _ in range(5):
        cluster.load(30)
        cluster.isolate(*sorted({cluster.last_server, cluster.random.choice(cluster.names)}))
        cluster.load(50)
        cluster.heal()
        cluster.restart(cluster.random.choice(cluster.names))

    # Two of five are no majority, even with the leader among them.
    cluster.unreliable = False
    cluster.finish(*cluster.retries)
    leader = cluster.leader()
    minority = [leader, cluster.others(leader)[0]]
    cluster.isolate(*minority)
    cluster.send("append", "x", [leader], retry=False)
    cluster.wait(10, only=minority)
    cluster.call("get", "x", *cluster.others(*minority))
