// @tests-packs redis etcd nats
/** The Cluster panel's roles, from the real servers. */
import { afterEach, beforeAll, expect, test } from "vitest";
import type { Program } from "../../../src/shared/domain/program-probe";
import { etcd, nats, redis } from "../../../src/sandbox/cluster-state/systems/roles";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";
import { reports } from "./reports";

const guest = useGuest({ native: nativeIfPossible });
const { sh } = guest;
const RUN = "docker run -qd --network lab";
const roles = (program: Program<string>) =>
    expect.poll(async () => Object.values(await reports(guest, program)).sort(), { interval: 1_000, timeout: 300_000 });

beforeAll(async () => void (await sh("docker network create lab")));
afterEach(() => sh("docker rm -fv $(docker ps -aq)"));

test("Redis: a replica becomes a master, and a server with a password has no role", async () => {
    await sh(`${RUN} --name n1 redis:8; ${RUN} --name n2 redis:8 --replicaof n1 6379; ${RUN} redis:8 --requirepass x`);
    await roles(redis).toEqual(["", "master", "replica"]);
    await sh("docker exec n2 redis-cli replicaof no one");
    await roles(redis).toEqual(["", "master", "master"]);
});

test("etcd: two members have no leader once one has left the network", async () => {
    await sh(`for name in n1 n2; do ${RUN} --name $name etcd:3.5 etcd --name $name --initial-cluster n1=http://n1:2380,n2=http://n2:2380 \\
        --listen-peer-urls http://0.0.0.0:2380 --initial-advertise-peer-urls http://$name:2380 \\
        --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://$name:2379; done`);
    await roles(etcd).toEqual(["follower", "leader"]);
    await sh("docker network disconnect lab n2");
    await roles(etcd).toEqual(["no leader", "no leader"]);
});

test("NATS: a JetStream cluster has one meta leader, and a server alone has no role", async () => {
    await sh(`${RUN} nats:2.10; for name in n1 n2 n3; do ${RUN} --name $name nats:2.10 -js -m 8222 -n $name \\
        --cluster_name lab --cluster nats://0.0.0.0:6222 --routes nats://n1:6222,nats://n2:6222,nats://n3:6222; done`);
    await roles(nats).toEqual(["", "meta follower", "meta follower", "meta leader"]);
});
