interface NodeGlobals {
    process?: { getBuiltinModule(name: "node:fs"): { readFileSync(file: URL, encoding: "utf8"): string } };
}

/**
 * The text of a file beside a module. Node reads it; in a bundle, embed-plugins.ts has replaced the call with the text.
 * So write the argument in place, as a `new URL` of a literal path and `import.meta.url`.
 *
 * Vite's `?raw` imports would need a loader hook in every Node process and worker.
 */
export function embeddedText(file: URL): string {
    const { process } = globalThis as NodeGlobals;
    if (!process) throw new Error(`${file.href} is not embedded. Add the plugin of embed-plugins.ts to this bundle.`);
    return process.getBuiltinModule("node:fs").readFileSync(file, "utf8");
}
