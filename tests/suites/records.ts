/** The passes behind --record, --due, --all and --status. They stay in this computer's cache. */
import { mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import * as v from "valibot";
import type { Inputs } from "../../src/authoring/passes/inputs";
import {
    makePass,
    passSchema,
    standingOf,
    type Origin,
    type Pass,
    type Standing,
} from "../../src/authoring/passes/pass";
import { readRecords, writeRecords } from "../../src/authoring/passes/record-file";
import { shortHash } from "../../src/image/fingerprint/short-hash";
import { cacheFolder } from "../../src/shared/node/cache";
import { root } from "../../src/shared/node/project";
import { hasPassed, type Finished, type Job } from "./job";
import { nameInVm } from "./jobs/lesson";
import { JobInputs } from "./selection/job-inputs";

const FORMAT = 1;
const schema = v.object({ format: v.literal(FORMAT), jobs: v.record(v.string(), passSchema) });

export class TestRecords {
    readonly #hashes: [path: string, hash: string][];
    readonly #inputs: JobInputs;

    /** `files`: all of the project's. They are read now, so an edit during the run does not get into its records. */
    constructor(
        files: readonly string[],
        private readonly file = join(cacheFolder(), "test-results", "passes.json"),
        read = (path: string): string | Buffer => readFileSync(join(root, path)),
    ) {
        this.#hashes = files.filter(path => path !== "lessons/passes.json").map(path => [path, shortHash(read(path))]);
        this.#inputs = new JobInputs(files, path => read(path).toString());
    }

    /** Throws "passes.unreadable". A lesson's pass in the VM also answers for its native run. */
    standingOf(job: Job): Standing {
        const [passes, now] = [this.#read(), this.#inputsOf(job)];
        const names = "run" in job && job.lesson ? [job.name, nameInVm(job.lesson)] : [job.name];
        const standings = names.map(name => standingOf(name, passes[name], now));
        return standings.find(({ kind }) => kind === "valid") ?? standings[0]!;
    }

    /** A failure removes the job's record. A job whose tests were all skipped has proved nothing. */
    record(finished: Finished, origin: Origin): void {
        const { job, seconds } = finished;
        const passes = this.#read();
        if (!hasPassed(finished)) delete passes[job.name];
        else if (job.partial || finished.passed === 0) return;
        else passes[job.name] = makePass(job.name, origin, Math.round(seconds), this.#inputsOf(job));
        mkdirSync(dirname(this.file), { recursive: true });
        writeRecords(this.file, FORMAT, "jobs", passes);
    }

    #read(): Record<string, Pass> {
        return readRecords(this.file, schema)?.jobs ?? {};
    }

    /** One hash for each top-level folder. */
    #inputsOf(job: Job): Inputs {
        const counts = this.#inputs.of(job);
        const parts: Inputs = {};
        for (const [path, hash] of this.#hashes) {
            if (!counts(path)) continue;
            const name = /^[^/]+\//.exec(path)?.[0] ?? "the top-level files";
            parts[name] = `${parts[name] ?? ""}${path} ${hash}\n`;
        }
        return Object.fromEntries(Object.entries(parts).map(([name, text]) => [name, shortHash(text)]));
    }
}
