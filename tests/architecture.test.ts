import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { resolveImport, scanImports } from "../src/image/fingerprint/imports";

const source = resolve(import.meta.dirname, "../src");

/** The folders of src, lowest first. */
const order = ["shared", "machine", "sandbox", "course", "image", "authoring", "hosting", "classroom", "web", "cli"];

/** What each layer may import, type imports included. docs/internals/source.md says what each is for. */
const allowed: Record<string, readonly string[]> = {
    shared: [],
    "shared/storage": ["shared"],
    "shared/node": ["shared"],
    "machine/cpu": [],
    machine: ["machine/cpu", "shared/node", "shared"],
    "machine/agent": ["machine", "shared"],
    "machine/docker": ["machine/agent", "machine", "shared"],
    "machine/guest": ["machine/docker", "machine/agent", "machine", "shared"],
    "sandbox/internet": ["shared"],
    "sandbox/relay": ["sandbox/internet", "machine/agent", "shared"],
    "sandbox/pulls": ["sandbox/internet", "machine/guest", "machine/docker", "machine/agent", "machine", "shared"],
    "sandbox/network-faults": ["machine/docker", "machine/agent", "shared"],
    "sandbox/cluster-state": ["sandbox/network-faults", "machine/docker", "machine/agent", "shared"],
    "sandbox/inspector": ["machine/docker", "machine/agent", "shared"],
    "sandbox/webcontainer": ["shared"],
    "sandbox/preview": ["machine/agent", "shared"],
    "course/format": ["shared"],
    "course/workspace": ["course/format", "machine/agent", "shared/storage", "shared"],
    "course/links": ["course/workspace", "course/format", "sandbox/internet", "shared"],
    "course/checks": ["sandbox/network-faults", "machine/guest", "machine/docker", "machine/agent", "shared"],
    "course/proposals": ["course/checks", "course/workspace", "machine/docker", "shared"],
    "course/runner": [
        "course/checks",
        "course/workspace",
        "course/format",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "shared/storage",
        "shared",
    ],
    "course/project": [
        "sandbox/relay",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "sandbox/internet",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "machine",
        "shared",
    ],
    "course/practice": ["course/runner", "course/checks", "course/format", "shared/storage", "shared"],
    "image/fingerprint": ["shared/node"],
    "image/store": ["sandbox/internet", "machine", "shared/node", "shared"],
    "image/builder": [
        "image/store",
        "image/fingerprint",
        "course/format",
        "sandbox/internet",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "machine/cpu",
        "machine",
        "shared/node",
        "shared",
    ],
    "image/licenses": ["image/builder", "image/store", "sandbox/internet", "machine", "shared/node", "shared"],
    "image/headless": [
        "sandbox/pulls",
        "sandbox/relay",
        "image/store",
        "sandbox/internet",
        "machine/guest",
        "machine",
        "shared/node",
        "shared",
    ],
    "authoring/lint": ["course/checks", "course/format", "sandbox/internet", "shared"],
    "authoring/solver": [
        "course/project",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "machine/guest",
        "machine/agent",
        "machine",
        "shared/storage",
        "shared",
    ],
    "authoring/studio": [
        "authoring/solver",
        "authoring/lint",
        "course/proposals",
        "course/checks",
        "course/workspace",
        "course/format",
        "shared/storage",
        "shared",
    ],
    authoring: [
        "authoring/solver",
        "authoring/lint",
        "image/headless",
        "image/builder",
        "image/store",
        "image/fingerprint",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "sandbox/network-faults",
        "sandbox/internet",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "machine",
        "shared/node",
        "shared/storage",
        "shared",
    ],
    "hosting/server": ["image/store", "shared/node", "shared"],
    "hosting/gateway": [
        "sandbox/relay",
        "hosting/server",
        "image/headless",
        "image/store",
        "sandbox/internet",
        "machine/agent",
        "machine",
        "shared/node",
        "shared",
    ],
    "hosting/sandboxes": [
        "sandbox/relay",
        "hosting/gateway",
        "hosting/server",
        "image/headless",
        "image/store",
        "sandbox/internet",
        "machine/agent",
        "machine",
        "shared/node",
        "shared",
    ],
    "hosting/outbound": ["shared"],
    "hosting/relay": ["hosting/outbound", "hosting/server", "sandbox/relay", "machine/agent", "shared"],
    "hosting/mirror": [
        "hosting/outbound",
        "hosting/server",
        "image/builder",
        "sandbox/internet",
        "shared/node",
        "shared",
    ],
    "hosting/site": [
        "hosting/server",
        "image/licenses",
        "image/builder",
        "image/store",
        "course/format",
        "sandbox/internet",
        "machine",
        "shared/node",
        "shared",
    ],
    "hosting/prefetch": [
        "hosting/site",
        "hosting/server",
        "image/builder",
        "image/store",
        "sandbox/internet",
        "machine",
        "shared",
    ],
    "hosting/portable": ["shared/node", "shared"],
    "classroom/hand-in": [
        "course/runner",
        "course/workspace",
        "course/format",
        "machine/docker",
        "machine/agent",
        "shared/storage",
        "shared",
    ],
    "classroom/backup": [
        "classroom/hand-in",
        "course/practice",
        "course/runner",
        "course/workspace",
        "course/format",
        "shared/storage",
        "shared",
    ],
    "classroom/api": [
        "course/project",
        "classroom/hand-in",
        "course/practice",
        "course/runner",
        "course/workspace",
        "course/format",
        "shared/storage",
        "shared",
    ],
    "classroom/scorm": ["course/runner", "shared/storage", "shared"],
    "classroom/git": ["course/project", "course/workspace", "shared"],
    "classroom/outline": ["course/runner", "course/format", "shared/storage", "shared"],
    "classroom/grades": [
        "classroom/git",
        "classroom/api",
        "course/project",
        "course/workspace",
        "shared/node",
        "classroom/outline",
        "classroom/hand-in",
        "course/runner",
        "course/format",
        "shared/storage",
        "shared",
    ],
    "classroom/platforms": ["hosting/site", "course/project", "course/runner", "course/format", "shared"],
    "classroom/lti": ["classroom/api", "shared"],
    "classroom/server": [
        "hosting/relay",
        "authoring",
        "classroom/git",
        "course/project",
        "classroom/outline",
        "classroom/lti",
        "classroom/grades",
        "classroom/api",
        "classroom/hand-in",
        "hosting/sandboxes",
        "hosting/server",
        "course/practice",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "shared/node",
        "shared/storage",
        "shared",
    ],
    "classroom/verify": [
        "sandbox/relay",
        "shared/node",
        "course/project",
        "classroom/outline",
        "classroom/grades",
        "classroom/hand-in",
        "authoring",
        "authoring/solver",
        "authoring/lint",
        "image/headless",
        "image/builder",
        "image/store",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "sandbox/internet",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "machine",
        "shared/storage",
        "shared",
    ],
    "classroom/scorm/package": [
        "classroom/scorm",
        "hosting/site",
        "hosting/server",
        "course/format",
        "shared/node",
        "shared",
    ],
    "web/offline": ["hosting/site", "course/format", "sandbox/internet", "machine", "shared"],
    "web/embed": ["shared"],
    "web/ui": [
        "sandbox/relay",
        "course/project",
        "course/links",
        "web/offline",
        "classroom/api",
        "classroom/backup",
        "classroom/hand-in",
        "course/practice",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "sandbox/preview",
        "sandbox/webcontainer",
        "sandbox/inspector",
        "sandbox/cluster-state",
        "sandbox/network-faults",
        "sandbox/internet",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "machine",
        "shared/storage",
        "shared",
    ],
    "web/ui/studio": [
        "web/ui",
        "authoring/studio",
        "authoring/solver",
        "authoring/lint",
        "course/proposals",
        "course/checks",
        "course/format",
        "shared/storage",
        "shared",
    ],
    "web/app": [
        "sandbox/pulls",
        "sandbox/relay",
        "course/project",
        "course/links",
        "web/embed",
        "web/ui/studio",
        "authoring/studio",
        "authoring/solver",
        "authoring/lint",
        "course/proposals",
        "web/ui",
        "web/offline",
        "classroom/scorm",
        "classroom/api",
        "classroom/backup",
        "classroom/hand-in",
        "course/practice",
        "course/runner",
        "course/checks",
        "course/workspace",
        "course/format",
        "sandbox/preview",
        "sandbox/webcontainer",
        "sandbox/inspector",
        "sandbox/cluster-state",
        "sandbox/network-faults",
        "sandbox/internet",
        "machine/guest",
        "machine/docker",
        "machine/agent",
        "machine",
        "shared/storage",
        "shared",
    ],
    cli: [
        "classroom/platforms",
        "hosting/outbound",
        "hosting/relay",
        "sandbox/relay",
        "course/links",
        "course/runner",
        "course/workspace",
        "course/project",
        "classroom/scorm/package",
        "classroom/verify",
        "classroom/server",
        "classroom/grades",
        "classroom/api",
        "classroom/hand-in",
        "hosting/portable",
        "hosting/prefetch",
        "hosting/site",
        "hosting/mirror",
        "hosting/sandboxes",
        "hosting/gateway",
        "hosting/server",
        "authoring",
        "authoring/solver",
        "authoring/lint",
        "image/headless",
        "image/licenses",
        "image/builder",
        "image/store",
        "course/checks",
        "course/format",
        "sandbox/internet",
        "machine",
        "shared/node",
        "shared",
    ],
};

