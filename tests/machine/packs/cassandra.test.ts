// @tests-packs cassandra
// @prebuilt playground/cassandra
/** The image by itself, and the ring that lessons start from. */
import { beforeEach, describe, expect, test } from "vitest";
import { cassandra } from "../../../src/course/format/cluster-setup/kinds/cassandra/roles";
import { packNamed } from "../../../src/image/builder/packs/list";
import { playgroundId } from "../../../src/course/format/lesson-address";
import { reports } from "../cluster-roles/reports";
import { nativeIfPossible } from "../machine";
import { PATIENCE, testClocks, usePlayground } from "../playground";
import { useGuest } from "../test-guest";
import { describeFiles } from "./describe-files";

describeFiles(packNamed("cassandra"));

describe("the image", () => {
    const guest = useGuest({ native: nativeIfPossible, perTest: true });
    const { sh } = guest;
    const started = () => expect.poll(() => sh("docker exec one nodetool status || true"), PATIENCE).toMatch(/^UN/m);

    beforeEach(async () => {
        await sh(`docker run -qd --name one -e "CASSANDRA_CLUSTER_NAME=Ada's: ring" -e CASSANDRA_NUM_TOKENS=2 \\
            -e CASSANDRA_ENDPOINT_SNITCH=GossipingPropertyFileSnitch -e CASSANDRA_DC=north -e JVM_OPTS=-Xshare:on cassandra`);
        await started();
    });

    test("takes the usual variables, fits its class archive, and tells the Cluster panel its tokens", async () => {
        const { one } = await reports(guest, cassandra);
        expect(one?.cluster_name).toBe("Ada's: ring");
        expect(one?.tokens).toHaveLength(2);
        const ring = await sh("docker exec one nodetool ring");
        for (const word of ["Datacenter: north", ...one!.tokens]) expect(ring).toContain(word);
    });

    test("nodetool's exit leaves the node running", async () => {
        expect(await sh("docker exec one nodetool status nope || echo $?")).toMatch(/does not exist\s+1$/);
        expect(await sh("docker exec one nodetool version")).toContain("ReleaseVersion: 5.0.");
    });

    test("keeps rows over a restart", async () => {
        await sh(`docker exec one cqlsh -e "CREATE KEYSPACE k WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
            CREATE TABLE k.t (a text PRIMARY KEY); INSERT INTO k.t (a) VALUES ('Grüße')"; docker restart -t 300 one`);
        await started();
        expect(await sh("echo 'SELECT * FROM k.t;' | docker exec -i one cqlsh")).toContain("Grüße");
    });
});

describe("the ring", () => {
    const playground = usePlayground(playgroundId("cassandra"));
    const { said } = playground;
    const stillWorks = async (name: string) => {
        const write = `cqlsh -e "CONSISTENCY ALL; UPDATE sample.planets SET moons = 7 WHERE name = '${name}'"; echo $?`;
        await expect.poll(() => said(write), PATIENCE).toMatch(/^0$/m);
        expect(await said("cqlsh cassandra3 -e 'SELECT * FROM sample.planets'")).toContain(name);
    };

    test("each call of the resident cqlsh has its own keyspace, level, directory and status", async () => {
        await playground.target.write("my files/a.cql", "USE sample;\nCONSISTENCY TWO;\nSELECT * FROM planets;\n");
        expect(await said("(cd 'my files' && cqlsh -f a.cql)")).toContain("Mars");
        const next = await said("cqlsh -e 'CONSISTENCY; SELECT * FROM planets' 2>errors; echo $?");
        expect(next).toMatch(/level is ONE\.\s+2$/);
        expect(await said("cat errors")).toContain("No keyspace has been specified");
    });

    test("a tool says so if its node is paused, or unknown", async () => {
        playground.discardAfterTest(); // the others take the node for down for a while
        const paused = await said("docker pause cassandra2; cqlsh 172.28.1.3; docker unpause cassandra2");
        expect(paused).toContain("cassandra2 is paused");
        expect(await said("nodetool -h cassandra4 status")).toContain("There is no node cassandra4");
    });

    testClocks(playground, stillWorks);
});
