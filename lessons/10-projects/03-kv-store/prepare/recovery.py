"""Three nodes with clients. Nodes are killed and restarted, sometimes all at once."""

from cluster import Cluster

NODES = 3


def run(cluster: Cluster) -> None:
    cluster.call("put", "x")
    write = cluster.send("append", "x")
    cluster.finish(write)
    cluster.restart(*cluster.names)
    cluster.call("get", "x")

    # A copy of the append arrives after the restart.
    cluster.post(cluster.leader(), None, write.request(), 1)
    cluster.wait(10)
    cluster.call("get", "x")

    # Of the two nodes that have a write, one restarts and the other dies.
    leader = cluster.leader()
    behind, current = cluster.others(leader)
    cluster.isolate(behind)
    cluster.call("append", "x", leader, current)
    cluster.kill(leader)
    cluster.restart(current)
    cluster.heal()
    cluster.call("get", "x", behind, current)
    cluster.restart(leader)

    # A deposed leader's entries are replaced. It restarts, and leads again.
    cluster.call("get", "x")
    leader = cluster.leader()
    cluster.isolate(leader)
    cluster.send("append", "x", [leader], retry=False)
    cluster.wait(2, only=[leader])
    cluster.call("append", "x", *cluster.others(leader))
    cluster.heal()
    cluster.call("append", "x")
    cluster.wait(15)
    cluster.restart(leader)
    voter = cluster.others(leader)[0]
    cluster.elect(leader, voter)
    cluster.call("get", "x", leader, voter)
    cluster.heal()

    for _ in range(2):
        cluster.load(35)
        victim = cluster.last_server
        cluster.kill(victim)
        cluster.load(45)
        cluster.restart(victim)
