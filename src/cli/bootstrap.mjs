#!/usr/bin/env node
// The first thing that runs on a fresh machine: plain JavaScript, no dependencies. In a checkout it installs the npm
// packages if they are missing or older than the lock file. Then it hands over to the actual command line. Its syntax
// must parse in Node.js 12 (Ubuntu 22.04), or the message about the version never appears: no `??`, no `?.`.
import { spawn, spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join, relative } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";

const root = fileURLToPath(new URL("../..", import.meta.url));

// `engines` has the form "^20.19.0 || ^22.13.0 || >=24.0.0": the versions that every locked package accepts.
const { engines } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
const ranges = engines.node.split(" || ").map(range => {
    const [major, minor] = range.match(/\d+/g).map(Number);
    return { major, minor, open: range.startsWith(">=") };
});
const [major, minor] = process.versions.node.split(".").map(Number);
if (!ranges.some(range => (major === range.major ? minor >= range.minor : range.open && major > range.major))) {
    const supported = ranges.map(range =>
        range.open ? `${range.major}.${range.minor} or later` : `${range.major}.x from ${range.major}.${range.minor}`,
    );
    console.error(
        `Drydock does not run on Node.js ${process.versions.node}. Install one of these versions and try again: ${supported.join(", ")}.`,
    );
    process.exit(1);
}

function installPackages(lock) {
    const digest = createHash("sha256").update(readFileSync(lock)).digest("hex");
    const mark = join(root, "node_modules", ".drydock-installed");
    if (existsSync(mark) && readFileSync(mark, "utf8") === digest) return;
    console.error("Installing npm packages (once; about half a minute) ...");
    // npm is a .cmd file on Windows, which only a shell can start
    const install = spawnSync("npm ci --no-audit --no-fund --loglevel=error", {
        cwd: root,
        shell: true,
        stdio: ["ignore", "inherit", "inherit"],
    });
    if (install.status !== 0) {
        console.error(
            "npm could not install the packages. Its message above says why. Correct that and run the command again.",
        );
        process.exit(1);
    }
    writeFileSync(mark, digest);
    // after `sudo npm start`, a plain `npm start` must still be able to write there
    const { uid, gid } = statSync(root);
    if (String(uid) === process.env.SUDO_UID && statSync(mark).uid !== uid)
        spawnSync("chown", ["-hR", `${uid}:${gid}`, join(root, "node_modules")], { stdio: "inherit" });
}

// tsx would take its settings from a tsconfig.json in the user's folder
const env = { ...process.env, TSX_TSCONFIG_PATH: join(root, "tsconfig.json") };

// npm never packs the lock file, so only a checkout has it
const lock = join(root, "package-lock.json");
if (existsSync(lock)) installPackages(lock);
// INIT_CWD undoes the change of folder by our own npm scripts. Inherited from another project's, it would mislead.
else if (relative(root, process.cwd()) !== "") env.INIT_CWD = process.cwd();

const child = spawn(
    process.execPath,
    [
        "--import",
        // by its address: Node would look for the name in the user's folder
        pathToFileURL(createRequire(import.meta.url).resolve("tsx")).href,
        "--disable-warning=ExperimentalWarning",
        join(root, "src/cli/main.ts"),
        ...process.argv.slice(2),
    ],
    { env, stdio: "inherit" },
);
// On Windows the console signals the child itself, and `kill` would end it before it has cleaned up.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"])
    process.on(signal, () => process.platform === "win32" || child.kill(signal));
child.on("exit", (code, signal) => process.exit(signal || code === null ? 1 : code));
