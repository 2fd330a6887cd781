/** The replays of `class`. Each replay has a process of its own, so that an emulator can neither stall nor crash the server. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { parseArgs } from "node:util";
import type { MirrorSettings } from "../../mirror";
import type { ProjectFiles } from "../../../course/project/submitted-files";
import type { Tested } from "../../../classroom/server/projects/data/runs";
import type { CourseFolder } from "../../../authoring/course-folder";
import type { Conditions } from "../../../classroom/grades/marking/runs";
import type { Verdicts } from "../../../classroom/grades/marking/verdicts";
import type { Verifier } from "../../../classroom/server/verification/queue";
import { courseOf, examCourseId } from "../../../course/format/lesson-address";
import type { Bytes } from "../../../shared/bytes/bytes";
import { callerPath } from "../../../shared/node/caller-path";
import { root } from "../../../shared/node/project";
import { usage } from "../../../shared/node/usage";
import type { ClassValues } from "./options";
import type { SandboxSettings } from "../../sandboxes";
import { jobsOf, timeLimitOf } from "../../replay-flags";

const MOST_JOBS = 32;

export const verifyFlags = {
    verify: { type: "boolean" },
    jobs: { type: "string" },
    "time-limit": { type: "string" },
} as const;

export const verifyHelp = `  --verify          also replay the passes that the class counted with Drydock 1.2.0 or earlier, which may lower their marks
  --no-verify       replay and test nothing. Challenges then count as students' browsers report them, which can be forged.
                    The marks of exams and projects are held until you decide them on the board
  --jobs N          replays at a time (default 1, at most ${MOST_JOBS}). Without sandboxes, each needs a CPU core and about 1 GB
  --time-limit MINUTES  for one replay (default 30)`;

export const verifyIntro = `Challenges are replayed and projects are tested as they arrive; with --sandboxes, on those. A challenge's mark is held until its
replay confirms it. If a replay cannot run or proves nothing, accept or override the mark on the board.`;

type ExamSource = Pick<CourseFolder, "about" | "files">;

/** `published`: folders. `examSources`: as they were read at the start, so that editing a folder changes no exam's marks. */
export type OpenVerifier = (courses: { published: readonly string[]; examSources: readonly ExamSource[] }) => Verifier;

export interface ReplayRequest {
    /** A project without files asks only for the conditions of a run. */
    work: Parameters<Verifier["verify"]>[0] | { lesson: string; files?: ProjectFiles };
    /** Only for a project. */
    mirror?: MirrorSettings | undefined;
    /** Folders. They are read for each replay, so that a corrected check takes effect. */
    courses: string[];
    /** The lesson's course, if it is an exam's or was published from the board. */
    inMemory: Bytes | ExamSource | undefined;
    sandboxes: SandboxSettings | undefined;
    milliseconds: number;
}

export type Finding = Verdicts | Tested | Conditions;
export type ReplayResponse = { found: Finding } | { problem: string };

/** Milliseconds that the process gets beyond the replay's own limit, to start and to stop. */
const GRACE = 5 * 60_000;

async function replay<Found extends Finding>(request: ReplayRequest, signal: AbortSignal): Promise<Found> {
    const child = fork(join(root, "src/cli/commands/class/replay-main.ts"), {
        cwd: root,
        execArgv: ["--import", "tsx", "--disable-warning=ExperimentalWarning"],
        serialization: "advanced",
        stdio: ["ignore", "ignore", "inherit", "ipc"],
        timeout: request.milliseconds + GRACE,
        killSignal: "SIGKILL",
    });
    let response = undefined as ReplayResponse | undefined;
    child.once("message", (message: ReplayResponse) => (response = message));
    child.send(request, () => undefined); // if the process has died, its exit says more
    signal.addEventListener("abort", () => child.kill(), { once: true });
    const [status, killedBy] = (await once(child, "close")) as [number | null, string | null];
    if (response && "found" in response) return response.found as Found;
    throw new Error(response?.problem ?? `The replay's process exited with ${killedBy ?? `status ${status}`}.`);
}

/** Throws "cli.usage". */
export function verifierFor(
    values: ReturnType<typeof parseArgs<{ options: typeof verifyFlags }>>["values"] & Pick<ClassValues, "no-verify">,
    sandboxes: SandboxSettings | undefined,
    mirror?: MirrorSettings,
): OpenVerifier | undefined {
    const stray = (["jobs", "time-limit"] as const).find(name => values[name] !== undefined);
    if (values.verify && values["no-verify"]) throw usage("class", "give either --verify or --no-verify");
    if (stray && values["no-verify"]) throw usage("class", `--${stray} has no effect with --no-verify`);
    if (values["no-verify"]) return undefined;
    const jobs = jobsOf("class", values.jobs ?? 1, MOST_JOBS);
    const milliseconds = timeLimitOf("class", values["time-limit"]) * 60_000;
    return ({ published, examSources }) => {
        const courses = published.map(folder => callerPath(folder));
        return {
            jobs,
            sparesCounted: !values.verify,
            testProject: (work, signal, inMemory) =>
                replay({ work, courses, inMemory, sandboxes, mirror, milliseconds }, signal),
            conditionsOf: (lesson, signal, inMemory) =>
                replay({ work: { lesson }, courses, inMemory, sandboxes: undefined, mirror, milliseconds }, signal),
            verify(work, signal, uploaded) {
                const exam = examSources.find(({ about }) => examCourseId(about.id) === courseOf(work.handed.id));
                return replay({ work, courses, inMemory: exam ?? uploaded, sandboxes, milliseconds }, signal);
            },
        };
    };
}
