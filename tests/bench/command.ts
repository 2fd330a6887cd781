/** `bench`: every figure that the project names, from one run on one machine. */
import { execFileSync } from "node:child_process";
import { cpus } from "node:os";
import { parseArgs } from "node:util";
import type { Command } from "../../src/cli/command";
import { openHeadless } from "../../src/image/headless/headless";
import { writeOutput } from "../../src/shared/node/caller-path";
import { currentImage } from "../../src/image/store/current-image";
import { ensurePage } from "../../src/hosting/server/page";
import { usage } from "../../src/shared/node/usage";
import { root } from "../../src/shared/node/project";
import { startServer } from "../../src/hosting/server/server";
import { setUp } from "../../src/cli/set-up";
import { takeLongTasks, openBench } from "./browser";
import { benchBuilds } from "./builds";
import { measureDownload } from "./download";
import { measureClass } from "./class/measure-class";
import { benchClusters } from "./clusters/command";
import { meetsTargets } from "./clusters/figures";
import { clusterOptions } from "./clusters/options";
import { benchDrills } from "./drills/command";
import { benchLessons } from "./lessons/command";
import { flaskFiles, measureAll, median, succeed, type Measurement } from "./measure";
import { profileCommands, profileLesson } from "./profile/command";
import { findQemu, startQemu } from "./qemu";
import { bar, type Bar } from "./bars";
import { bars, comparison } from "./report";
import { agentRunner, type Run } from "./runner";
import { measureScene, sceneNeeds, scenes } from "./scenes";
import { measureSandboxes } from "./sandboxes/measure-sandboxes";
import { DOCKER_RUN } from "./workload";

/** Reading time that the bars allow for the warm-up, milliseconds. */
const READING = 60_000;

/** The scenes that `--scenes` names. Throws a usage error for an unknown one. */
function sceneNames(option: string | undefined): string[] {
    const known = Object.keys(scenes);
    const names = option === "all" ? known : (option?.split(",") ?? []);
    const unknown = names.find(name => !known.includes(name));
    if (unknown !== undefined)
        throw usage("bench", `there is no scene "${unknown}". Choose from: ${known.join(", ")}, all`);
    return names;
}

