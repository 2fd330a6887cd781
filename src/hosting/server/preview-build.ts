/**
 * Builds the preview origin's files: each script whole and in one file, under a stable name, since a service worker is
 * looked up by its address and must not load parts from elsewhere.
 */
import { readFileSync } from "node:fs";
import { basename, join, resolve } from "node:path";
import { build, type Plugin } from "vite";

// No imports of our own here: vite.config.ts loads this file directly.
const source = resolve(import.meta.dirname, "../../sandbox/preview");
const scripts = [
    join(source, "worker/service-worker.ts"),
    join(source, "frame/bridge-frame.ts"),
    join(source, "frame/waiting.ts"),
    join(source, "frame/drydock-addresses.ts"),
];
const documents = [join(source, "frame/bridge.html"), join(source, "frame/waiting.html")];

interface BuildOptions {
    /** Default true. Without it, constants keep their names, so that a test can turn the result into an older build. */
    minify?: boolean;
    /** For each script's own build. */
    plugins?: Plugin[];
}

/** File name to content. */
export async function buildPreview(options: BuildOptions = {}): Promise<Map<string, string>> {
    const files = new Map<string, string>();
    for (const path of documents) files.set(basename(path), readFileSync(path, "utf8"));
    for (const path of scripts) files.set(`${basename(path, ".ts")}.js`, await buildScript(path, options));
    return files;
}

async function buildScript(entry: string, { minify = true, plugins }: BuildOptions): Promise<string> {
    const built = await build({
        configFile: false,
        root: source,
        publicDir: false,
        logLevel: "error",
        plugins,
        build: {
            write: false,
            target: "es2022",
            minify,
            // As a library, so that Vite adds no preload helper to the runner's import().
            lib: { entry, formats: ["iife"], name: "preview" },
            rolldownOptions: { optimization: { inlineConst: minify } },
        },
    });
    const outputs = (Array.isArray(built) ? built : [built]).flatMap(result =>
        "output" in result ? result.output : [],
    );
    const chunk = outputs.find(output => output.type === "chunk");
    if (outputs.length !== 1 || !chunk)
        throw new Error(
            `${basename(entry)} does not build into a single file: it must not load modules at run time. Look for import().`,
        );
    return chunk.code;
}

const RUNNER_MODULE = "virtual:drydock-preview-runner";

/** The runner's script as a string in a module of the page, which hands it to each sandboxed frame. */
export function previewRunner(options: BuildOptions = {}): Plugin {
    return {
        name: "drydock-preview-runner",
        resolveId: id => (id === RUNNER_MODULE ? `\0${RUNNER_MODULE}` : undefined),
        async load(id) {
            if (id !== `\0${RUNNER_MODULE}`) return undefined;
            const script = await buildScript(join(source, "runner/sandboxed/main.ts"), options);
            return `export default ${JSON.stringify(script)};`;
        },
    };
}

/** Adds the preview origin's files to the page's build, below `preview/`; the server serves that folder on the second port. */
export function previewFiles(options: BuildOptions = {}): Plugin {
    return {
        name: "drydock-preview",
        apply: (_config, { command }) => command === "build",
        async generateBundle() {
            for (const [name, source] of await buildPreview(options))
                this.emitFile({ type: "asset", fileName: `preview/${name}`, source });
        },
    };
}
