import { describe, expect, test } from "vitest";
import { copiesOf } from "../../../../src/sandbox/cluster-state/copies";
import { askStore } from "../../../../src/sandbox/cluster-state/labstore";
import { timelineOf } from "../../../../src/sandbox/cluster-state/timeline";
import { getter, stores } from "./nodes";
import recorded from "./recorded";

describe("labstore", () => {
    test("a quiet node costs one request", async () => {
        const asked: string[] = [];
        const get = (path: string) => (asked.push(path), getter("a")(path));
        const first = await askStore(get, undefined, false);
        expect(asked).toEqual(["/history?since=0", "/status", "/keys"]);
        expect(await askStore(get, first, false)).toBe(first);
        expect(asked.slice(3)).toEqual(["/history?since=5"]);
    });

    test("something else on the port is no node", async () => {
        await expect(askStore(async () => ({ hello: "world" }), undefined, false)).rejects.toThrow("node");
    });

    test("the copy that missed a write is old", async () => {
        const [colour, shape] = copiesOf(await stores());
        expect(colour?.copies.map(({ node, versions, old }) => [node, versions[0]?.value, old])).toEqual([
            ["a", "green", false],
            ["b", "green", false],
            ["c", "blue", true],
        ]);
        expect(shape?.copies.some(({ old, conflict }) => old || conflict)).toBe(false);
    });

    test("two writes that did not know of each other are a conflict", async () => {
        const all = await stores();
        const copy = all[2]!.answer.copies.find(({ key }) => key === "colour")!;
        copy.versions = [{ ...copy.versions[0]!, writer: "c", count: 1, saw: { a: 1 } }];
        const [colour] = copiesOf(all);
        expect(colour?.copies.map(({ old, conflict }) => [old, conflict])).toEqual([
            [false, true],
            [false, true],
            [false, true],
        ]);
    });

    test("a node that should have a key lacks it only if it says so", async () => {
        const { ring } = recorded.a;
        const all = await stores();
        all[2]!.answer.copies = [];
        expect(copiesOf(all, ring)[0]).toMatchObject({ key: "colour", missing: ["c"], unknown: [] });
        all[2]!.current = false;
        expect(copiesOf(all, ring)[0]).toMatchObject({ key: "colour", missing: [], unknown: ["c"] });
    });

    test("in the timeline, a copy arrives after the write that sent it", async () => {
        const moments = timelineOf(await stores(), 40, "colour");
        const arrivals = moments.filter(({ event }) => event.kind === "receive");
        expect(arrivals.map(({ event, cause }) => [event.node, moments[cause!]?.event.operation])).toEqual([
            ["b", "a-2"],
            ["b", "a-1"],
            ["c", "a-1"],
        ]);
        for (const [row, { cause }] of moments.entries()) if (cause !== undefined) expect(cause).toBeGreaterThan(row);
    });
});