export const bench: Command = {
    name: "bench",
    summary: "measure start, bytes, docker commands; Chromium, Node and QEMU side by side",
    help: `npm run drydock -- bench [--no-browser] [--no-node] [--no-qemu] [--json FILE]
npm run drydock -- bench --scenes flask,pulls,compose,store,kept,lab
npm run drydock -- bench --lessons all [--against URL] [--reading SECONDS] [--no-return] [--no-qemu] [--json FILE]
npm run drydock -- bench --clusters swarm,kubernetes [--runs N] [--against URL] [--reading SECONDS] [--json FILE]
npm run drydock -- bench --builds flask,express [--runs N] [--against URL] [--reading SECONDS] [--no-qemu] [--firefox] [--together] [--json FILE]
npm run drydock -- bench --drills all [--runs N] [--site URL] [--json FILE]
npm run drydock -- bench --profile COMMAND [--profile COMMAND]… [--json FILE]
npm run drydock -- bench --profile-lesson ID [--course FOLDER] [--json FILE]
npm run drydock -- bench --download
npm run drydock -- bench --class visits,results,live,kills
npm run drydock -- bench --sandboxes prompts,builds,spark,room

Measures, in one run on this machine:
  Chromium   navigation to prompt and to an answered \`docker ps\`, first visit and with a warm HTTP cache; bytes; \`docker run\`
             first, after the background warm-up, and twenty times in a row; the main thread's longest task; the workload below; and
             with a fresh profile, the lesson's Flask image after the warm-up
  Node       the workload: docker ps, run, exec, classic and BuildKit build, the Flask image and container
  QEMU       the same with the same disk and kernel under qemu-system-x86_64 (TCG), and the ratios

  --scenes NAMES   instead of all this, in Chromium: the Flask image, pulls of large images, compose, five labstore nodes, a
                   reload of a kept machine, the lab; "all" for all
  --lessons IDS    instead of all this: the wait over these lessons' solutions, in Chromium on a first and a return visit, and
                   under QEMU; "all" for containers/lifecycle, images/flask, compose/counter and distributed/cap
  --clusters NAMES instead of all this: a first visit to each cluster's playground in Chromium, beside the targets: start,
                   download, memory, a listing, three replicas, recovery; "all" for swarm, kubernetes, kafka, cassandra, hdfs and spark
  --builds NAMES   instead of all this: a first visit in Chromium with the prompt, docker run, peak memory, idle CPU, and these:
                   flask (its build and first response, also under QEMU), express (npm install), java (compiles and runs a source
                   file), go (a build), float (arithmetic in Python), jit (a hot loop in Node.js); "all" for these. Also, with
                   micromamba: real/NAME, the pull and the job of a program in tests/real-images. It takes the next five
                   options, and has no limits
  --firefox        with --builds: in Firefox instead of Chromium, without the bytes
  --together       with --builds and --against: both pages run each command at once, and the seconds are the CPU time of the
                   guest's thread. That shows small differences on a busy computer, but leaves out waiting, memory and QEMU
  --runs N         with --clusters: so many visits to each (1), of which the median counts
  --against URL    with --lessons or --clusters: also on the Drydock that is served there, such as a release
  --reading N      with --lessons or --clusters: seconds of reading before the first step (60), and an eighth of that before
                   each other
  --drills IDS     instead of all this: in Chromium, the time from a click until a drill's setup has finished, after another
                   drill and for --runs further attempts (1); "all" for all
  --site URL       with --drills: on the Drydock that is served there, instead of this one. Nothing is built
  --profile COMMAND  instead of all this: the processes, files and functions in which the VM spends its instructions during a
                   shell command. Several commands run one after the other in one VM, each with its own profile
  --profile-lesson ID  the same for a lesson's setup, solution and checks; --course FOLDER names your own course
  --download       instead of all this: the bytes that a first visit to the Flask lesson takes from a plain static server
  --class NAMES    instead, the class server: 60 replays of a recorded first visit, the time from a result to the board with
                   300 students, the echo of keys while 10 of them are watched and all see one terminal, 100 kills during
                   writes; "all" for all. It only prints its figures
  --sandboxes NAMES instead, sandboxes on a Docker engine of its own (root): the time to a prompt, Flask and Express beside the
                   tab, Spark's word count, memory and echo with 40 students; "all" for all. It only prints its figures
  --json FILE      write all results there`,

    async run(argv) {
        const { values } = parseArgs({
            args: argv,
            options: {
                "no-browser": { type: "boolean" },
                "no-node": { type: "boolean" },
                "no-qemu": { type: "boolean" },
                scenes: { type: "string" },
                lessons: { type: "string" },
                clusters: { type: "string" },
                builds: { type: "string" },
                firefox: { type: "boolean" },
                together: { type: "boolean" },
                drills: { type: "string" },
                site: { type: "string" },
                runs: { type: "string" },
                against: { type: "string" },
                reading: { type: "string" },
                "no-return": { type: "boolean" },
                profile: { type: "string", multiple: true },
                "profile-lesson": { type: "string" },
                course: { type: "string" },
                download: { type: "boolean" },
                class: { type: "string" },
                sandboxes: { type: "string" },
                json: { type: "string" },
            },
        });
        for (const [flag, measure] of [
            ["class", measureClass],
            ["sandboxes", measureSandboxes],
        ] as const) {
            const names = values[flag];
            if (names === undefined) continue;
            if (Object.keys(values).length > 1) throw usage("bench", `--${flag} takes no other option`);
            const measured = await measure(names);
            console.log(`\n${bars(measured)}\n`);
            return measured.every(bar => bar.value <= bar.limit) ? 0 : 1;
        }
        const { profile, "profile-lesson": lesson, course, json, ...others } = values;
        if (course !== undefined && lesson === undefined)
            throw usage("bench", "--course goes only with --profile-lesson");
        if (profile || lesson !== undefined) {
            if (Object.keys(others).length > 0 || (profile && lesson !== undefined))
                throw usage("bench", "a profile goes with no other measurement");
            const profiles = await (profile ? profileCommands(profile) : profileLesson(lesson!, course));
            if (json) await writeOutput(json, JSON.stringify({ profiles }, undefined, 2));
            return 0;
        }
        if (values.drills !== undefined) {
            if (Object.keys(others).some(flag => !["drills", "site", "runs"].includes(flag)))
                throw usage("bench", "--drills takes only --runs, --site and --json");
            const measured = await benchDrills({ ...values, drills: values.drills });
            console.log(`${bars(measured.bars)}\n`);
            if (json) await writeOutput(json, JSON.stringify(measured, undefined, 2));
            return measured.bars.every(bar => bar.value <= bar.limit) ? 0 : 1;
        }
        for (const flag of ["firefox", "together"] as const)
            if (values[flag] && values.builds === undefined) throw usage("bench", `--${flag} goes only with --builds`);
        if (values.site !== undefined) throw usage("bench", "--site goes only with --drills");
        if (values.clusters !== undefined) {
            const options = clusterOptions({ ...values, clusters: values.clusters });
            const results = await benchClusters(options);
            if (values.json) await writeOutput(values.json, JSON.stringify({ ...options, results }, undefined, 2));
            return results.every(meetsTargets) ? 0 : 1;
        }
        if (values.builds !== undefined) {
            const results = await benchBuilds({ ...values, builds: values.builds });
            if (json) await writeOutput(json, JSON.stringify({ results }, undefined, 2));
            return 0;
        }
        if (values.runs !== undefined) throw usage("bench", "--runs goes only with --clusters, --builds or --drills");
        if (values.lessons !== undefined) {
            const measured = await benchLessons({ ...values, lessons: values.lessons });
            console.log(`${bars(measured.bars)}\n`);
            if (values.json) await writeOutput(values.json, JSON.stringify(measured, undefined, 2));
            return measured.bars.every(bar => bar.value <= bar.limit) ? 0 : 1;
        }
        const names = sceneNames(values.scenes);
        const isWhole = values.scenes === undefined && !values.download;
        const withQemu = !values["no-qemu"] && isWhole;
        const withBrowser = !values["no-browser"] || !isWhole;
        if (withQemu) findQemu();
        await setUp({
            image: true,
            page: withBrowser,
            browser: withBrowser,
            packs: names.flatMap(name => sceneNeeds[name]?.packs ?? []),
            prebuilt: names.flatMap(name => sceneNeeds[name]?.prebuilt ?? []),
        });
        const { folder, manifest } = await currentImage();
        const files = flaskFiles();
        const say = (line: string) => console.error(line);
        const columns: Record<string, Measurement[]> = {};
        const limits: Bar[] = [];

        if (values.download) limits.push(...(await measureDownload(say)));
        if (values.scenes !== undefined) {
            const server = await startServer({ port: 0, dist: await ensurePage(), image: folder });
            try {
                for (const name of names) limits.push(...(await measureScene(server.url, name, { flask: files, say })));
            } finally {
                await server.close();
            }
        } else if (withBrowser && isWhole) {
            const server = await startServer({ port: 0, dist: await ensurePage(), image: folder });
            const browser = await openBench(`${server.url}#/images/flask`);
            try {
                const { first, again, runner, student } = browser;
                say(
                    `chromium  first visit: prompt ${first.prompt.toFixed(2)} s, docker ps answered ${first.dockerPs.toFixed(2)} s, ${first.promptMegabytes} MB before the prompt, ${first.dockerPsMegabytes} MB with docker ps`,
                );
                say(
                    `chromium  warm HTTP cache: prompt ${again.prompt.toFixed(2)} s, docker ps answered ${again.dockerPs.toFixed(2)} s`,
                );
                const cold = await succeed(runner, DOCKER_RUN);
                say(`chromium  first docker run: ${cold.seconds.toFixed(2)} s`);
                await student.page.waitForTimeout(READING);
                const warmed = await succeed(runner, DOCKER_RUN);
                say(`chromium  first docker run after the warm-up: ${warmed.seconds.toFixed(2)} s`);
                const twenty: Run[] = [];
                for (let i = 0; i < 20; i++) twenty.push(await succeed(runner, DOCKER_RUN));
                const seconds = twenty.map(run => run.seconds);
                say(`chromium  twenty in a row: ${seconds.map(one => one.toFixed(1)).join(" ")} s`);
                columns.chromium = await measureAll(runner, files, say);
                const tasks = await takeLongTasks(student.page);
                // This profile's next visit would resume a checkpoint with the image and its build cache in it.
                await browser.close();
                const flask = await measureScene(server.url, "flask", { flask: files, say });
                limits.push(
                    bar("dockerPsAgain", again.dockerPs),
                    bar("bytesBeforePrompt", first.promptMegabytes),
                    bar("bytesBeforeDockerPs", first.dockerPsMegabytes),
                    bar("firstRun", cold.seconds),
                    bar("firstRunWarmedUp", warmed.seconds),
                    ...flask,
                    bar("warmRunInstructions", median(twenty.map(run => run.instructions ?? 0)) / 1e6),
                    bar("twentyRuns", Math.max(...seconds.slice(3)) / median(seconds.slice(3))),
                    bar("longestTask", Math.max(0, ...tasks)),
                );
            } finally {
                await browser.close();
                await server.close();
            }
        }
        if (!values["no-node"] && isWhole) {
            const guest = await openHeadless();
            try {
                await guest.engineReady();
                columns.node = await measureAll(agentRunner("node", guest.agent, guest.machine), files, say);
            } finally {
                guest.close();
                await guest.machine.stop();
            }
        }
        if (withQemu) {
            const qemu = await startQemu(folder, manifest);
            try {
                columns.qemu = await measureAll(agentRunner("qemu", qemu.agent), files, say);
            } finally {
                qemu.stop();
            }
        }

        if (Object.keys(columns).length > 0) console.log(`\n${comparison(columns)}\n`);
        if (limits.length > 0) console.log(`${bars(limits)}\n`);
        if (values.json) {
            const commit = execFileSync("git", ["rev-parse", "--short", "HEAD"], { cwd: root }).toString().trim();
            await writeOutput(
                values.json,
                JSON.stringify(
                    {
                        commit,
                        image: manifest.id,
                        processor: cpus()[0]?.model,
                        cores: cpus().length,
                        columns,
                        bars: limits,
                    },
                    undefined,
                    2,
                ),
            );
        }
        return limits.every(bar => bar.value <= bar.limit) ? 0 : 1;
    },
};
