/** What the panel says about a key on a node. */
import { list, msg, type Message } from "../../../shared/i18n/message";
import { t } from "../../../shared/i18n/translate";
import type { CopyOnNode, KeyCopies } from "../../../sandbox/cluster-state/copies";
import type { Version } from "../../../sandbox/cluster-state/labstore";

export interface CopyCell {
    /** Empty if the node has no copy, or nobody knows of one. */
    text: string;
    /** "a:2", the write that made it. */
    versions: string;
    mark: "" | "old" | "maybe old" | "conflict" | "kept for another" | "missing" | "unknown";
    /** The rest, for those who point at it. */
    detail: string;
}

export const markWords: Record<Exclude<CopyCell["mark"], "">, Message> = {
    old: msg("old", undefined, "replica of a key"),
    "maybe old": msg("maybe old", undefined, "replica of a key"),
    conflict: msg("conflict"),
    "kept for another": msg("kept for another", undefined, "replica of a key"),
    missing: msg("missing", undefined, "replica of a key"),
    unknown: msg("unknown", undefined, "replica of a key"),
};

/** Characters. Of longer texts the end is shown: copies differ there, where lines are added. */
const LONGEST = 200;

const valueOf = ({ deleted, value }: Version): string =>
    deleted ? t("deleted", undefined, "value of a key") : value || t("(empty)");
const ending = (text: string): string => (text.length > LONGEST ? `…${text.slice(-LONGEST)}` : text);

function markOf({ old, conflict, guest, current }: CopyOnNode): CopyCell["mark"] {
    if (old) return current ? "old" : "maybe old";
    if (conflict) return "conflict";
    return guest ? "kept for another" : "";
}

function detailOf(version: Version): string {
    const { writer, count, saw } = version;
    const known = Object.entries(saw).map(([node, number]) => `${node}:${number}`);
    const write = `${writer}:${count}`;
    const origin =
        known.length > 0
            ? t("{write}, written knowing {writes}", { write, writes: list(known, "commas") })
            : t("{write}, written as the first", { write });
    return `${valueOf(version)}\n${origin}`;
}

/** undefined if the node neither has the key nor should have it. `label` shortens nodes' names. */
export function cellOf(
    { copies, missing, unknown }: KeyCopies,
    node: string,
    label: (node: string) => string,
): CopyCell | undefined {
    const copy = copies.find(one => one.node === node);
    if (copy)
        return {
            text: copy.versions.map(version => ending(valueOf(version))).join(" | "),
            versions: copy.versions.map(({ writer, count }) => `${label(writer)}:${count}`).join(" "),
            mark: markOf(copy),
            detail: copy.versions.map(detailOf).join("\n"),
        };
    const none = { text: "", versions: "" };
    if (missing.includes(node))
        return { ...none, mark: "missing", detail: t("{node} should have this key.", { node }) };
    if (unknown.includes(node))
        return {
            ...none,
            mark: "unknown",
            detail: t("{node} has not responded yet, so it may or may not have this key.", { node }),
        };
    return undefined;
}

/** Nodes of which the same is to be said, together: for clusters with too many nodes for a column each. */
export function groupsOf(key: KeyCopies, nodes: readonly string[]): { nodes: string[]; cell: CopyCell }[] {
    const groups = new Map<string, { nodes: string[]; cell: CopyCell }>();
    for (const node of nodes) {
        const cell = cellOf(key, node, name => name);
        if (!cell) continue;
        const same = `${cell.versions} ${cell.mark}`;
        const group = groups.get(same);
        if (group) group.nodes.push(node);
        else groups.set(same, { nodes: [node], cell });
    }
    return [...groups.values()];
}
