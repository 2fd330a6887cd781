"""A follower gets its leader's old messages again, and must then stand in for it."""

from cluster import Cluster

NODES = 3


def run(cluster: Cluster) -> None:
    cluster.call("put", "x")
    cluster.wait(10)
    leader = cluster.leader()
    follower, behind = cluster.others(leader)
    cluster.isolate(behind)

    old = []
    for _ in range(3):
        write = cluster.send("append", "x", [leader, follower])
        while not write.done and cluster.now < write.began + 50:
            cluster.tick(leader, follower)
            old += [packet for packet in cluster.in_flight if packet[1:3] == (follower, leader)]
        cluster.finish(write, only=[leader, follower])

    cluster.take(leader)
    cluster.note(f"{follower} gets old messages of {leader} again")
    cluster.release(reversed(old))
    cluster.tick(follower)
    cluster.isolate(leader)
    cluster.call("get", "x", follower, behind)
