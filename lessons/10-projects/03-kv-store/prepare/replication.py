"""Three nodes with clients, while links are cut and messages are lost, repeated, delayed and overtaken. No node restarts."""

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

    # Copies of all messages are held back. They arrive in reverse, just before the leader is cut off.
    leader = cluster.leader()
    old = []
    for _ in range(25):
        cluster.load(1)
        old += [packet for packet in cluster.in_flight if packet[2] and packet[0] > cluster.now]
    cluster.take(leader)
    cluster.note("old messages arrive again")
    cluster.release(reversed(old))
    cluster.tick(*cluster.others(leader))
    cluster.isolate(leader)
    cluster.call("get", "x", *cluster.others(leader))
    cluster.heal()

    for turn in range(4):
        cluster.unreliable = turn >= 2
        cluster.load(25)
        cluster.isolate(cluster.random.choice([cluster.last_server, *cluster.names]))
        cluster.load(45)
        cluster.heal()
