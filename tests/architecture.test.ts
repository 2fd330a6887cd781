import { readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { describe, expect, test } from "vitest";
import { resolveImport, scanImports } from "../src/host/fingerprint/imports";

const source = resolve(import.meta.dirname, "../src");

/** What each layer may import, type imports included. docs/architecture.md says what each is for. */
const allowed: Record<string, readonly string[]> = {
    base: [],
    lesson: ["base"],
    internet: ["base"],
    storage: ["base"],
    machine: ["base"],
    agent: ["machine", "base"],
    docker: ["agent", "machine", "base"],
    guest: ["docker", "agent", "machine", "base"],
    workspace: ["storage", "agent", "lesson", "base"],
    faults: ["docker", "agent", "base"],
    cluster: ["faults", "docker", "agent", "base"],
    lab: ["docker", "agent", "base"],
    checks: ["faults", "guest", "docker", "agent", "base"],
    laptop: ["base"],
    engine: ["checks", "workspace", "storage", "guest", "docker", "agent", "lesson", "base"],
    backup: ["engine", "workspace", "storage", "lesson", "base", "hand-in"],
    offline: ["site", "machine", "lesson", "internet", "base"],
    class: ["engine", "workspace", "storage", "lesson", "base", "hand-in"],
    scorm: ["engine", "storage", "base"],
    preview: ["agent", "base"],
    "hand-in": ["engine", "workspace", "storage", "docker", "agent", "lesson", "base"],
    grades: ["hand-in", "engine", "storage", "lesson", "base"],
    ui: [
        "offline",
        "backup",
        "class",
        "preview",
        "laptop",
        "hand-in",
        "engine",
        "checks",
        "lab",
        "cluster",
        "faults",
        "workspace",
        "storage",
        "guest",
        "docker",
        "agent",
        "machine",
        "lesson",
        "internet",
        "base",
    ],
    app: [
        "scorm",
        "class",
        "ui",
        "offline",
        "backup",
        "preview",
        "laptop",
        "hand-in",
        "engine",
        "checks",
        "lab",
        "cluster",
        "faults",
        "workspace",
        "storage",
        "guest",
        "docker",
        "agent",
        "machine",
        "lesson",
        "internet",
        "base",
    ],
    host: ["guest", "docker", "agent", "machine", "internet", "base"],
    "image-builder": ["host", "guest", "docker", "agent", "machine", "internet", "base"],
    server: ["host", "base"],
    gateway: ["server", "host", "agent", "machine", "internet", "base"],
    mirror: ["image-builder", "server", "host", "internet", "base"],
    "class-server": [
        "server",
        "host",
        "grades",
        "class",
        "hand-in",
        "engine",
        "checks",
        "workspace",
        "storage",
        "lesson",
        "base",
    ],
    authoring: [
        "image-builder",
        "host",
        "engine",
        "checks",
        "faults",
        "workspace",
        "storage",
        "guest",
        "docker",
        "agent",
        "machine",
        "lesson",
        "internet",
        "base",
    ],
    licenses: ["image-builder", "host", "machine", "internet", "base"],
    site: ["scorm", "lesson", "licenses", "image-builder", "server", "host", "machine", "internet", "base"],
    portable: ["host", "base"],
    verify: [
        "authoring",
        "image-builder",
        "host",
        "grades",
        "hand-in",
        "engine",
        "checks",
        "workspace",
        "storage",
        "guest",
        "docker",
        "agent",
        "machine",
        "lesson",
        "internet",
        "base",
    ],
    cli: [
        "gateway",
        "mirror",
        "portable",
        "licenses",
        "site",
        "class-server",
        "class",
        "verify",
        "grades",
        "hand-in",
        "authoring",
        "image-builder",
        "server",
        "host",
        "checks",
        "lesson",
        "machine",
        "internet",
        "base",
    ],
};

/** The one folder that owns each outside package which shapes the code around it. */
const owners: Record<string, readonly string[]> = {
    v86: ["machine", "image-builder"],
    "monaco-editor": ["ui"],
    "@xterm/xterm": ["ui"],
    "@xyflow/svelte": ["ui"],
    svelte: ["ui", "app"],
    hono: ["internet"],
    yaml: ["lesson", "checks"],
    zstddec: ["machine", "image-builder", "licenses"],
    "workbox-precaching": ["offline"],
    "workbox-routing": ["offline"],
    ws: ["gateway"],
    re2js: ["checks"],
    "node-sqlite3-wasm": ["class-server"],
    yauzl: ["grades", "mirror"],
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

/** `vm` is v86's side of `machine`. */
const layerOf = (file: string) => relative(source, file).split("/")[0]!.replace(/^vm$/, "machine");

describe("architecture", () => {
    const all = [...files(source)];

    test("every folder below src is a layer of the table", () => {
        expect([...new Set(all.map(layerOf))].filter(layer => !(layer in allowed))).toEqual([]);
    });

    test("the table has no cycle", () => {
        const reach = (layer: string, seen: string[] = []): void => {
            expect(seen).not.toContain(layer);
            for (const next of allowed[layer]!) reach(next, [...seen, layer]);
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
        const isInV86 = (path: string) => /^(vm|machine\/v86)\//.test(relative(source, path));
        const outside = all.filter(file => !isInV86(file) && !relative(source, file).startsWith("machine/emulator/"));
        const wrong = outside.filter(file =>
            importsOf(file).some(name => name.startsWith(".") && isInV86(resolve(dirname(file), name))),
        );
        expect(all.some(isInV86)).toBe(true);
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
