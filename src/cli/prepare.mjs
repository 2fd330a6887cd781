// npm's `prepare` script: builds the page into the package, so that an installed one needs no Vite and no folder to write
// to. It is the only script that npm runs for a git URL, but npm also runs it after every install in a checkout, which
// must not wait for a page.
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join, relative, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";

const root = resolve(fileURLToPath(import.meta.url), "../../..");
const { npm_command: command, INIT_CWD: typedIn = root } = process.env;

// For a git URL, npm clones into its cache, runs `npm install` there, and then this script once more to pack the clone.
const isClone = root.includes(`${sep}_cacache${sep}`);
const isPacked = isClone ? relative(root, typedIn) !== "" : command === "pack" || command === "publish";

// That inner install inherits --global (npm/cli#8440): it links the clone, which npm then deletes and calls a success.
if (isClone && process.env.npm_config_global === "true" && process.env.npm_config_install_links !== "true") {
    console.error("To install Drydock globally from a git URL, add --install-links: npm cannot do it without.");
    process.exit(1);
}

if (isPacked) {
    // what npm was told for the package's user must not reach the install that the build may need
    const inherited = /^(npm_config_(global|location|prefix|omit|dry_run|json|install_links)|NODE_ENV)$/i;
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !inherited.test(name)));
    const isInstalled = isClone && existsSync(join(root, "node_modules/vite"));
    const start = isInstalled ? ["--import", "tsx", "src/cli/main.ts"] : ["src/cli/bootstrap.mjs"];
    // standard output belongs to `npm pack --json`
    const build = spawnSync(process.execPath, [...start, "page"], { cwd: root, env, stdio: ["ignore", 2, 2] });
    process.exitCode = build.status ?? 1;
}
