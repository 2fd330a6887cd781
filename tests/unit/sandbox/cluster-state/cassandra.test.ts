import { expect, test } from "vitest";
import { tokenOwners } from "../../../../src/course/format/cluster-setup/kinds/cassandra/roles";

/** `quarters`: of the ring, from -2 to 2. */
const node = (cluster: string, ...quarters: bigint[]) => ({
    container: "node",
    silent: undefined,
    current: true,
    answer: { cluster_name: cluster, tokens: quarters.map(quarter => String(quarter << 62n)) },
});
const shares = (...nodes: ReturnType<typeof node>[]) => tokenOwners(nodes).map(({ share }) => share);

test("a token owns the range before it, and the lowest also the one after the highest", () => {
    expect(shares(node("a", 1n), node("a", -1n), node("a", 0n))).toEqual([0.25, 0.5, 0.25]);
    expect(shares(node("a", 1n, -1n), node("a", 0n))).toEqual([0.75, 0.25]);
});

test("each cluster has a ring of its own", () => {
    expect(shares(node("a", 1n), node("b", 0n))).toEqual([1, 1]);
});
