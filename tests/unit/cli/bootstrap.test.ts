import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { satisfies } from "semver";
import { afterAll, expect, test } from "vitest";
import { root } from "../../../src/host/project";

interface Package {
    engines?: { node?: string };
}

const read = (path: string): string => readFileSync(join(root, path), "utf8");
const range = (JSON.parse(read("package.json")) as Package).engines!.node!;
const { "": project, ...locked } = (JSON.parse(read("package-lock.json")) as { packages: Record<string, Package> })
    .packages;

test("`engines` allows exactly the versions that every locked package accepts", () => {
    expect(project!.engines!.node).toBe(range);
    const ranges = [...new Set(Object.values(locked).map(one => one.engines?.node ?? "*"))];
    const versions = Array.from({ length: 40 * 40 }, (_, at) => `${Math.floor(at / 40)}.${at % 40}.0`);
    const accepted = versions.filter(version => ranges.every(one => satisfies(version, one)));
    expect(versions.filter(version => satisfies(version, range))).toEqual(accepted);
});

const clone = mkdtempSync(join(tmpdir(), "drydock-bootstrap-"));
afterAll(() => rmSync(clone, { recursive: true }));

/** What bootstrap.mjs prints in a fresh clone under that version. It finds no npm, so it installs nothing. */
function startWith(version: string): string {
    for (const path of ["package.json", "package-lock.json", "src/cli/bootstrap.mjs"])
        cpSync(join(root, path), join(clone, path));
    const pretend = join(clone, "version.cjs");
    writeFileSync(pretend, `Object.defineProperty(process.versions, "node", { value: "${version}" });`);
    const argv = ["--require", pretend, join(clone, "src/cli/bootstrap.mjs")];
    return spawnSync(process.execPath, argv, { encoding: "utf8", env: { PATH: clone } }).stderr;
}

test.each(["18.19.1", "20.18.3", "20.19.0", "21.7.3", "22.12.0", "22.13.0", "23.11.0", "24.0.0", "25.1.0"])(
    "the first command agrees with `engines` about Node.js %s",
    version => {
        expect(startWith(version)).toContain(
            satisfies(version, range)
                ? "Installing npm packages"
                : `does not run on Node.js ${version}. Install one of these versions and try again: 20.x from 20.19, `,
        );
    },
);

test("the first command uses nothing that stops an old Node.js before the message", () => {
    const code = read("src/cli/bootstrap.mjs").replace(/\/\/.*/g, "");
    expect(code).not.toMatch(/\?\?|\?\.|import\.meta\.(dirname|filename)|\bawait\b/);
});
