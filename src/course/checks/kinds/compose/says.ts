/** Whether a compose file says what a lesson asks for, and where it does not. */
import { closest } from "../../../../shared/text/closest";
import { list, msg, sentences, type Message, type Translatable } from "../../../../shared/i18n/message";
import { at, differenceIn, type Difference, type Path } from "./difference";
import { fail } from "./failures";
import type { ComposeFile } from "./file";
import { inWords, isMap, type Shape } from "./shapes";
import { around, reworded, textsOf, type Fail } from "../../outcome";

export function fileProblem(asked: Record<string, unknown>, file: ComposeFile): Fail | undefined {
    const difference = differenceIn(file, asked);
    if (!difference) return undefined;
    const problem = problemOf(withScale(difference, asked, file), asked, file);
    const adding = (sentence: Message): Fail => reworded(problem, sentences(textsOf(problem).message, sentence));
    if (file.rejected !== undefined)
        return { ...adding(msg("Compose also reports an error, which is below.")), excerpt: file.rejected };
    if (!file.resolved) return problem;
    return adding(msg("Variables and other files also affect this: `docker compose config` shows the result."));
}

/** `scale` is compared as `deploy.replicas`, but the advice names it as the file or else the lesson does. */
function withScale(difference: Difference, asked: Record<string, unknown>, file: ComposeFile): Difference {
    const [section, service = "", key, inner = "replicas"] = difference.path;
    if (section !== "services" || key !== "deploy" || inner !== "replicas") return difference;
    const path = [section, service, "scale"];
    const wanted = at(asked, path) as Shape | undefined;
    if (difference.kind === "missing")
        return wanted === undefined ? difference : { ...difference, path, wanted, siblings: [] };
    return difference.path.length === 4 && at(file.value, path) !== undefined ? { ...difference, path } : difference;
}

/** Whether the file says this of the service already. */
export function saysOfService(file: ComposeFile | undefined, service: string, asked: Record<string, unknown>): boolean {
    return file !== undefined && fileProblem({ services: { [service]: asked } }, file) === undefined;
}

function problemOf(difference: Difference, asked: Record<string, unknown>, file: ComposeFile): Fail {
    const { path } = difference;
    const line = file.lineOf(path);
    const key = path.at(-1)!;
    const where = { excerpt: around(file.text, line), at: { path: file.path, line } };
    const place = placeOf(path, file);
    switch (difference.kind) {
        case "unwanted":
            return fail("compose.unwanted-key", {
                message: msg("{place} has `{key}` (line {line}), which it should not have in this step. Remove it.", {
                    place,
                    key,
                    line,
                }),
                expected: msg("no {key}", { key }),
                found: msg("{key} in line {line}", { key, line }),
                ...where,
            });
        case "missing":
            return path.length === 2 && path[0] === "services"
                ? noService(
                      key,
                      difference.siblings,
                      file,
                      Object.keys(isMap(asked["services"]) ? asked["services"] : {}),
                  )
                : missingKey(difference, written(asked, path, difference.wanted), file);
        case "item": {
            const item = inWords(difference.wanted, key);
            const items = list(difference.found.map(one => inWords(one, key)));
            const isEmpty = difference.found.length === 0;
            return fail("compose.missing-item", {
                message: sentences(
                    msg("{place} lacks {item} under `{key}` (line {line}).", { place, item, key, line }),
                    isEmpty ? msg("It has nothing there.") : msg("It has {items} there.", { items }),
                    msg("Add it, or correct what is there; then save."),
                ),
                expected: item,
                found: isEmpty ? msg("nothing") : items,
                ...where,
            });
        }
        case "value": {
            const expected = difference.wanted === true ? "true" : written(asked, path, difference.wanted);
            const there = written(file.value, path, difference.found);
            return fail("compose.wrong-value", {
                message: msg(
                    "{place} has `{key}: {found}` (line {line}), but this step asks for `{key}: {expected}`. Change it, and save.",
                    { place, key, found: there, line, expected },
                ),
                expected,
                found: there,
                ...where,
            });
        }
    }
}

/** `wanted`: services that the step asks for as well, which are therefore no misspelling of this one. */
export function noService(
    name: string,
    others: readonly string[],
    file: ComposeFile,
    wanted: readonly string[] = [],
): Fail {
    const near = closest(
        name,
        others.filter(other => !wanted.includes(other)),
    );
    return fail("compose.no-service", {
        message:
            near === undefined
                ? msg("{file} has no service {name}. Write it below `services:`.", { file: file.path, name })
                : msg("{file} has no service {name}, but there is {similar} (line {line}). Rename it to {name}.", {
                      file: file.path,
                      name,
                      similar: near,
                      line: file.lineOf(["services", near]),
                  }),
        expected: name,
        found: others.length > 0 ? list(others) : msg("no services"),
    });
}

function missingKey(
    { path, wanted, siblings }: Extract<Difference, { kind: "missing" }>,
    expected: string,
    file: ComposeFile,
): Fail {
    const key = path.at(-1)!;
    const near = closest(key, siblings);
    const place = placeOf(path, file);
    const outside = path.length > 2 && !["networks", "volumes"].includes(key) && key in file.written;
    const empty = siblings.includes(key);
    const advice = empty
        ? msg("There is nothing after `{key}:` (line {line}). Write its value there.", { key, line: file.lineOf(path) })
        : near !== undefined
          ? msg("It has `{similar}` (line {line}). Write `{key}`.", {
                similar: near,
                line: file.lineOf([...path.slice(0, -1), near]),
                key,
            })
          : outside
            ? msg("`{key}` is at the top level on line {line}: indent it so that it belongs to the service.", {
                  key,
                  line: file.lineOf([key]),
              })
            : wanted === true
              ? msg("Add it.")
              : msg("Add `{key}: {value}`.", { key, value: expected });
    const above = near !== undefined && !empty ? [...path.slice(0, -1), near] : path;
    const shown = file.lineOf(outside ? [key] : above);
    return fail("compose.missing-key", {
        message: sentences(
            empty
                ? msg("{place} has no value for `{key}`.", { place, key })
                : msg("{place} has no `{key}`.", { place, key }),
            advice,
        ),
        expected: wanted === true ? key : `${key}: ${expected}`,
        found: empty ? msg("{key} without a value", { key }) : siblings.length > 0 ? list(siblings) : msg("nothing"),
        excerpt: around(file.text, shown),
        at: { path: file.path, line: shown },
    });
}

/** Begins a sentence: "The service web in compose.yaml", "healthcheck of the service web in compose.yaml". */
function placeOf(path: Path, { path: file }: ComposeFile): Translatable {
    const [section, name, ...rest] = path.slice(0, -1);
    if (section === undefined) return file;
    if (name === undefined) return msg("`{section}` in {file}", { section, file });
    return rest.length === 0
        ? msg(
              "{section, select, services {The service {name} in {file}} networks {The network {name} in {file}} volumes {The volume {name} in {file}} other {The {section} {name} in {file}}}",
              { section, name, file },
          )
        : msg(
              "{section, select, services {`{key}` of the service {name} in {file}} networks {`{key}` of the network {name} in {file}} volumes {`{key}` of the volume {name} in {file}} other {`{key}` of the {section} {name} in {file}}}",
              { section, key: rest.join("."), name, file },
          );
}

/** A single value as its author wrote it ("30s"), all else in our spelling of it. */
function written(value: unknown, path: Path, shape: Shape): string {
    const found = at(value, path);
    return typeof found === "string" || typeof found === "number" || typeof found === "boolean"
        ? String(found)
        : inWords(shape, path.at(-1));
}
