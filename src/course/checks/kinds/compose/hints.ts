/**
 * What Compose or the engine would refuse though the file fits its schema: names that lead nowhere, a folder to build
 * without a Dockerfile, a port taken twice. For the editor, while the student types; a check says it later.
 */
import { isAlias, isMap as isMapNode, isNode, isScalar, isSeq, parseDocument, type Document } from "yaml";
import { translate } from "../../../../shared/i18n/translate";
import { closest } from "../../../../shared/text/closest";
import { msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import { isMap, uniform, type Shape, type ShapeMap } from "./shapes";

export interface ComposeHint {
    /** Where it is in the text: offsets of the first character and of the one after the last. */
    from: number;
    to: number;
    /** In the reader's language. */
    message: string;
    /** Compose refuses the whole file for it. */
    refused: boolean;
}

/** A file or folder of the workspace. */
interface Entry {
    path: string;
    kind: "file" | "folder";
}

/** Top-level sections, and what is said of a name that one of them lacks. */
const sections = {
    volumes: (name: string) => msg('The volume "{name}" is not declared.', { name }),
    networks: (name: string) => msg('The network "{name}" is not declared.', { name }),
    secrets: (name: string) => msg('The secret "{name}" is not declared.', { name }),
    configs: (name: string) => msg('The config "{name}" is not declared.', { name }),
} as const;

/** `path`: the compose file's, in the workspace. Empty if the text is not YAML: whoever reads YAML says that. */
export function composeHints(text: string, path: string, entries: readonly Entry[]): ComposeHint[] {
    const document = parseDocument(text, { prettyErrors: false, merge: true });
    if (document.errors.length > 0) return [];
    const file = readable(document);
    if (!file) return [];
    const services = Object.entries(mapOf(file["services"])).map(([name, service]) => ({ name, ...pick(service) }));
    const hints: ComposeHint[] = [];
    const add = (at: readonly (string | number)[], message: Translatable, refused: boolean) =>
        hints.push({ ...placeOf(document, ["services", ...at]), message: translate(message), refused });

    for (const { name, build } of services) {
        const problem = buildProblem(build, path, entries);
        if (problem) add([name, "build", problem.key], problem.message, false);
    }
    if (isWhole(path, file))
        for (const service of services) {
            for (const [other, how] of Object.entries(service.dependsOn))
                if (!services.some(one => one.name === other) && mapOf(how)["required"] !== "false" && isPlain(other))
                    add(
                        [service.name, "depends_on", other],
                        sentences(
                            msg('There is no service "{name}" in this file.', { name: other }),
                            meant(
                                other,
                                services.map(one => one.name),
                            ),
                        ),
                        true,
                    );
            for (const [section, undeclared] of Object.entries(sections))
                for (const { at, name } of service.uses(section as keyof typeof sections)) {
                    const declared = Object.keys(mapOf(file[section]));
                    if (!isPlain(name) || declared.includes(name)) continue;
                    add(
                        [service.name, section, at],
                        sentences(
                            undeclared(name),
                            meant(name, declared),
                            msg(
                                'To declare it, write "{section}:" at the top level, and "{name}:" indented below it.',
                                { section, name },
                            ),
                        ),
                        true,
                    );
                }
        }
    for (const { at, message } of sharedPorts(services)) add(at, message, false);
    return hints;
}

/** Whether names must be declared here: an override or an included file may add to what this one says. */
const isWhole = (path: string, file: ShapeMap) => /(^|\/)(docker-)?compose\.ya?ml$/.test(path) && !("include" in file);

/** Compose fills in variables later. */
const isPlain = (text: string) => !text.includes("$");

const meant = (typed: string, names: readonly string[]) => {
    const near = closest(typed, names);
    return near === undefined ? undefined : msg('Did you mean "{name}"?', { name: near });
};

function readable(document: Document): ShapeMap | undefined {
    try {
        const value: unknown = document.toJS();
        return isMap(value) ? uniform(value, false) : undefined;
    } catch {
        return undefined; // an alias to what it is in has no end; Compose's own message says so
    }
}

const mapOf = (shape: Shape | undefined): ShapeMap => (isMap(shape) ? (shape as ShapeMap) : {});
const listOf = (shape: Shape | undefined): Shape[] => (Array.isArray(shape) ? shape : []);
const textOf = (shape: Shape | undefined): string | undefined => (typeof shape === "string" ? shape : undefined);

function pick(shape: Shape | undefined) {
    const service = mapOf(shape);
    return {
        build: "build" in service ? mapOf(service["build"]) : undefined,
        dependsOn: mapOf(service["depends_on"]),
        ports: listOf(service["ports"]).map(mapOf),
        /** Profiles can keep services from running together. */
        hasProfile: listOf(service["profiles"]).length > 0,
        /** What it takes from a top-level section, and where that stands in its list or map. */
        uses(section: keyof typeof sections): { at: string | number; name: string }[] {
            if (section === "networks")
                return Object.keys(mapOf(service["networks"]))
                    .filter(name => name !== "default")
                    .map(name => ({ at: name, name }));
            return listOf(service[section]).flatMap((item, at) => {
                const map = mapOf(item);
                if (section === "volumes" && map["type"] !== "volume") return [];
                const name = textOf(item) ?? textOf(map["source"]);
                return name === undefined ? [] : [{ at, name }];
            });
        },
    };
}

function buildProblem(build: ShapeMap | undefined, path: string, entries: readonly Entry[]) {
    const context = textOf(build?.["context"]);
    // an address, a place outside the workspace, or a variable
    if (!build || context === undefined || /^[/~]|:|\$/.test(context)) return undefined;
    const folder = inFolder(folderOf(path), context);
    if (folder === undefined) return undefined;
    const exists = (wanted: string, kind: Entry["kind"]) =>
        entries.some(entry => entry.path === wanted && entry.kind === kind);
    if (folder !== "" && !exists(folder, "folder") && !entries.some(entry => entry.path.startsWith(`${folder}/`)))
        return {
            key: "context",
            message: msg(
                'There is no folder {folder} in the workspace. "build" names the folder that holds the Dockerfile.',
                { folder },
            ),
        };
    const name = textOf(build["dockerfile"]);
    if ("dockerfile_inline" in build || (name !== undefined && /^\/|\$/.test(name))) return undefined;
    const dockerfile = inFolder(folder, name ?? "Dockerfile");
    if (dockerfile === undefined || exists(dockerfile, "file")) return undefined;
    return {
        key: name === undefined ? "context" : "dockerfile",
        message: msg("There is no {dockerfile} in the workspace, so this service cannot be built.", { dockerfile }),
    };
}

const folderOf = (path: string) => path.slice(0, Math.max(0, path.lastIndexOf("/")));

/** "api", "../web/." -> "web"; undefined if it leads out of the workspace. */
function inFolder(folder: string, path: string): string | undefined {
    const parts = folder === "" ? [] : folder.split("/");
    for (const part of path.split("/")) {
        if (part === ".." && parts.pop() === undefined) return undefined;
        if (!["", ".", ".."].includes(part)) parts.push(part);
    }
    return parts.join("/");
}

type Service = { name: string } & ReturnType<typeof pick>;

function sharedPorts(services: readonly Service[]): { at: (string | number)[]; message: Translatable }[] {
    const taken: { service: Service; port: Published }[] = [];
    const found: { at: (string | number)[]; message: Translatable }[] = [];
    for (const service of services)
        for (const [index, port] of service.ports.entries()) {
            const published = publishedBy(port);
            if (!published) continue;
            const other = taken.find(
                one =>
                    overlap(one.port, published) &&
                    (one.service === service || !(one.service.hasProfile || service.hasProfile)),
            );
            if (other) {
                const shared = Math.max(published.first, other.port.first);
                found.push({
                    at: [service.name, "ports", index],
                    message: sentences(
                        other.service === service
                            ? msg("This service already publishes port {port}.", { port: shared })
                            : msg('The service "{service}" already publishes port {port}.', {
                                  service: other.service.name,
                                  port: shared,
                              }),
                        msg("Only one container can use a host port, so choose a different number before the colon."),
                    ),
                });
            }
            taken.push({ service, port: published });
        }
    return found;
}

interface Published {
    first: number;
    last: number;
    protocol: string;
    /** "": every address of the machine. */
    address: string;
}

function publishedBy(port: ShapeMap): Published | undefined {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(textOf(port["published"]) ?? "") ?? [];
    if (first === undefined) return undefined; // the engine chooses a free one, or a variable says which
    const address = textOf(port["host_ip"]) ?? "";
    return {
        first: Number(first),
        last: Number(last),
        protocol: textOf(port["protocol"]) ?? "tcp",
        address: address === "0.0.0.0" ? "" : address,
    };
}

const overlap = (one: Published, other: Published) =>
    one.protocol === other.protocol &&
    (one.address === other.address || one.address === "" || other.address === "") &&
    one.first <= other.last &&
    other.first <= one.last;

/** Offsets of what stands at `path`, or of the nearest thing above it that is in the text. */
function placeOf(document: Document, path: readonly (string | number)[]): { from: number; to: number } {
    let node: unknown = document.contents;
    let place = { from: 0, to: 0 };
    const take = (found: unknown) => {
        if (isNode(found) && found.range) place = { from: found.range[0], to: found.range[1] };
    };
    for (const part of path) {
        if (isAlias(node)) node = node.resolve(document);
        if (isMapNode(node)) {
            const pair = node.items.find(item => isScalar(item.key) && String(item.key.value) === String(part));
            if (!pair) break;
            take(isScalar(pair.value) && pair.value.value !== null ? pair.value : pair.key);
            node = pair.value;
        } else if (isSeq(node)) {
            const item = node.items.find((one, index) => index === part || (isScalar(one) && one.value === part));
            if (item === undefined) break;
            take(isMapNode(item) ? item.items[0]?.key : item);
            node = item;
        } else break;
    }
    return place;
}
