/** Bundler plugins that replace each call of `embeddedText` with its file's text. */
import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import type { Plugin as EsbuildPlugin } from "esbuild";
import type { Plugin as VitePlugin } from "vite";

const CALL = /\bembeddedText\(\s*new URL\("([^"]+)", import\.meta\.url\),?\s*\)/g;

function embed(source: string, module: string, onRead?: (file: string) => void): string {
    return source.replace(CALL, (_call, path: string) => {
        const file = resolve(dirname(module), path);
        onRead?.(file);
        return JSON.stringify(readFileSync(file, "utf8"));
    });
}

export const viteEmbed = (): VitePlugin => ({
    name: "drydock-embed",
    // before Vite turns the URL into that of an asset
    enforce: "pre",
    transform: {
        filter: { id: /\.ts$/, code: "embeddedText(" },
        handler(source, module) {
            return { code: embed(source, module, file => this.addWatchFile(file)), map: null };
        },
    },
});

export const esbuildEmbed = (): EsbuildPlugin => ({
    name: "drydock-embed",
    setup(build) {
        build.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
            contents: embed(readFileSync(path, "utf8"), path),
            loader: "ts",
        }));
    },
});
