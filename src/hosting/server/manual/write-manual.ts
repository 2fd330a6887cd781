/**
 * dist/manual/, which static/manual.html shows. Docsify renders the Markdown in the browser, so one copy works under any
 * path, and an edit of the manual needs no build of the page.
 */
import { createHash } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, sep } from "node:path";
import { buildSync } from "esbuild";
import { handBack } from "../../../shared/node/hand-back";
import { root } from "../../../shared/node/project";
import { linksForSite, sitePathOf } from "./links";

const DOCSIFY = {
    "docsify.js": "docsify.min.js",
    "docsify.css": "themes/core.min.css",
    "docsify-dark.css": "themes/addons/core-dark.min.css",
};

/** The manual's pages, pictures and settings, from the project's root. */
export const manualSources = (): string[] => [
    ...readdirSync(join(root, "docs"), { recursive: true, encoding: "utf8" })
        .map(path => `docs/${path.replaceAll(sep, "/")}`)
        .filter(path => /^[\w/-]+\.(md|png|js|css)$/.test(path))
        .sort(),
    "CHANGELOG.md",
    "SECURITY.md",
];

/** The headings and lists of the contents page, as one nested list. */
const sidebarOf = (contents: string): string =>
    contents
        .split("\n")
        .filter(line => /^(## | *- )/.test(line))
        .map(line => (line.startsWith("## ") ? line.replace("##", "-") : `  ${line}`))
        .join("\n");

/** By their paths below manual/. */
export function manualFiles(): Map<string, string | Buffer> {
    const sources = manualSources();
    const files = new Map<string, string | Buffer>();
    for (const file of sources) {
        const content = readFileSync(join(root, file));
        files.set(sitePathOf(file), file.endsWith(".md") ? linksForSite(content.toString(), file, sources) : content);
    }
    files.set("sidebar.md", sidebarOf(files.get("README.md")!.toString()));
    files.set("not-found.md", "# Page not found\n\nSearch the manual, or open [the contents](/).\n");
    const require = createRequire(import.meta.url);
    for (const [name, path] of Object.entries(DOCSIFY))
        files.set(name, readFileSync(require.resolve(`docsify/dist/${path}`)));
    const entryPoints = [join(import.meta.dirname, "../../../shared/text/ranking.ts")];
    const [ranking] = buildSync({ entryPoints, bundle: true, format: "esm", minify: true, write: false }).outputFiles;
    files.set("ranking.js", ranking!.text);
    return files;
}

/** Leaves a current copy alone, since another process may be serving it. */
export async function writeManual(dist: string): Promise<void> {
    const [folder, mark] = [join(dist, "manual"), join(dist, ".manual-from")];
    const files = manualFiles();
    const hash = createHash("sha256");
    for (const [path, content] of files) hash.update(`${path}\0`).update(content);
    const wanted = hash.digest("hex");
    if (existsSync(mark) && readFileSync(mark, "utf8") === wanted) return;
    for (const path of [mark, folder]) rmSync(path, { recursive: true, force: true });
    for (const [path, content] of files) {
        mkdirSync(dirname(join(folder, path)), { recursive: true });
        writeFileSync(join(folder, path), content);
    }
    writeFileSync(mark, wanted);
    await handBack(dist);
}
