/** `bench --builds`. In each run the contestants follow each other, so they meet the same computer. */
import { servedMirror } from "../../src/hosting/mirror/route";
import { runRealJob } from "../real-images/run-job";
import { startRealRegistry } from "../real-images/registry";
import { realPrograms, type RealName } from "../real-images/programs";
import { setUp } from "../../src/cli/set-up";
import { ensurePage } from "../../src/hosting/server/page";
import { startServer } from "../../src/hosting/server/server";
import { currentImage, type BuiltImage } from "../../src/image/store/current-image";
import { delay } from "../../src/shared/async/abort";
import { usage } from "../../src/shared/node/usage";
import { openBrowser } from "../browser/chromium";
import { DrivenStudent } from "../browser/driven-student";
import { openFirefox } from "../browser/firefox";
import { Student } from "../browser/student";
import { countBytes, visitOf } from "./browser";
import { againstOf, readingOf, runsOf } from "./flags";
import { buildFlask, flaskFiles, layInFlask, median, succeed } from "./measure";
import { cpuShare, peakMemory, tabProcess } from "./processes";
import { programs, runProgram } from "./programs";
import { findQemu, startQemu } from "./qemu";
import { table } from "./report";
import { agentRunner, type Run, type Runner } from "./runner";
import { visitTogether } from "./together";
import { DOCKER_RUN, flask } from "./workload";

export interface BuildFlags {
    builds: string;
    runs?: string;
    against?: string;
    reading?: string;
    "no-qemu"?: boolean;
    firefox?: boolean;
    together?: boolean;
}

/** By contestant, then by what was measured: a figure of each run. */
export type BuildResults = Record<string, Record<string, number[]>>;

type Note = (what: string, figure: number) => void;

const BUILDS = ["flask", "express", ...Object.keys(programs)];
/** Not among "all": they need micromamba. */
const REAL = Object.keys(realPrograms).map(name => `real/${name}`);
const LESSON = "images/flask";
/** The checkpoint after the last command takes a varying time to save, so the quietest of these intervals is the idle one. */
const IDLE = { intervals: 8, milliseconds: 5_000 };
const NODE = "docker run --rm -v /root/express:/app -w /app node:20-slim";

const realIn = (builds: readonly string[]): RealName[] =>
    builds.filter(name => REAL.includes(name)).map(name => name.slice("real/".length) as RealName);

/** Prints the medians. */
export async function benchBuilds(flags: BuildFlags): Promise<BuildResults> {
    const builds = flags.builds === "all" ? BUILDS : flags.builds.split(",");
    const known = [...BUILDS, ...REAL];
    if (builds.some(name => !known.includes(name))) throw usage("bench", `--builds takes ${known.join(", ")} or all`);
    const [runs, reading, against] = [runsOf(flags.runs), readingOf(flags.reading), againstOf(flags.against)];
    if (flags.together && (against === undefined || flags.firefox || realIn(builds).length > 0))
        throw usage("bench", "--together needs --against, and goes with neither --firefox nor real/NAME");
    const withQemu = !flags["no-qemu"] && !flags.together && builds.includes("flask");
    if (withQemu) findQemu();
    const packs = builds.flatMap(name => (name === "express" ? ["node", "npm"] : (programs[name]?.packs ?? [])));
    await setUp({ image: true, page: true, browser: !flags.firefox, packs: [...new Set(packs)] });
    const visit = flags.firefox ? inFirefox : inChromium;
    const image = await currentImage();
    const registry = await startRealRegistry(realIn(builds));
    for (const [name, bytes] of Object.entries(registry.unpacked))
        console.error(`real/${name} unpacks to ${Math.round(bytes / 1e6)} MB`);
    const mirror = servedMirror(realIn(builds).length > 0 ? registry.mirror : undefined);
    const server = await startServer({ port: 0, dist: await ensurePage(), image: image.folder, ...mirror });
    const results: BuildResults = {};
    const noteFor =
        (name: string): Note =>
        (what, figure) => {
            ((results[name] ??= {})[what] ??= []).push(figure);
            console.error(`${name.padEnd(6)} ${what}: ${figure.toFixed(2)}`);
        };
    try {
        for (let run = 0; run < runs; run++) {
            if (flags.together) {
                await visitTogether([server.url, against!], LESSON, reading, (runner, place) =>
                    measure(runner, builds, noteFor(place === 0 ? "this" : "other")),
                );
                continue;
            }
            await visit(server.url, builds, reading, noteFor("this"));
            if (against !== undefined)
                await visit(
                    against,
                    builds.filter(name => !REAL.includes(name)),
                    reading,
                    noteFor("other"),
                );
            if (withQemu) await underQemu(image, noteFor("qemu"));
        }
    } finally {
        await server.close();
        await registry.close();
    }
    const names = ["this", "other", "qemu"].filter(name => name in results);
    const rows = Object.keys(results.this!).map(what => [
        what,
        ...names.map(name => (results[name]![what] ? median(results[name]![what]).toFixed(2) : "-")),
    ]);
    const title = `${flags.together ? "CPU time, " : ""}median of ${runs}`;
    console.log(`\n${table([[title, ...names], ...rows])}\n`);
    return results;
}

