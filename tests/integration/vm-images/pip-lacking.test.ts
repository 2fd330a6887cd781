// @module-tag slow
// @debian python3-pip
/** What pip says, as the python image starts it, of what python.lab lacks: this machine's Python and pip against the real router. */
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { Store } from "../../../src/shared/state/store";
import { root } from "../../../src/shared/node/project";
import { createInternet } from "../../../src/sandbox/internet/router";
import { serveInternet, type Served } from "../../unit/sandbox/internet/node-server";
import { bundleOf, sha256, wheel } from "../../unit/sandbox/internet/package-indexes/wheels";

const source = join(root, "vm-images/hub/python/pip");
const start = `
import sys, _pip_start
_pip_start.TABLE, _pip_start.INDEX = "", ("127.0.0.1", int(sys.argv.pop(1)))
_pip_start.main()
`;
const packages = {
    flask: [wheel("flask", "2.0"), wheel("flask", "3.0.1", { requires: ["werkzeug>=3"] })],
    werkzeug: [wheel("werkzeug", "3.0.3")],
    orm: [wheel("orm", "1.4.5"), wheel("orm", "2.0.5"), wheel("orm", "2.1.0")],
    admin: [wheel("admin", "5.0", { requires: ["orm>=2"] })],
};
const standIns = new Store(false);
let folder: string;
let served: Served;
let told: unknown[];

beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "drydock-pip-lacking-"));
    told = [];
    const internet = createInternet(bundleOf(packages), { standIns });
    served = await serveInternet(request => internet(request, one => told.push(one)), "python.lab");
});
afterEach(() => {
    standIns.set(false);
    served.close();
    rmSync(folder, { recursive: true });
});

function pip(...argv: string[]): Promise<{ code: number; output: string; errors: string }> {
    const options = ["--index-url", `http://127.0.0.1:${served.port}/simple/`, "--target", join(folder, "site")];
    const env = {
        PATH: process.env.PATH,
        HOME: process.env.HOME,
        PYTHONPATH: source,
        PYTHONDONTWRITEBYTECODE: "1",
        PIP_CONFIG_FILE: "/dev/null",
        PIP_NO_CACHE_DIR: "1",
        PIP_DISABLE_PIP_VERSION_CHECK: "1",
        NO_PROXY: "*",
    };
    return new Promise(resolve =>
        execFile(
            "python3",
            ["-c", start, String(served.port), "install", ...options, ...argv],
            { env, cwd: folder },
            (error, output, errors) => resolve({ code: error ? Number(error.code) : 0, output, errors }),
        ),
    );
}
const installed = (name: string) => readFileSync(join(folder, "site", `${name}.py`), "utf8");
const requirements = (text: string): string => {
    writeFileSync(join(folder, "requirements.txt"), text);
    return join(folder, "requirements.txt");
};

describe("stand-ins off", { timeout: 60_000 }, () => {
    test("a version: what there is instead, after pip's own error", async () => {
        const { code, errors } = await pip("-r", requirements("flask==1.1.2\n"));
        expect(code).toBe(1);
        expect(errors).toMatch(
            /No matching distribution found for flask==1\.1\.2\nflask==1\.1\.2 is not in this sandbox, which has flask==2\.0 and flask==3\.0\.1\. Ask for that version, or turn on stand-ins/,
        );
    });

    test("a requirement with a hash means that file and no other", async () => {
        const { code, errors } = await pip("-r", requirements(`flask==1.1.2 --hash=sha256:${sha256("x")}\n`));
        expect(code).toBe(1);
        expect(errors).toContain("No matching distribution found for flask==1.1.2");
        expect(errors).not.toContain("in its place");
    });

    test("a package", async () => {
        const { code, errors } = await pip("falsk");
        expect(code).toBe(1);
        expect(errors).toContain(
            "falsk is not in this sandbox. Did you mean flask? `curl http://python.lab/` lists what is.",
        );
    });
});

