/** Answers of real brokers and a real master: broker3 had been killed, and then ten messages were sent. */
import { expect, test, vi } from "vitest";
import { labmq, topicsOf } from "../../../../src/sandbox/cluster-state/labmq";
import { labmr } from "../../../../src/sandbox/cluster-state/labmr";
import recorded from "./recorded-jobs";

const broker = async (name: "broker1" | "broker2", silent?: number) => ({
    container: name,
    silent,
    current: silent === undefined,
    answer: await labmq.ask(async () => recorded[name], undefined, true, vi.fn()),
});

test("each partition is shown as its leader knows it", async () => {
    const { partitions, groups } = topicsOf([await broker("broker1"), await broker("broker2")]);
    expect(partitions.map(one => [one.partition, one.leader, one.in_sync.length, one.confirmed])).toEqual([
        [0, "broker1", 2, 11],
        [1, "broker2", 2, 10], // broker1 knows of 9
        [2, "broker1", 2, 9], // broker2 knows of 8
    ]);
    expect(groups.map(({ name, partitions }) => [name, ...partitions.map(({ lag }) => lag)])).toEqual([
        ["readers", 4, 3, 3],
    ]);
});

test("without a partition's leader, what the others believe is shown", async () => {
    const { partitions } = topicsOf([await broker("broker1"), await broker("broker2", 1)]);
    expect(partitions[1]).toMatchObject({ leader: "broker2", confirmed: 9 });
});

test("a job has its tasks, and who works on them", async () => {
    const { job, workers } = await labmr.ask(async () => recorded.master, undefined, true, vi.fn());
    expect(workers.map(({ task }) => task)).toEqual(["reduce 0", "reduce 1"]);
    expect(job?.tasks.map(({ stage, state, attempts }) => [stage, state, attempts[0]?.worker])).toEqual([
        ["map", "done", "worker1"],
        ["map", "done", "worker2"],
        ["reduce", "running", "worker1"],
        ["reduce", "running", "worker2"],
    ]);
});