/** Runs in the page. */
const promptSeconds = (): number => performance.getEntriesByName("drydock:prompt")[0]!.startTime / 1000;

async function inChromium(url: string, builds: readonly string[], reading: number, note: Note): Promise<void> {
    const browser = await openBrowser();
    try {
        const page = browser.context.pages()[0] ?? (await browser.context.newPage());
        const bytes = countBytes(page);
        const student = new Student(page);
        await student.open(url, LESSON);
        note("first prompt, MB", (await bytes()) / 1e6);
        note("first prompt, s", await page.evaluate(promptSeconds));
        await delay(1000 * reading);
        await measure(visitOf(student).runner, builds, note);
        await measureProcess(tabProcess(), note);
    } finally {
        await browser.close();
    }
}

async function inFirefox(url: string, builds: readonly string[], reading: number, note: Note): Promise<void> {
    const driver = await openFirefox();
    try {
        const student = new DrivenStudent(driver);
        await driver.goto(`${url}#/${LESSON}`);
        await student.ready();
        note("first prompt, s", await driver.evaluate(promptSeconds));
        await delay(1000 * reading);
        const run: Runner["run"] = async command => ({ ...(await student.run(command)), output: "" });
        await measure({ name: "firefox", run }, builds, note);
        await measureProcess(tabProcess(), note);
    } finally {
        await driver.close();
    }
}

async function underQemu({ folder, manifest }: BuiltImage, note: Note): Promise<void> {
    const qemu = await startQemu(folder, manifest);
    try {
        await measure(agentRunner("qemu", qemu.agent), ["flask"], note);
        await measureProcess(qemu.pid, note);
    } finally {
        qemu.stop();
    }
}

async function measure(runner: Runner, builds: readonly string[], note: Note): Promise<void> {
    const noteRun = (what: string, { seconds, instructions }: Run): void => {
        note(`${what}, s`, seconds);
        if (instructions !== undefined) note(`${what}, M instructions`, instructions / 1e6);
    };
    noteRun("first docker run", await succeed(runner, DOCKER_RUN));
    if (builds.includes("flask")) {
        await layInFlask(runner, flaskFiles());
        noteRun("Flask build", await buildFlask(runner, `docker build -t bench-flask ${flask.folder}`, "bench-flask"));
        noteRun("Flask's first response", await succeed(runner, flask.answer));
        await succeed(runner, flask.stop);
    }
    for (let run = 0; run < 3; run++) noteRun("later docker run", await succeed(runner, DOCKER_RUN));
    if (builds.includes("express")) {
        await succeed(runner, "docker pull -q node:20-slim");
        noteRun("npm install express", await succeed(runner, `${NODE} npm install express`));
        noteRun('require("express")', await succeed(runner, `${NODE} node -e 'require("express")'`));
    }
    for (const [name, program] of Object.entries(programs))
        if (builds.includes(name)) noteRun(program.title, await runProgram(runner, program));
    for (const name of realIn(builds)) {
        noteRun(`pull of real/${name}`, await succeed(runner, `docker pull -q real/${name}`));
        noteRun(`job of real/${name}`, await runRealJob(runner, name));
    }
}

async function measureProcess(pid: number, note: Note): Promise<void> {
    const shares: number[] = [];
    while (shares.length < IDLE.intervals) shares.push(await cpuShare(pid, IDLE.milliseconds));
    note("idle CPU, %", 100 * Math.min(...shares));
    note("peak memory, MB", peakMemory(pid));
}
