import { expect, test } from "vitest";
import { parseMetadata, reportsOf } from "../../../../src/course/format/cluster-setup/kinds/kafka/roles";

const int = (value: number) => [24, 16, 8, 0].map(shift => (value >> shift) & 255);
const text = (value: string) => [0, value.length, ...Buffer.from(value)];
const list = (...items: number[][]) => [...int(items.length), ...items.flat()];
const partition = (index: number, leader: number, inSync: number[]) =>
    [[0, 0], int(index), int(leader), list(int(2), int(1)), list(...inSync.map(int))].flat();
const topic = (name: string, internal: number, ...partitions: number[][]) =>
    [[0, 0], text(name), [internal], list(...partitions)].flat();

const RESPONSE = Uint8Array.from(
    [
        int(1),
        int(0),
        list([int(1), text("kafka1"), int(9092), [255, 255]].flat()),
        text("cluster"),
        int(1),
        list(topic("__offsets", 1, partition(0, 1, [1])), topic("a", 0, partition(1, -1, []), partition(0, 2, [2, 1]))),
    ].flat(),
);

test("partitions come in order, without internal topics", () => {
    expect(parseMetadata(RESPONSE)).toEqual([
        { topic: "a", partition: 0, leader: 2, replicas: [2, 1], inSync: [1, 2] },
        { topic: "a", partition: 1, leader: undefined, replicas: [2, 1], inSync: [] },
    ]);
});

test("a response that is cut off or announces billions of items is refused", () => {
    for (let length = 0; length < RESPONSE.length; length++)
        expect(() => parseMetadata(RESPONSE.subarray(0, length))).toThrow(RangeError);
    expect(() => parseMetadata(new Uint8Array(1000).fill(127))).toThrow(RangeError);
});

test("brokers that disagree are shown apart, and a silent one not at all", () => {
    const now = parseMetadata(RESPONSE);
    const broker = (container: string, answer: typeof now, silent?: number) => ({
        container,
        answer,
        silent,
        current: !silent,
    });
    expect(reportsOf([broker("cut", []), broker("b", now), broker("c", now), broker("paused", now, 1)])).toEqual([
        { containers: ["b", "c"], partitions: now },
        { containers: ["cut"], partitions: [] },
    ]);
});
