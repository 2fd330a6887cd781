/** Programs as scripts that need nothing but Node. */
import { existsSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { build } from "esbuild";
import { esbuildEmbed } from "../../shared/node/embed-plugins";
import { root } from "../../shared/node/project";

export const SERVER_FILE = "server.mjs";

/** What bundled CommonJS packages expect to find. */
const PRELUDE = [
    'import { createRequire as createRequireForBundle } from "node:module";',
    "const require = createRequireForBundle(import.meta.url);",
    'const __filename = require("node:url").fileURLToPath(import.meta.url);',
    'const __dirname = require("node:path").dirname(__filename);',
].join("\n");

export const bundleServer = (entry: string): Promise<Map<string, string | Uint8Array>> =>
    bundleForNode({ [SERVER_FILE]: entry });

/**
 * `entries`: main modules, by the names of their scripts. Resolves to these, the WebAssembly that their packages load from
 * beside them, and their licences.
 */
export async function bundleForNode(
    entries: Readonly<Record<string, string>>,
): Promise<Map<string, string | Uint8Array>> {
    const { outputFiles, metafile } = await build({
        entryPoints: Object.entries(entries).map(([name, entry]) => ({ in: entry, out: basename(name, ".mjs") })),
        absWorkingDir: root,
        tsconfigRaw: {},
        bundle: true,
        plugins: [esbuildEmbed()],
        platform: "node",
        format: "esm",
        target: "node20",
        banner: { js: PRELUDE },
        legalComments: "none",
        outdir: ".",
        outExtension: { ".js": ".mjs" },
        write: false,
        metafile: true,
        logLevel: "silent",
    });
    const files = new Map<string, string | Uint8Array>(outputFiles.map(({ path, text }) => [basename(path), text]));
    const inputs = Object.values(metafile.outputs).flatMap(output => Object.keys(output.inputs));
    for (const input of inputs) {
        const wasm = resolve(root, input).replace(/\.\w+$/, ".wasm");
        if (existsSync(wasm)) files.set(basename(wasm), await readFile(wasm));
    }
    return files.set("NOTICES.txt", await notices(Object.keys(entries)[0]!, inputs));
}

async function notices(script: string, inputs: readonly string[]): Promise<string> {
    const packageOf = (input: string): string =>
        input.startsWith("src/")
            ? root
            : (/^.*[\\/]node_modules[\\/](@[^\\/]+[\\/])?[^\\/]+/.exec(resolve(root, input))?.[0] ?? root);
    const texts = [...new Set([root, ...inputs.map(packageOf)])].map(async folder => {
        const { name, version, license } = JSON.parse(await readFile(join(folder, "package.json"), "utf8")) as Record<
            string,
            string
        >;
        const names = (await readdir(folder)).filter(file => /^(licen[cs]e|copying|notice)(\.\w+)?$/i.test(file));
        const licences = await Promise.all(names.map(file => readFile(join(folder, file), "utf8")));
        return [`== ${name} ${version} (${license}) ==`, ...licences].join("\n\n");
    });
    return [`${script} contains the following software.\n`, ...(await Promise.all(texts))].join("\n");
}
