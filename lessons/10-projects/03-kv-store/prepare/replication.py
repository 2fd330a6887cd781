"""Three nodes with clients, while links are cut. No node restarts."""

from cluster import Cluster

NODES = 3


def run(cluster: Cluster) -> None:
    cluster.call("put", "x")

    # A leader stalls, is replaced without noticing, and is then asked for a value that has changed.
    old = cluster.leader()
    cluster.isolate(old)
    cluster.call("put", "x", *cluster.others(old))
    cluster.send("get", "x", [old], retry=False)
    cluster.send("append", "x", [old], retry=False)
    cluster.wait(12)
    cluster.heal()
    cluster.call("get", "x")

    # A follower misses writes, and is the first to stand for election afterwards.
    leader = cluster.leader()
    behind, current = cluster.others(leader)
    cluster.isolate(behind)
    for _ in range(3):
        cluster.call("append", "x", leader, current)
    cluster.elect(behind, current)
    cluster.call("get", "x", behind, current)
    cluster.heal()

    for _ in range(5):
        cluster.load(25)
        cluster.isolate(cluster.random.choice([cluster.last_server, *cluster.names]))
        cluster.load(45)
        cluster.heal()
