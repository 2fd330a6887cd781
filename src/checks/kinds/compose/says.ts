/** Whether a compose file says what a lesson asks for, and where it does not. */
import { closest } from "../../../base/closest";
import { sameImage } from "../../../base/image-reference";
import { fail } from "./failures";
import type { ComposeFile } from "./file";
import { inWords, isMap, uniform, type Shape, type ShapeMap } from "./shapes";
import { around, spoken, type Fail } from "../../outcome";

type Path = readonly string[];

/** The first place where the file says something else. */
type Difference =
    | { kind: "missing"; path: Path; wanted: Shape; siblings: string[] }
    | { kind: "item"; path: Path; wanted: Shape; found: Shape[] }
    | { kind: "value"; path: Path; wanted: Shape; found: Shape }
    | { kind: "unwanted"; path: Path };

export function fileProblem(asked: Record<string, unknown>, file: ComposeFile): Fail | undefined {
    const wanted = uniform(asked, true);
    const found = uniform(file.value, false);
    const difference = differenceOf(wanted, found, []);
    return difference && problemOf(difference, asked, found, file);
}

/** Whether the file says this of the service already. */
export function saysOfService(file: ComposeFile | undefined, service: string, asked: Record<string, unknown>): boolean {
    return file !== undefined && fileProblem({ services: { [service]: asked } }, file) === undefined;
}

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
    typeof found === "string" && (found === wanted || (key === "image" && sameImage(found, wanted)));

function problemOf(difference: Difference, asked: Record<string, unknown>, found: ShapeMap, file: ComposeFile): Fail {
    const { path } = difference;
    const line = file.lineOf(path);
    const key = path.at(-1)!;
    const where = { excerpt: around(file.text, line), at: { path: file.path, line } };
    const place = placeOf(path, file);
    switch (difference.kind) {
        case "unwanted":
            return fail("compose.unwanted-key", {
                message: `${place} has \`${key}\` (line ${line}), which this step does not want. Remove it.`,
                expected: `no ${key}`,
                found: `${key} in line ${line}`,
                ...where,
            });
        case "missing":
            return path.length === 2 && path[0] === "services"
                ? noService(key, difference.siblings, file)
                : missingKey(difference, written(asked, path, difference.wanted), found, file);
        case "item":
            return fail("compose.missing-item", {
                message: `${place} lacks ${inWords(difference.wanted, key)} under \`${key}\` (line ${line}). It has ${spoken(difference.found.map(one => inWords(one, key))) || "nothing"} there. Add it, or correct what is there; then save.`,
                expected: inWords(difference.wanted, key),
                found: spoken(difference.found.map(one => inWords(one, key))) || "nothing",
                ...where,
            });
        case "value": {
            const expected = difference.wanted === true ? "true" : written(asked, path, difference.wanted);
            const there = written(file.value, path, difference.found);
            return fail("compose.wrong-value", {
                message: `${place} has \`${key}: ${there}\` (line ${line}), but this step asks for \`${key}: ${expected}\`. Change it, and save.`,
                expected,
                found: there,
                ...where,
            });
        }
    }
}

export function noService(name: string, others: readonly string[], file: ComposeFile): Fail {
    const near = closest(name, others);
    return fail("compose.no-service", {
        message: `${file.path} has no service ${name}${near === undefined ? ". Write it below `services:`." : `, but there is ${near} (line ${file.lineOf(["services", near])}). Rename it to ${name}.`}`,
        expected: name,
        found: spoken(others) || "no services",
    });
}

function missingKey(
    { path, wanted, siblings }: Extract<Difference, { kind: "missing" }>,
    expected: string,
    found: ShapeMap,
    file: ComposeFile,
): Fail {
    const key = path.at(-1)!;
    const near = closest(key, siblings);
    const line = near === undefined ? undefined : file.lineOf([...path.slice(0, -1), near]);
    const outside = path.length > 2 && !["networks", "volumes"].includes(key) && key in found;
    const empty = siblings.includes(key);
    const advice = empty
        ? `Nothing stands after \`${key}:\` (line ${file.lineOf(path)}). Write its value there.`
        : near !== undefined
          ? `It has \`${near}\` (line ${line}). Write \`${key}\`.`
          : outside
            ? `\`${key}\` stands at the left edge in line ${file.lineOf([key])}: indent it, so that it belongs to the service.`
            : wanted === true
              ? "Add it."
              : `Add \`${key}: ${expected}\`.`;
    const above = near !== undefined && !empty ? [...path.slice(0, -1), near] : path;
    const shown = file.lineOf(outside ? [key] : above);
    return fail("compose.missing-key", {
        message: `${placeOf(path, file)} has no ${empty ? "value for " : ""}\`${key}\`. ${advice}`,
        expected: wanted === true ? key : `${key}: ${expected}`,
        found: empty ? `${key} without a value` : spoken(siblings) || "nothing",
        excerpt: around(file.text, shown),
        at: { path: file.path, line: shown },
    });
}

/** "The service web in compose.yaml", "healthcheck of the service web in compose.yaml". */
function placeOf(path: Path, { path: file }: ComposeFile): string {
    const [section, name, ...rest] = path.slice(0, -1);
    if (section === undefined) return file;
    if (name === undefined) return `\`${section}\` in ${file}`;
    const kinds: Record<string, string> = { services: "service", networks: "network", volumes: "volume" };
    const whole = `the ${kinds[section] ?? section} ${name} in ${file}`;
    return rest.length === 0 ? `The${whole.slice(3)}` : `\`${rest.join(".")}\` of ${whole}`;
}

/** A single value as its author wrote it ("30s"), all else in our spelling of it. */
function written(value: unknown, path: Path, shape: Shape): string {
    let at: unknown = value;
    for (const name of path) at = isMap(at) ? at[name] : undefined;
    return typeof at === "string" || typeof at === "number" || typeof at === "boolean"
        ? String(at)
        : inWords(shape, path.at(-1));
}
