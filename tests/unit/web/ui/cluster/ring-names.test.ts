import { describe, expect, test } from "vitest";
import { onCircle, WIDTH } from "../../../../../src/web/ui/cluster/places";
import { ringNames, type RingName, type RingPosition } from "../../../../../src/web/ui/cluster/ring-names";
import { initials, shortened } from "../../../../../src/web/ui/cluster/short-names";

const centre = { x: WIDTH / 2, y: 124 };
const named = (positions: RingPosition[]) => ringNames(positions, 94, centre);
const texts = (names: RingName[]) => names.map(({ text }) => text);
const around = (names: string[], chosen: string[]): RingPosition[] =>
    names.map((node, index) => ({ node, share: index / names.length, chosen: chosen.includes(node) }));

describe("names around the ring", () => {
    test("all of them, if there is room", () => {
        const names = "abcdef".split("");
        expect(texts(named(around(names, ["b"]))).sort()).toEqual(names);
    });

    test("only those of the chosen key, if the others would cover each other", () => {
        const names = Array.from({ length: 80 }, (_, index) => `node-${index}`);
        expect(texts(named(around(names, ["node-7", "node-40"])))).toEqual(["node-7", "node-40"]);
    });

    test("chosen ones close together move apart and say from where", () => {
        const close = ["north", "south", "east"].map((node, index) => ({
            node,
            share: 0.25 + index / 400,
            chosen: true,
        }));
        const names = named(close);
        expect(texts(names)).toEqual(["north", "south", "east"]);
        const heights = names.map(({ y }) => y).sort((one, other) => one - other);
        expect(Math.min(heights[1]! - heights[0]!, heights[2]! - heights[1]!)).toBeGreaterThanOrEqual(13);
        expect(names.map(({ movedFrom }) => movedFrom)).toEqual([
            undefined,
            onCircle(close[1]!.share, 94, centre),
            onCircle(close[2]!.share, 94, centre),
        ]);
    });

    test("a long one loses its middle, so that it stays in the picture", () => {
        const [name] = named([{ node: "warehouse-rotterdam-2", share: 0.25, chosen: true }]);
        expect(name!.text).toMatch(/^ware….*-2$/);
    });
});

test("short names keep what tells them apart", () => {
    expect(shortened("north", 9)).toBe("north");
    expect(shortened("north", 1)).toBe("n…");
    expect(initials(["north", "south"])).toEqual(["n", "s"]);
    expect(initials(["replica-1", "replica-2", "primary"])).toEqual(["r1", "r2", "p"]);
    expect(initials(["cafe", "centre"])).toEqual(["ca", "ce"]);
    expect(initials(["node-a", "node-b"])).toEqual(["na", "nb"]);
    expect(initials(["shop-a-x", "shop-b-x"])).toEqual(["1", "2"]);
});
