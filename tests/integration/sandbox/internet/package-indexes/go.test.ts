/** Real `go` against the router; and the image build's own fetching, which uses `go`, against the same. */
import { execFile, execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { findHostProgram } from "../../../../../src/image/builder/stage-runner/host-packages";
import { fetchGoModules, resolveGoModules } from "../../../../../src/image/builder/pins/go-modules";
import { createInternet } from "../../../../../src/sandbox/internet/router";
import { bundleOfFiles } from "../../../../unit/sandbox/internet/bundle-of-files";
import { serveInternet, type Served } from "../../../../unit/sandbox/internet/node-server";

/** `lab.test/Words` has two versions; `lab.test/greet` needs the lower one. */
const modules = [
    { path: "lab.test/Words", version: "v1.0.0", code: 'package words\n\nconst Hello = "hello"\n' },
    { path: "lab.test/Words", version: "v1.1.0", code: 'package words\n\nconst Hello = "good day"\n' },
    {
        path: "lab.test/greet",
        version: "v1.0.0",
        needs: "require lab.test/Words v1.0.0\n",
        code: 'package greet\n\nimport words "lab.test/Words"\n\nfunc Greet() string { return words.Hello }\n',
    },
];

let scratch: string;
let served: Served;
const files = new Map<string, Buffer>();

beforeAll(() => {
    scratch = mkdtempSync(join(tmpdir(), "drydock-go-test-"));
    const index: Record<string, { versions: string[]; named: string[] }> = {};
    for (const { path, version, code, needs = "" } of modules) {
        const top = `${path}@${version}`;
        mkdirSync(join(scratch, "sources", top), { recursive: true });
        const goMod = `module ${path}\n\ngo 1.24\n\n${needs}`;
        writeFileSync(join(scratch, "sources", top, "go.mod"), goMod);
        writeFileSync(join(scratch, "sources", top, "code.go"), code);
        const zip = join(scratch, `${createHash("sha256").update(top).digest("hex")}.zip`);
        const program =
            "import sys, zipfile\nwith zipfile.ZipFile(sys.argv[1], 'w') as z: [z.write(f) for f in sys.argv[2:]]";
        execFileSync("python3", ["-c", program, zip, `${top}/go.mod`, `${top}/code.go`], {
            cwd: join(scratch, "sources"),
        });
        const at = `internet/go/${path.replace("Words", "!words")}/@v/${version}`;
        files.set(`${at}.mod`, Buffer.from(goMod));
        files.set(`${at}.info`, Buffer.from(JSON.stringify({ Version: version })));
        files.set(`${at}.zip`, readFileSync(zip));
        (index[path] ??= { versions: [], named: [] }).versions.push(version);
    }
    files.set("internet/go/index.json", Buffer.from(JSON.stringify({ modules: index })));
});
afterAll(() => rmSync(scratch, { recursive: true }));

describe("go", { timeout: 120_000 }, () => {
    let project: string;
    const before = { ...process.env };
    beforeEach(async () => {
        served = await serveInternet(createInternet(bundleOfFiles(files)), "go.lab");
        project = mkdtempSync(join(scratch, "project-"));
        writeFileSync(join(project, "go.mod"), "module try\n\ngo 1.24\n");
        const settings = { GOPROXY: `http://127.0.0.1:${served.port}`, GOSUMDB: "off", GOTOOLCHAIN: "local" };
        Object.assign(process.env, settings, {
            GOMODCACHE: join(project, "../cache"),
            GOFLAGS: "-modcacherw",
            NO_PROXY: "*",
        });
    });
    afterEach(() => {
        served.close();
        for (const name of Object.keys(process.env)) if (!(name in before)) delete process.env[name];
        Object.assign(process.env, before);
    });
    const go = (...argv: string[]): Promise<{ code: number; output: string }> =>
        new Promise(resolve =>
            execFile(findHostProgram("go") ?? "go", argv, { cwd: project }, (error, stdout, stderr) =>
                resolve({ code: error ? Number(error.code) : 0, output: stdout + stderr }),
            ),
        );

    test("get, tidy and download: the newest version, or the one that is asked for, with what it needs", async () => {
        writeFileSync(join(project, "main.go"), 'package main\n\nimport _ "lab.test/greet"\n\nfunc main() {}\n');
        expect(await go("mod", "tidy")).toMatchObject({ code: 0 });
        expect(readFileSync(join(project, "go.mod"), "utf8")).toMatch(/lab\.test\/Words v1\.0\.0 \/\/ indirect/);
        expect(await go("get", "lab.test/Words@latest")).toMatchObject({ code: 0 });
        expect(readFileSync(join(project, "go.mod"), "utf8")).toContain("lab.test/Words v1.1.0");
        expect(await go("mod", "download")).toMatchObject({ code: 0 });
        expect((await go("list", "-m", "-versions", "lab.test/Words")).output).toBe("lab.test/Words v1.0.0 v1.1.0\n");
    });

    test.each([
        [
            "lab.test/gret",
            "lab.test/gret is not in this sandbox. Did you mean lab.test/greet? curl http://go.lab/ lists what is.",
        ],
        [
            "lab.test/greet@v1.2.3",
            "lab.test/greet v1.2.3 is not in this sandbox, which has v1.0.0. Ask for that: go get lab.test/greet@v1.0.0",
        ],
    ])("what is missing, %s: go prints the page's words", async (wanted, words) => {
        const { code, output } = await go("get", wanted);
        expect(code).not.toBe(0);
        expect(output).toContain(words);
    });

    test("the image build pins as go.sum does, and refuses what differs", async () => {
        const context = { log: join(scratch, "log") };
        const pinned = await resolveGoModules(["lab.test/greet@v1.0.0"], context);
        expect(pinned.map(line => line.split(" h1:")[0])).toEqual([
            "lab.test/Words v1.0.0",
            "lab.test/Words v1.0.0/go.mod",
            "lab.test/greet v1.0.0",
            "lab.test/greet v1.0.0/go.mod",
        ]);
        const out = join(scratch, "fetched");
        await fetchGoModules(pinned, out, context);
        expect(JSON.parse(readFileSync(join(out, "index.json"), "utf8"))).toEqual({
            modules: {
                "lab.test/Words": { versions: ["v1.0.0"], named: [] },
                "lab.test/greet": { versions: ["v1.0.0"], named: [] },
            },
        });
        const zip = "lab.test/!words/@v/v1.0.0.zip";
        expect(readFileSync(join(out, zip)).equals(files.get(`internet/go/${zip}`)!)).toBe(true);
        const other = pinned.map(line => line.replace(/h1:.*/, `h1:${Buffer.alloc(32).toString("base64")}`));
        await expect(fetchGoModules(other, out, context)).rejects.toMatchObject({ code: "image.go-modules" });
    });
});
