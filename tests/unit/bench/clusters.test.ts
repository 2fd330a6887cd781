import { describe, expect, test } from "vitest";
import { clusterTable, meetsTargets, type ClusterResult, type Figures } from "../../bench/clusters/figures";
import { clusterOptions } from "../../bench/clusters/options";

describe("the options", () => {
    test("all is every cluster, with one visit and a minute of reading", () => {
        expect(clusterOptions({ clusters: "all" })).toEqual({
            clusters: ["swarm", "kubernetes", "kafka", "cassandra", "hdfs", "spark"],
            runs: 1,
            against: undefined,
            reading: 60,
        });
    });

    test("are taken as typed, and a cluster is measured once", () => {
        const against = "http://localhost:5173/";
        expect(clusterOptions({ clusters: "kubernetes,swarm,swarm", runs: "3", reading: "0", against })).toEqual({
            clusters: ["kubernetes", "swarm"],
            runs: 3,
            against,
            reading: 0,
        });
    });

    test.each<[Record<string, string>, string]>([
        [
            { clusters: "swarm,nomad" },
            'no cluster "nomad". Choose from: swarm, kubernetes, kafka, cassandra, hdfs, spark, all',
        ],
        [{ clusters: "" }, 'no cluster ""'],
        [{ runs: "0" }, "--runs"],
        [{ runs: "1.5" }, "--runs"],
        [{ reading: "-1" }, "--reading"],
        [{ reading: "long" }, "--reading"],
        [{ against: "localhost:5173" }, "--against"],
        [{ lessons: "all" }, "does not go with --lessons"],
    ])("refuse %j", (flags, message) => expect(() => clusterOptions({ clusters: "all", ...flags })).toThrow(message));
});

describe("the table", () => {
    const visit = (more: Partial<Figures> = {}): Figures => ({
        ready: 15,
        checkpoint: 22,
        download: 900,
        memory: 498,
        tabMemory: 1200,
        firstList: 1.4,
        laterList: 1,
        replicas: 18,
        recovery: 30,
        ...more,
    });
    const swarm = (visits: Figures[], otherVisits: Figures[] = []): ClusterResult => ({
        cluster: "swarm",
        visits,
        otherVisits,
    });
    const lines = (result: ClusterResult): string[] =>
        clusterTable(result)
            .split("\n")
            .map(line => line.trim().replace(/ {2,}/g, " | "));

    test("has each figure beside Swarm's target", () => {
        expect(lines(swarm([visit()]))).toEqual([
            "swarm | measured | target",
            "from opening to a listing of Ready nodes | 15.00 s | 15 s | ok",
            "checkpoint download | 22 MB | 50 MB | ok",
            "all downloads until that listing | 900 MB | -",
            "guest memory (MemTotal) | 498 MB | 512 MB | ok",
            "the tab's peak memory | 1200 MB | -",
            "docker service ls, first | 1.40 s | 1.5 s | ok",
            "docker service ls, median of three later | 1.00 s | 1.5 s | ok",
            "three replicas running | 18.00 s | 20 s | ok",
            "recovery from an unplugged host | 30.00 s | 40 s | ok",
        ]);
        expect(meetsTargets(swarm([visit()]))).toBe(true);
    });

    test("Kubernetes has targets of its own", () => {
        const result: ClusterResult = { cluster: "kubernetes", visits: [visit()], otherVisits: [] };
        expect(lines(result).map(line => line.split(" | ")[2])).toEqual([
            "target",
            "20 s",
            "150 MB",
            "-",
            "1024 MB",
            "-",
            "2 s",
            "2 s",
            "20 s",
            "15 s",
        ]);
        expect(lines(result).at(-1)).toBe("recovery from a deleted Pod | 30.00 s | 15 s | OVER");
        expect(meetsTargets(result)).toBe(false);
    });

    test("judges several visits by their median", () => {
        const of = (...seconds: number[]) => swarm(seconds.map(replicas => visit({ replicas })));
        expect(lines(of(90, 10, 19))).toContain("three replicas running | 19.00 s (10.00 to 90.00) | 20 s | ok");
        expect([of(90, 10, 19), of(1, 21, 22)].map(meetsTargets)).toEqual([true, false]);
    });

    test("shows another version without judging it", () => {
        const result = swarm([visit()], [visit({ replicas: 72 })]);
        expect(lines(result)[0]).toBe("swarm | measured | other | this/other | target");
        expect(lines(result)).toContain("three replicas running | 18.00 s | 72.00 s | 0.25x | 20 s | ok");
        expect(meetsTargets(result)).toBe(true);
    });
});
