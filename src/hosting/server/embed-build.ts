/** Builds embed.js as one classic script: another site could load a module only from a host that sends CORS headers. */
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build } from "esbuild";
import type { Plugin } from "vite";

// No imports of our own here: vite.config.ts loads this file directly.
const source = resolve(import.meta.dirname, "../../web/embed");

/** Translations by language and message. */
type Labels = Record<string, Record<string, string>>;

export async function buildEmbedScript(labels: Labels): Promise<string> {
    const { outputFiles } = await build({
        entryPoints: [join(source, "embed.ts")],
        bundle: true,
        minify: true,
        format: "iife",
        target: "es2022",
        charset: "ascii", // a host page may have any encoding
        define: { LABELS: JSON.stringify(labels) },
        write: false,
    });
    return outputFiles[0]!.text;
}

/** Adds the script and its types to the page's build, under names that stay the same in every release. */
export function embedScript(labels: () => Labels): Plugin {
    return {
        name: "drydock-embed-script",
        apply: "build",
        async generateBundle() {
            this.emitFile({ type: "asset", fileName: "embed.js", source: await buildEmbedScript(labels()) });
            this.emitFile({ type: "asset", fileName: "embed.d.ts", source: readFileSync(join(source, "api.ts")) });
        },
    };
}
