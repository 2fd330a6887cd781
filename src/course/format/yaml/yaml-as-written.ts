/** YAML reads 1.10 as the number 1.1, and 007 as 7. Where a field takes text, it gets what the author wrote. */
import { isAlias, isMap, isScalar, isSeq, type Alias, type Node } from "yaml";
import { levelsBelow, type Level } from "../schema/schema-levels";
import { isFields } from "./yaml-shape";

/** `node`: what `value` was read from. */
export function asWritten(
    value: unknown,
    levels: readonly Level[],
    node: unknown,
    targets: ReadonlyMap<Alias, Node>,
): unknown {
    const source = isAlias(node) ? targets.get(node) : node;
    if (levels.length === 0) return value;
    if (Array.isArray(value) && isSeq(source))
        return value.map((item, index) => asWritten(item, levelsBelow(levels, index), source.items[index], targets));
    if (isFields(value) && isMap(source)) {
        const nodes = new Map(source.items.map(pair => [String(pair.key), pair.value]));
        return Object.fromEntries(
            Object.entries(value).map(([key, one]) => [
                key,
                asWritten(one, levelsBelow(levels, key), nodes.get(key), targets),
            ]),
        );
    }
    if (!isScalar(source) || (typeof value !== "number" && typeof value !== "boolean")) return value;
    const takes = (type: string) => levels.some(level => level.type === type);
    const isExact = typeof value === "boolean" || String(value) === source.source;
    return takes("string") && !(takes(typeof value) && isExact) ? source.source : value;
}
