// @tests-packs node npm
/** What vm-images/hub/node/start changes must be in use, and must not show. */
import { beforeAll, describe, expect, test } from "vitest";
import { nativeIfPossible } from "../machine";
import { useGuest } from "../test-guest";

const { sh } = useGuest({ native: nativeIfPossible });

const inImage = (script: string): Promise<string> =>
    sh(`docker run --rm -u node -w /home/node node:20-slim bash -ec "$(cat <<'END'\n${script}\nEND\n)"`);

beforeAll(() => sh("docker pull -q node:20-slim"));

describe("node", () => {
    test("starts from a snapshot, and compiles none of its own modules", async () => {
        const usage = `require("http"); const usage = require("internal/test/binding").internalBinding("builtins").getCacheUsage();
            [usage.compiledInSnapshot.includes("fs"), usage.compiledWithCache.has("http"), usage.compiledWithoutCache.size].join()`;
        expect(await inImage(`node --no-warnings --expose-internals -p '${usage}'`)).toBe("true,true,0");
    });

    test("keeps nothing of the process that made the snapshot", async () => {
        const shown =
            "[process.argv[2], process.execArgv.length, process.cwd(), process.env.TZ, new Date(0).getHours(), Math.random()]";
        const output = await inImage(
            `echo 'console.log(...${shown})' >a.js; for i in 1 2; do TZ=Asia/Tokyo node a.js word; done`,
        );
        const [first, second] = output.split("\n");
        expect(first).toMatch(/^word 0 \/home\/node Asia\/Tokyo 9 \d/);
        expect(second).not.toBe(first);
    });

    test.each([
        ["a worker", `node -e 'new worker_threads.Worker("console.log(42)", { eval: true })'`],
        ["a context", `node -p 'vm.runInNewContext("6 * 7")'`],
        [
            "an ES module",
            `echo 'exports.n = 42' >n.cjs; node --input-type=module -e 'import { n } from "./n.cjs"; console.log(n)'`,
        ],
        [
            "fetch",
            `node -e 'http.createServer((_, r) => r.end("42")).listen(8000).unref(); fetch("http://127.0.0.1:8000").then(r => r.text()).then(console.log)'`,
        ],
        ["the inspector", "node --inspect -p 42 2>log; grep -q 'Debugger listening' log"],
        ["other flags of V8", "NODE_OPTIONS=--max-old-space-size=32 node --sparkplug -p 42"],
        ["no snapshot", "node --no-node-snapshot -p 42"],
        [
            "the user's own snapshot",
            "echo 'globalThis.n = 42' >a.js; node --build-snapshot a.js; node --snapshot-blob snapshot.blob -p n",
        ],
        [
            "an addon",
            `npm install -s sqlite3@5.1.7; node -e 'new (require("sqlite3").Database)(":memory:").get("select 42 n", (_, { n }) => console.log(n))'`,
        ],
    ])("works with %s", async (_, script) => {
        expect(await inImage(script)).toBe("42");
    });

    test("still optimises what runs for long", async () => {
        const hot = "function hot(n) { return n * 3 % 7 } for (let n = 0; n < 5e6; n++) hot(n)";
        expect(await inImage(`node --trace-opt --no-concurrent-recompilation -e '${hot}'`)).toMatch(
            /completed compiling.*TURBOFAN/,
        );
    });

    test("comes without the compiler that built it", async () => {
        expect(await inImage("dpkg-query -W")).not.toMatch(/^(gcc\s|binutils|libc6-dev|libzy)/m);
    });
});

describe("npm", () => {
    const WATCH = `const vm = require("vm"), counts = { false: 0, true: 0 };
        vm.Script = class extends vm.Script { constructor(...all) { super(...all); counts[this.cachedDataRejected]++ } };
        process.on("exit", () => console.log(counts.false, "accepted", counts.true, "rejected"))`;

    test.each([
        ["from its bytecode", "", /^\d{3} accepted 0 rejected$/],
        ["from its source, if V8 has other flags", "--max-old-space-size=200", /^0 accepted \d{3} rejected$/],
    ])("installs Express %s", async (_, flags, counts) => {
        const install = `node ${flags} -r ./watch.js /usr/local/bin/npm install -s express`;
        expect(await inImage(`echo '${WATCH}' >watch.js; ${install}; node -e 'require("express")()'`)).toMatch(counts);
    });

    test("unpacks a package with its folders, large files and modes, and without its links", async () => {
        const output =
            await inImage(`mkdir -p package/a/b app; echo '{"name":"p","version":"1.0.0"}' >package/package.json
            head -c 3000000 /dev/urandom >package/a/b/large; install /dev/null package/run; ln -s /etc package/link
            tar -czf p.tgz package; cd app; npm install -s ../p.tgz
            test -x node_modules/p/run; diff -r ../package node_modules/p || true`);
        expect(output).toBe("Only in ../package: link");
    });

    test("refuses a tarball that does not match the lockfile", async () => {
        const spoil = `sed -i 's|"sha512-....|"sha512-AAAA|' package-lock.json`;
        expect(await inImage(`npm install -s ms; ${spoil}; ! npm ci --fetch-retries=0`)).toContain("EINTEGRITY");
    });

    test("tells versions from Git repositories", async () => {
        const specs = JSON.stringify(["^1.2", "latest", "a/b", "github:a/b", "git@github.com:a/b.git"]);
        const npa = 'require("/usr/local/lib/node_modules/npm/node_modules/npm-package-arg")';
        expect(await inImage(`node -p '${specs}.map(spec => ${npa}.resolve("p", spec).type).join()'`)).toBe(
            "range,tag,git,git,git",
        );
    });
});
