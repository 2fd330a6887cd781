/**
 * Vite's plugins for licenses.json. Vite's own `build.license` sees only the main build, and so misses what runs in
 * workers and in the preview; it also leaves out NOTICE files.
 */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Plugin } from "vite";
import type { PagePackage } from "./page-packages.ts";

// No imports of our own but types: vite.config.ts loads this file directly.
const root = resolve(import.meta.dirname, "../../..");

/** The emulator is in the VM image, not in the bundle. Vite adds helpers of its own. Mermaid is served as it comes. */
const ALWAYS = ["v86", "vite", "@mermaid-js/tiny"];

/** The manual's scripts come prebuilt, with these packages in them. Monaco has another version of marked. */
const IN_MANUAL = ["docsify", "docsify/node_modules/marked", "common-tags", "prismjs", "tinydate", "stemmer"];

/** Folders of packages, from all builds of this process. */
const bundled = new Set<string>();

/** For every build whose output becomes part of the page. */
export const notePackages = (): Plugin => ({
    name: "drydock-note-packages",
    generateBundle(_options, bundle) {
        for (const output of Object.values(bundle))
            for (const id of output.type === "chunk" ? output.moduleIds : []) {
                const folder = /^[^\0?]*\/node_modules\/(@[^/]+\/)?[^/]+/.exec(id.replaceAll("\\", "/"))?.[0];
                if (folder !== undefined) bundled.add(folder);
            }
    },
});

/** For the main build. It writes the list when the others have run. */
export const pageLicenses = (): Plugin[] => [
    notePackages(),
    {
        name: "drydock-licenses",
        generateBundle: {
            order: "post",
            handler() {
                const folders = [
                    ...bundled,
                    ...[...ALWAYS, ...IN_MANUAL].map(name => join(root, "node_modules", name)),
                ];
                const found = new Map(folders.map(describe).map(one => [`${one.name} ${one.version}`, one]));
                const packages = [
                    ...[...found.keys()].sort().map(key => found.get(key)!),
                    composeSchema(),
                    inMermaid(),
                ];
                const source = JSON.stringify({ format: 1, packages });
                this.emitFile({ type: "asset", fileName: "licenses.json", source });
            },
        },
    },
];

const readJson = <T>(file: string): T => JSON.parse(readFileSync(file, "utf8")) as T;

let locked: Record<string, { version?: string; integrity?: string }> | undefined;

function describe(folder: string): PagePackage {
    const {
        name,
        version: full,
        license,
    } = readJson<Omit<PagePackage, "license"> & { license?: unknown }>(join(folder, "package.json"));
    const version = full.replace(/\+.*/, ""); // npm drops build metadata
    const lock = join(root, "package-lock.json");
    locked ??= existsSync(lock) ? readJson<{ packages: NonNullable<typeof locked> }>(lock).packages : {};
    const [, entry] =
        Object.entries(locked).find(
            ([path, one]) => path.endsWith(`node_modules/${name}`) && one.version === version,
        ) ?? [];
    return {
        name,
        version,
        license: typeof license === "string" ? license : undefined,
        integrity: entry?.integrity,
        text: textsIn(folder),
    };
}

const composeSchema = (): PagePackage => ({
    name: "Compose Specification",
    version: "of compose-go",
    license: "Apache-2.0",
    text: textsIn(join(root, "src/web/ui/editor/compose/spec")),
    vendored: true,
});

/** Its package names none of them. The list is that of the source map of `mermaid`, less what the tiny build leaves out. */
const inMermaid = (): PagePackage => ({
    name: "Packages bundled",
    version: "in @mermaid-js/tiny",
    license: "MIT, ISC, BSD-3-Clause, Apache-2.0",
    text: textsIn(join(root, "src/image/licenses/mermaid")),
    vendored: true,
});

const textsIn = (folder: string): string =>
    readdirSync(folder, { withFileTypes: true })
        .filter(entry => entry.isFile() && /^(licen[cs]e|copying|notice|third-?party)/i.test(entry.name))
        .map(({ name }) => name)
        .sort()
        .map(name => readFileSync(join(folder, name), "utf8").replaceAll("\r\n", "\n").trim())
        .join("\n\n");