/** The one folder that owns each outside package which shapes the code around it. */
const owners: Record<string, readonly string[]> = {
    v86: ["machine", "image/builder"],
    "monaco-editor": ["web/ui", "web/ui/studio"],
    "@xterm/xterm": ["web/ui"],
    "@xyflow/svelte": ["web/ui"],
    svelte: ["web/ui", "web/ui/studio", "web/app"],
    hono: ["sandbox/internet"],
    yaml: ["course/format", "course/checks"],
    zstddec: ["machine", "image/builder", "image/licenses"],
    "workbox-precaching": ["web/offline"],
    "workbox-routing": ["web/offline"],
    ws: ["hosting/gateway", "hosting/relay", "hosting/sandboxes", "classroom/server"],
    "@kubernetes/client-node": ["hosting/sandboxes"],
    undici: ["hosting/outbound"],
    "prom-client": ["hosting/sandboxes"],
    "@e965/xlsx": ["classroom/grades"],
    jose: ["classroom/lti"],
    re2js: ["course/checks"],
    "ts-fsrs": ["course/practice"],
    "node-sqlite3-wasm": ["classroom/server"],
    yauzl: ["classroom/grades", "hosting/mirror", "image/builder"],
    pyodide: ["image/builder"],
    openpgp: ["image/builder"],
};

