/** Which copy of a key is old. */
import type { StoreNode } from "./cluster";
import type { Ring, Version } from "./labstore";

export interface CopyOnNode {
    /** The node's name. */
    node: string;
    versions: readonly Version[];
    /** A newer version is on another node. */
    old: boolean;
    /** Another node has a version that neither replaces this one nor is replaced by it. */
    conflict: boolean;
    /** Kept for a node that did not take it. */
    guest: boolean;
    /** Whether the node answered when it was asked last. If not, it may have a newer one by now. */
    current: boolean;
}

export interface KeyCopies {
    key: string;
    hash: number;
    /** Only nodes that have one. */
    copies: readonly CopyOnNode[];
    /** Nodes that should have one, and said that they have none. */
    missing: readonly string[];
    /** Nodes that should have one, had none when they answered last, and have not answered since. */
    unknown: readonly string[];
}

const sees = (version: Version, other: Version): boolean => (version.saw[other.writer] ?? 0) >= other.count;
const isSame = (one: Version, other: Version): boolean => one.writer === other.writer && one.count === other.count;

/** All keys of all nodes, by what each node answered last. `ring` says which nodes should have them. */
export function copiesOf(stores: readonly StoreNode[], ring?: Ring): KeyCopies[] {
    const placed = new Map(ring?.keys.map(({ key, nodes }) => [key, nodes]));
    const keys = new Map<string, { hash: number; copies: Omit<CopyOnNode, "old" | "conflict">[] }>();
    for (const { answer, current } of stores)
        for (const { key, hash, role, versions } of answer.copies) {
            const found = keys.get(key) ?? { hash, copies: [] };
            found.copies.push({ node: answer.status.node, versions, guest: role === "guest", current });
            keys.set(key, found);
        }
    return [...keys]
        .map(([key, { hash, copies }]) => {
            const all = copies.flatMap(({ versions }) => versions);
            const without = stores.filter(
                ({ answer: { status } }) =>
                    placed.get(key)?.includes(status.node) && !copies.some(({ node }) => node === status.node),
            );
            const named = (heard: boolean) =>
                without.filter(({ current }) => current === heard).map(({ answer }) => answer.status.node);
            return {
                key,
                hash,
                missing: named(true),
                unknown: named(false),
                copies: copies.map(copy => {
                    const others = all.filter(other => !copy.versions.some(own => isSame(own, other)));
                    const newer = others.filter(other => copy.versions.some(own => sees(other, own)));
                    const conflict = others.some(
                        other => !newer.includes(other) && !copy.versions.some(own => sees(own, other)),
                    );
                    return { ...copy, old: newer.length > 0, conflict: conflict && newer.length === 0 };
                }),
            };
        })
        .sort((one, other) => one.key.localeCompare(other.key, "en", { numeric: true }));
}
