// @module-tag slow
/** Real npm against the router; and the image build's own fetching, which uses npm, against the same. */
import { execFile, execFileSync } from "node:child_process";
import {
    cpSync,
    mkdirSync,
    mkdtempSync,
    readdirSync,
    readFileSync,
    realpathSync,
    renameSync,
    rmSync,
    writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { Store } from "../../../../../src/shared/state/store";
import { root as projectRoot } from "../../../../../src/shared/node/project";
import { fetchNpmPackages, resolveNpmPackages } from "../../../../../src/image/builder/pins/npm-packages";
import { createInternet } from "../../../../../src/sandbox/internet/router";
import { bundleOfFiles } from "../../../../unit/sandbox/internet/bundle-of-files";
import { serveInternet, type Served } from "../../../../unit/sandbox/internet/node-server";
import { integrityOf, npmIndexFiles } from "../../../../unit/sandbox/internet/package-indexes/npm-packages";

let scratch: string;
let files: Map<string, Buffer>;
let served: Served;

beforeAll(() => {
    scratch = mkdtempSync(join(tmpdir(), "drydock-npm-test-"));
    files = npmIndexFiles(source => {
        const folder = join(scratch, `${source.name}-${source.version}`);
        mkdirSync(join(folder, "package"), { recursive: true });
        writeFileSync(join(folder, "package/package.json"), JSON.stringify(source));
        writeFileSync(join(folder, "package/index.js"), `module.exports = ${JSON.stringify(source.version)};\n`);
        writeFileSync(join(folder, "package/cli.js"), "#!/usr/bin/env node\nconsole.log('hello');\n");
        return execFileSync("tar", ["-cz", "-C", folder, "package"]);
    });
});
afterAll(() => rmSync(scratch, { recursive: true }));

const serve = async (change?: (path: string, bytes: Uint8Array) => Uint8Array | undefined) =>
    (served = await serveInternet(createInternet(bundleOfFiles(files, change)), "node.lab"));

/** This machine's npm settings are left out: no proxy, no configuration, a separate cache. */
function environment(): Record<string, string | undefined> {
    const kept = Object.entries(process.env).filter(([name]) => !/^(npm_|https?_proxy|all_proxy)/i.test(name));
    const settings = {
        registry: `http://127.0.0.1:${served.port}/`,
        cache: join(scratch, `cache-${served.port}`),
        userconfig: join(scratch, "none"),
        globalconfig: join(scratch, "none-either"),
        "replace-registry-host": "always",
        "fetch-retries": "0",
    };
    return {
        ...Object.fromEntries(kept),
        NO_PROXY: "*",
        ...Object.fromEntries(Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, value])),
    };
}