function* files(folder: string): Generator<string> {
    for (const entry of readdirSync(folder, { withFileTypes: true })) {
        const path = join(folder, entry.name);
        if (entry.isDirectory()) yield* files(path);
        else if (/\.(ts|svelte|mjs)$/.test(entry.name)) yield path;
    }
}

const importsOf = (file: string): string[] =>
    scanImports(readFileSync(file, "utf8"), file).map(({ specifier }) => specifier);

/** The innermost folder of the table around a file; the file's own folder if there is none. */
function layerOf(file: string): string {
    const path = relative(source, file);
    for (let folder = path; folder !== "."; folder = dirname(folder)) if (folder in allowed) return folder;
    return dirname(path);
}

describe("architecture", () => {
    const all = [...files(source)];

    test("every folder below src is a layer of the table", () => {
        expect([...new Set(all.map(layerOf))].filter(layer => !(layer in allowed))).toEqual([]);
    });

    test("src has ten folders, and no layer may import from a higher one", () => {
        const topOf = (layer: string) => layer.split("/")[0]!;
        const rank = (layer: string) => order.indexOf(topOf(layer));
        expect(new Set(all.map(layerOf).map(topOf))).toEqual(new Set(order));
        const upward = Object.entries(allowed).flatMap(([layer, targets]) =>
            targets.filter(target => rank(target) > rank(layer)).map(target => `${layer} -> ${target}`),
        );
        expect(upward).toEqual([]);
    });

    test("the table has no cycle", () => {
        const finished = new Set<string>();
        const reach = (layer: string, seen: string[] = []): void => {
            expect(seen).not.toContain(layer);
            if (finished.has(layer)) return;
            for (const next of allowed[layer]!) reach(next, [...seen, layer]);
            finished.add(layer);
        };
        for (const layer in allowed) reach(layer);
    });

    /** Type imports count: two files that need each other's types are one subject in two files. */
    test("no file reaches itself through its imports", () => {
        const known = new Set(all);
        const targets = (file: string) =>
            importsOf(file).flatMap(name => resolveImport(file, name, path => known.has(path)) ?? []);
        const finished = new Set<string>();
        const circles: string[] = [];
        const visit = (file: string, way: string[]): void => {
            const at = way.indexOf(file);
            if (at >= 0) circles.push([...way.slice(at), file].map(path => relative(source, path)).join(" -> "));
            if (at >= 0 || finished.has(file)) return;
            for (const target of targets(file)) visit(target, [...way, file]);
            finished.add(file);
        };
        for (const file of all) visit(file, []);
        expect(circles).toEqual([]);
    });

    test("imports go one way", () => {
        const wrong: string[] = [];
        for (const file of all) {
            const layer = layerOf(file);
            for (const name of importsOf(file)) {
                if (!name.startsWith(".")) continue;
                const target = layerOf(resolve(dirname(file), name));
                if (target !== layer && target in allowed && !allowed[layer]?.includes(target))
                    wrong.push(
                        `${relative(source, file)} imports ${target}; ${layer} may import: ${allowed[layer]?.join(", ") || "nothing"}`,
                    );
            }
        }
        expect(wrong).toEqual([]);
    });

    test("only machine/emulator imports v86's side", () => {
        const isInV86 = (path: string) => relative(source, path).startsWith("machine/v86/");
        const outside = all.filter(file => !isInV86(file) && !relative(source, file).startsWith("machine/emulator/"));
        const wrong = outside.filter(file =>
            importsOf(file).some(name => name.startsWith(".") && isInV86(resolve(dirname(file), name))),
        );
        expect(all.some(isInV86)).toBe(true);
        expect(wrong).toEqual([]);
    });

    test("the CPU imports nothing from outside its folder, not even a package", () => {
        const isInCpu = (path: string) => layerOf(path) === "machine/cpu";
        const wrong = all
            .filter(isInCpu)
            .filter(file =>
                importsOf(file).some(name => !name.startsWith(".") || !isInCpu(resolve(dirname(file), name))),
            );
        expect(all.some(isInCpu)).toBe(true);
        expect(wrong).toEqual([]);
    });

    test("each outside package stays in its owner's folder", () => {
        const wrong: string[] = [];
        for (const file of all)
            for (const name of importsOf(file))
                for (const [outside, folders] of Object.entries(owners))
                    if ((name === outside || name.startsWith(`${outside}/`)) && !folders.includes(layerOf(file)))
                        wrong.push(`${relative(source, file)} imports ${name}, which belongs to ${folders.join(", ")}`);
        expect(wrong).toEqual([]);
    });
});