describe("stand-ins on", { timeout: 60_000 }, () => {
    beforeEach(() => standIns.set(true));

    test("the nearest version of each answers, and it is said; pip's error is not", async () => {
        const { code, errors } = await pip(
            "-r",
            requirements('flask==1.1.2\nwerkzeug<1\nnosuch==1; python_version<"3"\n'),
        );
        expect(errors.split("\n").filter(line => line.includes("not in this sandbox"))).toEqual([
            "flask==1.1.2 is not in this sandbox; flask 2.0 answers in its place.",
            "werkzeug<1 is not in this sandbox; werkzeug 3.0.3 answers in its place.",
        ]);
        expect(errors).not.toContain("ERROR");
        expect(code).toBe(0);
        expect([installed("flask"), installed("werkzeug")]).toEqual([`version = "2.0"\n`, `version = "3.0.3"\n`]);
    });

    test("requirements that only conflict because of a version that is not here", async () => {
        const { code, errors } = await pip("flask==3.0.1", "werkzeug<3");
        expect(errors).toContain("werkzeug<3 is not in this sandbox; werkzeug 3.0.3 answers in its place.");
        expect(code).toBe(0);
    });

    test("versions that are here are not touched", async () => {
        expect((await pip("flask<3")).errors).not.toContain("sandbox");
        expect(installed("flask")).toBe(`version = "2.0"\n`);
        expect(served.log.filter(({ path }) => path.startsWith("/lacking"))).toEqual([]);
    });

    test("a package that is not here is still missing", async () => {
        const { code, errors } = await pip("flask==1", "nosuch");
        expect(code).toBe(1);
        expect(errors).toMatch(/No matching distribution found for nosuch\nnosuch is not in this sandbox\./);
        expect(existsSync(join(folder, "site/flask.py"))).toBe(false);
    });

    test("a substitute keeps the minor series, and the page hears of it", async () => {
        expect((await pip("ORM==2.0.9")).code).toBe(0);
        expect(installed("orm")).toContain("2.0.5");
        expect(told).toEqual([{ kind: "package-stand-in", standIn: { asked: "orm==2.0.9", answered: "orm==2.0.5" } }]);
    });

    test.each([
        ["orm==1.4.1", "is not in this sandbox"],
        ["orm==1.4.5", "conflicts with a substitute"],
    ])("%s moves only as far as another substitute needs", async (pin, why) => {
        const { code, errors } = await pip("admin==4.0", pin, "flask==2.0");
        expect(code, errors).toBe(0);
        expect(errors.split("\n").filter(line => line.includes("in its place"))).toEqual([
            "admin==4.0 is not in this sandbox; admin 5.0 answers in its place.",
            `${pin} ${why}; orm 2.0.5 answers in its place.`,
        ]);
    });

    test("a conflict of the project's own stays an error", async () => {
        const { code, errors } = await pip("admin==5.0", "orm==1.4.5");
        expect(code).toBe(1);
        expect(errors).toContain("conflicting dependencies");
    });

    test.each(["3.0.0", "3.0.1"])("a lockfile with another build's hash of %s installs, and says so", async version => {
        const { code, errors } = await pip("-r", requirements(`flask==${version} --hash=sha256:${sha256("x")}\n`));
        expect(code, errors).toBe(0);
        expect(errors).toContain("checked against its hashes instead of yours: flask, werkzeug.");
        expect(installed("flask")).toContain("3.0.1");
    });

    test("a file from outside the catalogue must still match its hash", async () => {
        writeFileSync(join(folder, "own-1.0-py3-none-any.whl"), wheel("own", "1.0").bytes);
        const locked = requirements(`own==1.0 --hash=sha256:${sha256("x")}\n`);
        const { code, errors } = await pip("--find-links", folder, "-r", locked);
        expect(code).toBe(1);
        expect(errors).toContain("DO NOT MATCH THE HASHES");
    });

    test.each(["name=orm&asked===1&answered=9", "name=orm&asked=<b>hello</b>&answered=2.0.5", ""])(
        "the page refuses the report %j",
        async query => {
            const response = await fetch(`http://127.0.0.1:${served.port}/stand-ins?${query}`, { method: "POST" });
            expect([response.status, told]).toEqual([400, []]);
        },
    );
});
