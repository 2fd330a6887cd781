/** Where a Compose project differs from what a lesson asks for. */
import { sameImage } from "../../../../shared/domain/image-reference";
import type { ComposeFile } from "./file";
import { isMap, uniform, type Shape, type ShapeMap } from "./shapes";
import { sameCommand } from "../../inspect/programs";

export type Path = readonly string[];

/** The first place where the file says something else. */
export type Difference =
    | { kind: "missing"; path: Path; wanted: Shape; siblings: string[] }
    | { kind: "item"; path: Path; wanted: Shape; found: Shape[] }
    | { kind: "value"; path: Path; wanted: Shape; found: Shape }
    | { kind: "unwanted"; path: Path };

export function differenceIn(file: ComposeFile, asked: Record<string, unknown>): Difference | undefined {
    const shape = (value: Record<string, unknown>) => uniform(value, false, file.folder);
    const wanted = uniform(asked, true, file.folder);
    const written = shape(file.written);
    if (!file.resolved) return differenceOf(wanted, written, []);
    const resolved = shape(file.resolved);
    const override = shape(file.override ?? {});

    // The resolved project decides. But it no longer has variables, `extends`, `env_file`, port ranges or unused
    // volumes, so what a file says literally counts too, unless the override file replaces it.
    const differs = (path: Path, leaf: Shape): Difference | undefined => {
        const one = path.reduceRight((inner, key): Shape => ({ [key]: inner }), leaf);
        const [inResolved, inWritten, inOverride] = [resolved, written, override].map(found =>
            differenceOf(one, found, []),
        );
        const isReplaced = touches(override, path);
        if (leaf !== false) {
            const isLiteral = path[2] === "env_file" || JSON.stringify(leaf).includes("$");
            return !inOverride || (!inWritten && (isLiteral || !isReplaced)) ? undefined : inResolved;
        }
        if (inWritten?.kind === "unwanted" && !isReplaced) return inWritten;
        // a lesson may ask that variables move from `environment` to an `env_file`
        const isInEnvFile = path[2] === "environment" && touches(written, [...path.slice(0, 2), "env_file"]);
        return isInEnvFile || (inResolved?.kind === "missing" && !inWritten) ? undefined : inResolved;
    };
    for (const [path, leaf] of leavesOf(wanted, [])) {
        const difference = differs(path, leaf);
        // the advice names all that is asked for below a missing key
        if (difference?.kind === "missing") return { ...difference, wanted: at(wanted, difference.path) as Shape };
        if (difference) return difference;
    }
    return undefined;
}

/** Each single value, empty map and list item, with its path. */
function leavesOf(shape: Shape, path: Path): [Path, Shape][] {
    if (Array.isArray(shape) && shape.length > 0) return shape.map(item => [path, [item]]);
    const inner = isMap(shape) ? Object.entries(shape as ShapeMap) : [];
    return inner.length === 0 ? [[path, shape]] : inner.flatMap(([key, one]) => leavesOf(one, [...path, key]));
}

export const at = (value: unknown, path: Path): unknown =>
    path.reduce((inner, key) => (isMap(inner) && Object.hasOwn(inner, key) ? inner[key] : undefined), value);

/** Whether it has a value at this path, or resets something above it. */
const touches = (shape: Shape, path: Path): boolean =>
    path.some((_, index) => {
        const found = at(shape, path.slice(0, index + 1));
        return found !== undefined && (index === path.length - 1 || !isMap(found));
    });

function differenceOf(
    wanted: Shape,
    found: Shape | undefined,
    path: Path,
    siblings: string[] = [],
): Difference | undefined {
    if (wanted === false) return found === undefined || found === "false" ? undefined : { kind: "unwanted", path };
    if (found === undefined || (found === null && wanted !== null)) return { kind: "missing", path, wanted, siblings };
    if (wanted === true) return found === "false" ? { kind: "value", path, wanted, found } : undefined;
    if (wanted === null) return undefined;
    if (Array.isArray(wanted)) {
        if (!Array.isArray(found)) return { kind: "value", path, wanted, found };
        const lacking = wanted.find(item => !found.some(one => differenceOf(item, one, path) === undefined));
        return lacking === undefined ? undefined : { kind: "item", path, wanted: lacking, found };
    }
    if (isMap(wanted)) {
        if (!isMap(found)) return { kind: "value", path, wanted, found };
        for (const [key, inner] of Object.entries(wanted)) {
            const there = Object.hasOwn(found, key) ? (found as ShapeMap)[key] : undefined;
            const difference = differenceOf(inner as Shape, there, [...path, key], Object.keys(found));
            if (difference) return difference;
        }
        return undefined;
    }
    return sameText(String(wanted), found, path.at(-1)) ? undefined : { kind: "value", path, wanted, found };
}

const sameText = (wanted: string, found: Shape, key: string | undefined): boolean =>
    typeof found === "string" &&
    (found === wanted ||
        (key === "image" && sameImage(found, wanted)) ||
        ((key === "command" || key === "entrypoint") && sameCommand(found.split(" "), wanted.split(" "))));
