// @module-tag slow
// @debian mmdebstrap
/** Other people's tests give the same results on our CPU as on this computer's. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { imageVariants } from "../image-variants";
import { linkInto, ship } from "../linking";
import { startMachine, type StartedVm } from "../machine";
import { copyToGuest, GO_PACKAGES, makeRoot, runInGuest, runNatively, type Architecture } from "./debian-root";

const ARCHITECTURES: Architecture[] = [
    { debian: "i386", go: "386" },
    { debian: "amd64", go: "amd64" },
];

const PYTHON_TESTS = ["cmath", "float", "fractions", "hashlib", "long", "math", "struct", "zlib"];

/** With how many operations each runs, and its other options. */
const STRESSORS: Record<string, Record<string, string>> = {
    integers: {
        atomic: "5",
        bitops: "50",
        cpu: "90",
        hash: "50",
        intmath: "20",
        memcpy: "2",
        misaligned: "20",
        mpfr: "2",
        regs: "20",
        rotate: "200",
        str: "200",
        wcs: "200",
    },
    "floating point": {
        expmath: "2",
        "fp-error": "200",
        hyperbolic: "5",
        logmath: "5",
        matrix: "20",
        powmath: "2",
        trig: "5",
    },
    vectors: { veccmp: "20", vecfp: "1", vecmath: "5", vecshuf: "2", vecwide: "10" },
    "control flow": { branch: "20", context: "100", "far-branch": "2", funcret: "20", icache: "5", longjmp: "20" },
    faults: {
        "bad-altstack": "20",
        "priv-instr": "50",
        ptrace: "200",
        sigfpe: "200",
        sigill: "200",
        sigsegv: "200",
        sigtrap: "200",
        "vm-segv": "20",
    },
    memory: { fork: "50", mmap: "3 --mmap-bytes 4M", mprotect: "200", pthread: "50", vm: "2000 --vm-bytes 4M" },
};

const GDB = [
    "set breakpoint pending on",
    "break getopt_long",
    "run",
    "set $before = $pc",
    "stepi 3",
    "print $pc - $before",
    "delete",
    "watch *(int *)&optind",
    "continue",
    "delete",
    "hbreak write",
    "continue",
    "delete",
    "continue",
];

const variant = imageVariants();

describe.runIf(canRunNatively()).each(ARCHITECTURES)("$debian programs", { timeout: 30 * 60_000 }, architecture => {
    let folder: string;
    let root: string;
    let image: string;
    let guest: StartedVm;
    let links = 0;

    beforeAll(async () => {
        folder = await mkdtemp(join(tmpdir(), "drydock-cpu-"));
        root = await makeRoot(folder, architecture);
        image = await variant(async manifest => ({ ...manifest, modules: [] }));
        guest = await startMachine({ image: { base: pathToFileURL(`${image}/`).href }, records: true });
        await copyToGuest(root, guest.agent);
    }, 30 * 60_000);

    afterAll(async () => {
        await guest?.stop();
        await rm(folder, { recursive: true });
    });

    /** Links what the guest has run since the last call, and has it use that. */
    async function linkAndLoad(): Promise<void> {
        const name = `run-${++links}`;
        await ship(image, [await linkInto(image, await guest.machine.takeRecording(), name)]);
        await guest.machine.loadModules([name]);
        expect((await guest.machine.statistics()).modules).toContain(name);
    }

    /** The script succeeds here, in the quick tier and linked, and what `results` matches in its output is the same. Returns that. */
    async function compare(script: string, results: RegExp): Promise<string[]> {
        const resultsIn = (output: string, where: string): string[] => {
            expect(output, where).toMatch(/^status 0\n$(?!.)/ms);
            return [...(output.match(results) ?? [])];
        };
        const expected = resultsIn(await runNatively(root, script), "natively");
        expect(resultsIn(await runInGuest(guest.agent, script), "translated")).toEqual(expected);
        await linkAndLoad();
        expect(resultsIn(await runInGuest(guest.agent, script), "linked")).toEqual(expected);
        return expected;
    }

    test.each(PYTHON_TESTS)("pass CPython's test_%s", async name => {
        const results = await compare(`python3 -m test -v --randseed 1 test_${name}`, /^test\w+ .* \.\.\. \w+/gm);
        expect(results.filter(line => line.endsWith(" ok")).length).toBeGreaterThan(20);
    });

    test.each(GO_PACKAGES)("pass Go's tests of %s", async name => {
        // Go skips the tests that need a second core, which the VM lacks
        const results = await compare(
            `taskset -c 0 /go/${basename(name)}.test -test.short -test.v -test.skip 'TestFp|TestAllocations'`,
            /^--- \w+: \w+/gm,
        );
        expect(results.filter(line => line.includes("PASS")).length).toBeGreaterThan(4);
    });

    test("pass OpenSSL's known-answer tests", async () => {
        const script = "openssl fipsinstall -module /usr/lib/*/ossl-modules/fips.so -out fips.cnf";
        expect((await compare(script, /^.* : Pass$/gm)).length).toBeGreaterThan(30);
    });

    test("get the same digests and ciphertexts from OpenSSL", async () => {
        const key = `-K ${"5a".repeat(32)} -iv ${"c3".repeat(16)}`;
        const script = `set -e; seq 100000 > text
            for digest in md5 sha1 sha256 sha512 sha3-256 blake2b512; do openssl dgst -$digest text; done
            for cipher in aes-256-cbc aes-256-ctr chacha20; do openssl enc -$cipher ${key} -in text -out secret; openssl md5 secret; done`;
        expect(await compare(script, /= \w+$/gm)).toHaveLength(9);
    });

    test.each(Object.entries(STRESSORS))("pass stress-ng's checks of %s", async (_, stressors) => {
        const runs = Object.entries(stressors).map(
            ([name, ops]) => `stress-ng --verify --${name} 1 --${name}-ops ${ops}`,
        );
        const results = await compare(runs.join(" && "), /(passed|failed|skipped): \d.*/g);
        expect(results.filter(line => line.startsWith("passed: 1"))).toHaveLength(runs.length);
    });

    test("can be debugged with breakpoints, steps and a watchpoint", async () => {
        const script = `gdb -q -batch ${GDB.map(command => `-ex '${command}'`).join(" ")} --args seq -s, 3`;
        const results =
            /^Breakpoint \d,|in \w+ \(|^\$1 = .*|^Hardware watchpoint|^(Old|New) value.*|^1,2,3|exited normally/gm;
        const expected = [
            "Breakpoint 1,",
            "Hardware watchpoint",
            "Old value = 1",
            "New value = 2",
            "Breakpoint 3,",
            "exited normally",
        ];
        expect(await compare(script, results)).toEqual(expect.arrayContaining(expected));
    });

    test("can be traced by strace", async () => {
        const script = "strace -f -qq -e trace=execve,write,exit_group sh -c 'seq 3 > /dev/null; exit 0'";
        const calls = await compare(script, /execve\("[^"]+"|write\([^)]+\) += \d+|exit_group\(\d+\)/g);
        expect(calls).toContainEqual(expect.stringMatching(/^write\(1, "1\\n2\\n3\\n", 6\) += 6$/));
    });
});