describe("npm", { timeout: 60_000 }, () => {
    let project: string;
    beforeEach(() => {
        project = mkdtempSync(join(scratch, "project-"));
        writeFileSync(join(project, "package.json"), JSON.stringify({ name: "try", version: "1.0.0" }));
    });
    afterEach(() => served.close());

    const npm = (...argv: string[]) => npmAt(undefined, argv);
    /** `program`: an npm-cli.js in the place of this machine's npm. */
    const npmAt = (program: string | undefined, argv: string[]): Promise<{ code: number; output: string }> =>
        new Promise(resolve =>
            execFile(
                program === undefined ? "npm" : process.execPath,
                program === undefined ? argv : [program, ...argv],
                { cwd: project, env: environment() },
                (error, stdout, stderr) => resolve({ code: error ? Number(error.code) : 0, output: stdout + stderr }),
            ),
        );

    test("install: the newest release and its dependencies, scoped ones too, audited silently", async () => {
        await serve();
        const { code, output } = await npm("install", "greet");
        expect(output).toMatch(/added 2 packages, and audited 3 packages[^]*found 0 vulnerabilities/);
        expect(output).not.toMatch(/npm (error|warn)/);
        expect(code).toBe(0);
        expect(JSON.parse(readFileSync(join(project, "package.json"), "utf8")).dependencies).toEqual({
            greet: "^1.10.0",
        });
        expect(execFileSync(join(project, "node_modules/.bin/greet")).toString()).toBe("hello\n");
        expect(readdirSync(join(project, "node_modules/@lab"))).toEqual(["words"]);
        // npm looks for a newer npm, and accepts the refusal silently
        expect(served.log.filter(({ status, path }) => status !== 200 && path !== "/npm")).toEqual([]);
        expect((await npm("ci")).output).toContain("added 2 packages");
    });

    test("a specific version, a tag, a range", async () => {
        await serve();
        expect((await npm("install", "greet@1.0.0")).code).toBe(0);
        expect((await npm("install", "greet@latest")).code).toBe(0);
        expect((await npm("install", "greet@^1.2")).code).toBe(0);
        const { code, output } = await npm("install", "greet@3");
        expect(code).not.toBe(0);
        expect(output).toContain("No matching version found for greet@3");
    });

    test("view, search, ping, dist-tag, outdated", async () => {
        await serve();
        expect((await npm("view", "greet")).output).toMatch(/greet@1\.10\.0[^]*says hello well[^]*@lab\/words/);
        expect((await npm("view", "greet", "versions", "--json")).output).toContain('"2.0.0-beta.1"');
        const found = await npm("search", "--parseable", "greet");
        expect(
            found.output
                .trim()
                .split("\n")
                .map(line => line.split("\t")[0]),
        ).toEqual(["greet", "@lab/words"]);
        expect((await npm("search", "nothing-like-it")).output).toContain("No matches found");
        expect((await npm("ping")).output).toContain("PONG");
        expect((await npm("dist-tag", "ls", "@lab/words")).output).toBe("latest: 2.3.0\n");
        await npm("install", "greet@1.0.0");
        expect((await npm("outdated")).output).toContain("1.10.0");
    });

    test.each([
        ["nosuch", "nosuch is not in this sandbox. curl http://node.lab/ lists what is."],
        ["gret", "gret is not in this sandbox. Did you mean greet? curl http://node.lab/ lists what is."],
    ])("a missing package, %s: npm prints the page's words", async (name, words) => {
        await serve();
        const { code, output } = await npm("install", name);
        expect(code).not.toBe(0);
        expect(output).toMatch(/npm (error|ERR!) 404 .*/);
        expect(output).toContain(`${words}\n`);
    });

    describe("the npm of the node image", () => {
        const standIns = new Store(false);
        let program: string;

        beforeAll(() => {
            const installed = join(realpathSync(execFileSync("which", ["npm"], { encoding: "utf8" }).trim()), "../..");
            const copy = join(scratch, "npm");
            cpSync(installed, copy, { recursive: true });
            // as src/image/builder/node/npm-programs.ts does
            const pick = join(copy, "node_modules/npm-pick-manifest/lib");
            renameSync(join(pick, "index.js"), join(pick, "usual.js"));
            cpSync(join(projectRoot, "vm-images/hub/node/pick-manifest.js"), join(pick, "index.js"));
            program = join(copy, "bin/npm-cli.js");
        }, 60_000);
        beforeEach(async () => {
            served = await serveInternet(createInternet(bundleOfFiles(files), { standIns }), "node.lab");
        });
        afterEach(() => standIns.set(false));

        const own = (...argv: string[]) => npmAt(program, argv);
        const saved = () =>
            (JSON.parse(readFileSync(join(project, "package.json"), "utf8")) as { dependencies?: unknown })
                .dependencies;
        const greets = () => readFileSync(join(project, "node_modules/greet/index.js"), "utf8");

        test.each(["greet@3", "greet@1.2.3"])("%s: says what there is", async wanted => {
            const { code, output } = await own("install", wanted);
            expect(code).not.toBe(0);
            expect(output).toContain(
                `${wanted} is not in this sandbox, which has greet@1.0.0 and greet@1.10.0 and greet@2.0.0-beta.1. Ask for that, for example: npm install greet@1.10.0\n`,
            );
            expect(output).toContain(`If you write this course: drydock bundle add npm ${wanted}\n`);
        });

        test.each([
            ["greet@3", "1.10.0", "^3.0.0"],
            ["greet@~0.9.1", "1.0.0", "^0.9.1"],
            ["greet@1.2.3", "1.10.0", "^1.2.3"],
            ["greet@next", "1.10.0", "^1.10.0"],
        ])("with stand-ins on, %s: %s answers, and it is said", async (wanted, version, range) => {
            standIns.set(true);
            const { code, output } = await own("install", wanted);
            expect(output).toContain(`${wanted} is not in this sandbox; greet ${version} answers in its place.\n`);
            expect(output.split("in its place")).toHaveLength(2);
            expect(code, output).toBe(0);
            expect(greets()).toContain(version);
            expect(saved()).toEqual({ greet: range });
            // what it wrote down installs again
            expect(await own("ci")).toMatchObject({ code: 0 });
            expect(greets()).toContain(version);
        });

        test("with stand-ins on, versions that are here are not touched", async () => {
            standIns.set(true);
            const { output } = await own("install", "greet@1.0.0");
            expect(output).not.toContain("sandbox");
            expect(greets()).toContain("1.0.0");
        });

        test("stand-ins that are turned on between two tries answer at once", async () => {
            expect((await own("install", "greet@3")).code).not.toBe(0);
            standIns.set(true);
            expect((await own("install", "greet@3")).code).toBe(0);
        });
    });

    test("a lock file that asks for what is not here: says what to do", async () => {
        await serve();
        const resolved = `http://127.0.0.1:${served.port}/greet/-/greet-0.1.0.tgz`;
        const root = { name: "try", version: "1.0.0", dependencies: { greet: "0.1.0" } };
        writeFileSync(join(project, "package.json"), JSON.stringify(root));
        writeFileSync(
            join(project, "package-lock.json"),
            JSON.stringify({
                name: "try",
                version: "1.0.0",
                lockfileVersion: 3,
                packages: { "": root, "node_modules/greet": { version: "0.1.0", resolved } },
            }),
        );
        const { code, output } = await npm("ci");
        expect(code).not.toBe(0);
        expect(output).toContain(
            "greet-0.1.0.tgz is not in this sandbox; of greet it has 1.0.0, 1.10.0, 2.0.0-beta.1. If package-lock.json asks for it: rm package-lock.json, and npm install",
        );
    });

    test("nothing is published here", async () => {
        await serve();
        const { code, output } = await npm("publish", `--//127.0.0.1:${served.port}/:_authToken=x`);
        expect(code).not.toBe(0);
        expect(output).toContain("cannot be written to");
    });

    test("a tarball that is not what its hash says is refused", async () => {
        await serve((path, bytes) =>
            path.endsWith("greet-1.10.0.tgz") ? Buffer.concat([bytes, Buffer.from("x")]) : bytes,
        );
        const { code, output } = await npm("install", "greet");
        expect(code).not.toBe(0);
        expect(output).toContain("EINTEGRITY");
    });

    /** A PATH on which `npm` is that version. */
    function pathWithNpm(version: string): string {
        // npm 12 does not support Node.js 20, but these commands work on it
        execFileSync("npm", ["install", "--no-audit", "--no-engine-strict", "--loglevel=error", `npm@${version}`], {
            cwd: project,
        });
        return [join(project, "node_modules/.bin"), process.env.PATH].join(delimiter);
    }

    test.each(["10.9.4", "12.2.3"])("the image build resolves, fetches and lists with npm %s", async version => {
        const PATH = pathWithNpm(version);
        await serve();
        const before = { ...process.env };
        const context = { log: join(scratch, "log") };
        const out = join(project, "fetched");
        try {
            Object.assign(process.env, environment(), { PATH });
            const pinned = await resolveNpmPackages(["greet", "greet@1.0.0"], context);
            expect(pinned.map(({ name, version }) => `${name}@${version}`)).toEqual([
                "@lab/words@2.3.0",
                "greet@1.0.0",
                "greet@1.10.0",
            ]);
            await fetchNpmPackages(pinned, out, context);
            await expect(
                fetchNpmPackages([{ ...pinned[0]!, integrity: "sha512-other" }], out, context),
            ).rejects.toMatchObject({ code: "image.npm-damaged" });
        } finally {
            for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
            Object.assign(process.env, before);
        }
        const index = JSON.parse(readFileSync(join(out, "index.json"), "utf8")) as {
            packages: Record<string, { manifest: unknown; file: string; integrity: string }[]>;
        };
        expect(index.packages.greet![1]).toMatchObject({
            manifest: { version: "1.10.0", bin: { greet: "cli.js" } },
            file: "greet-1.10.0.tgz",
            fileCount: 4,
            integrity: integrityOf(files.get("internet/node/greet-1.10.0.tgz")!),
        });
        expect(
            readFileSync(join(out, index.packages["@lab/words"]![0]!.file)).equals(
                files.get("internet/node/lab-words-2.3.0.tgz")!,
            ),
        ).toBe(true);
    });
});
