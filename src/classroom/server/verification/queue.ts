/** Replays challenges and tests projects as they arrive, in one queue for all classes. */
import type { ProjectFiles } from "../../../course/project/submitted-files";
import type { Tested } from "../projects/data/runs";
import { ProjectConditions } from "./project-conditions";
import { testSubmission, untested, type Untested } from "./untested";
import { courseOf } from "../../../course/format/lesson-address";
import type { Stop } from "../../../shared/async/lifetime";
import type { Bytes } from "../../../shared/bytes/bytes";
import { messageOf } from "../../../shared/errors";
import type { StoredProgress } from "../../../shared/storage/stores";
import type { Verifying } from "../../api/model";
import type { Arrivals } from "../../grades/marking/lateness";
import type { Conditions } from "../../grades/marking/runs";
import { mergeVerdicts, shownVerdict, type Verdicts } from "../../grades/marking/verdicts";
import type { HandedLesson } from "../../hand-in/hand-in";
import type { Classroom } from "../classroom";
import { packageOf } from "../courses/stored-courses";
import { addMarkEvent } from "../data/mark-events";
import { lessonsOf, type WorkKey } from "../data/progress";
import { loadArrivals } from "../data/recordings";
import { allStudents, studentById } from "../data/students";
import { replayTimes, saveVerdicts, UNFINISHED } from "../data/verdicts";
import { handedLesson } from "../exports/hand-ins";
import { unverified, type Unverified } from "./unverified";

export interface Verifier {
    /** Replays at a time. */
    jobs: number;
    /** The passes that an earlier release has counted are not replayed, so that an upgrade lowers no mark. */
    sparesCounted?: boolean;
    /** If the replay could not run, it rejects or gives verdicts with a `fault`. */
    verify(
        work: { handed: HandedLesson; progress: StoredProgress; seed: string; arrivals: Arrivals },
        signal: AbortSignal,
        /** The lesson's course as a .drydock file, if it was published from the board. */
        uploaded?: Bytes,
    ): Promise<Verdicts>;
    /** Rejects if the tests could not start. */
    testProject?(
        submission: { lesson: string; files: ProjectFiles },
        signal: AbortSignal,
        uploaded?: Bytes,
    ): Promise<Tested>;
    /** Those that `testProject` would report now. */
    conditionsOf?(lesson: string, signal: AbortSignal, uploaded?: Bytes): Promise<Conditions>;
}

/**
 * Milliseconds before a replay may start. The recording arrives just after its pass, and a student who has not finished
 * will soon send more, for which the whole replay would be repeated. `retry` doubles with each replay that could not run.
 */
export const WAIT = { finished: 10_000, unfinished: 5 * 60_000, retry: 5 * 60_000, longestRetry: 60 * 60_000 };

/**
 * Replays of the same work that may break off in a running VM. The work itself can cause that, and would then occupy the
 * queue for ever. A replay that does not even start is retried without a limit.
 */
export const RUN_ATTEMPTS = 4;

const TICK = 250;

interface Entry {
    room: Classroom;
    key: WorkKey;
    notBefore: number;
    /** Of the last replays, if they could not run. `runs`: how many of them had started the work. */
    failure?: { work: string; why: string; count: number; runs: number } | undefined;
    running?: { since: number; abort: AbortController; ended: Promise<void> };
}

const nameOf = (room: Classroom, { student, lesson }: WorkKey): string => `${room.id} ${student} ${lesson}`;

function uploadedCourse({ db, courses }: Classroom, lesson: string): Bytes | undefined {
    const course = courseOf(lesson) ?? "";
    return courses.has(course) ? packageOf(db, course) : undefined;
}

export class VerificationQueue {
    /** One for each student and lesson, so that nobody can fill the queue. */
    readonly #entries = new Map<string, Entry>();
    /** A moving average of each lesson's replays, in milliseconds. */
    readonly #times = new Map<string, number>();
    #timer: NodeJS.Timeout | undefined;
    readonly #conditions = new ProjectConditions(
        (room, lesson, signal) => this.verifier.conditionsOf?.(lesson, signal, uploadedCourse(room, lesson)),
        (room, lesson) => {
            for (const { id } of allStudents(room.db)) this.consider(room, { student: id, lesson });
            room.publishSettings();
        },
    );

    constructor(
        private readonly verifier: Verifier,
        private readonly now: () => number,
    ) {}

    /** Why a replay of any class could not run, for as long as it waits to be tried again. */
    get problem(): string | null {
        return [...this.#entries.values()].find(({ failure }) => failure)?.failure?.why ?? null;
    }

    follow(room: Classroom): Stop {
        this.#timer ??= setInterval(() => this.#advance(), TICK).unref();
        for (const { lesson, milliseconds } of replayTimes(room.db)) this.#times.set(lesson, milliseconds);
        for (const { id } of allStudents(room.db))
            for (const lesson of lessonsOf(room.db, id)) this.consider(room, { student: id, lesson }, 0);
        this.readProjects(room);
        const stops = [
            room.onResult(key => this.consider(room, key)),
            room.catalog.onChange(() => this.readProjects(room)),
        ];
        return () => stops.forEach(stop => stop());
    }

    readProjects(room: Classroom): void {
        this.#conditions.refresh(room);
    }

    /** Queues the work if it needs a replay. */
    consider(room: Classroom, key: WorkKey, wait?: number): void {
        const due = this.#due(room, key);
        const queued = this.#entries.get(nameOf(room, key));
        if (!due && !queued?.running) this.#entries.delete(nameOf(room, key));
        if (!due) return;
        // every save comes here, and must not cut the back-off short
        if (wait === undefined && queued?.failure?.work === due.work) return;
        const isFinished =
            "submission" in due ? due.isFinished : Object.keys(due.progress.passed).length === due.lesson.steps.length;
        const notBefore = this.now() + (wait ?? (isFinished ? WAIT.finished : WAIT.unfinished));
        if (queued) queued.notBefore = Math.min(queued.notBefore, notBefore);
        else this.#entries.set(nameOf(room, key), { room, key, notBefore });
    }

    /** A replay that is under way starts again, since it may have read the lesson before a correction. */
    repeat(room: Classroom, key: WorkKey): void {
        this.#entries.get(nameOf(room, key))?.running?.abort.abort();
        this.consider(room, key, 0);
    }

    onBoard(room: Classroom): Verifying {
        const now = this.now();
        const times = [...this.#times.values()];
        const usual = times.reduce((sum, time) => sum + time, 0) / times.length;
        const freeAt = Array<number>(this.verifier.jobs).fill(now);
        const queue: Verifying["queue"] = [];
        let last = now;
        let problem: string | null = null;
        for (const entry of this.#inOrder()) {
            freeAt.sort((one, other) => one - other);
            const start = entry.running?.since ?? Math.max(freeAt[0]!, entry.notBefore);
            freeAt[0] = Math.max(now + 1, start + (this.#times.get(entry.key.lesson) ?? usual));
            if (entry.room !== room) continue;
            queue.push({ ...entry.key, running: entry.running !== undefined });
            problem ??= entry.failure?.why ?? null;
            last = Math.max(last, freeAt[0]);
        }
        const minutes = times.length === 0 ? null : Math.ceil((last - now) / 60_000);
        return { queue, minutes, problem };
    }

    async close(): Promise<void> {
        clearInterval(this.#timer);
        const running = [...this.#entries.values()].flatMap(entry => entry.running ?? []);
        for (const { abort } of running) abort.abort();
        await Promise.all([this.#conditions.close(), ...running.map(({ ended }) => ended)]);
    }

    #due(room: Classroom, key: WorkKey): Unverified | Untested | undefined {
        if (room.catalog.current(key.lesson)?.project)
            return this.verifier.testProject && untested(room, key, this.#conditions.of(room, key.lesson));
        return unverified(room, key, this.verifier.sparesCounted);
    }

    #inOrder(): Entry[] {
        const rank = ({ running, notBefore }: Entry): number => (running ? 0 : notBefore);
        return [...this.#entries.values()].sort((one, other) => rank(one) - rank(other));
    }

    #advance(): void {
        for (const entry of this.#inOrder().slice(0, this.verifier.jobs)) {
            if (entry.running || entry.notBefore > this.now()) continue;
            const abort = new AbortController();
            entry.running = { since: this.now(), abort, ended: this.#run(entry, abort.signal) };
        }
    }

    async #run(entry: Entry, signal: AbortSignal): Promise<void> {
        const { room, key } = entry;
        const due = this.#due(room, key);
        const before = entry.failure?.work === due?.work ? entry.failure : undefined;
        const { count = 0, runs = 0 } = before ?? {};
        let failure: Entry["failure"];
        try {
            const fault = await (due &&
                ("submission" in due
                    ? this.#test(entry, due, signal)
                    : this.#replay(entry, due, runs + 1 < RUN_ATTEMPTS, signal)));
            if (due && fault)
                failure = { work: due.work, why: fault.why, count: count + 1, runs: runs + Number(fault.hasRun) };
        } catch (thrown) {
            if (!signal.aborted) failure = { work: due!.work, why: messageOf(thrown), count: count + 1, runs };
        }
        if (failure) room.log("replay-failed", { ...key, why: failure.why });
        const backOff = failure && Math.min(WAIT.retry * 2 ** count, WAIT.longestRetry);
        this.#entries.delete(nameOf(room, key));
        this.consider(room, key, signal.aborted ? 0 : backOff); // more may have arrived meanwhile
        const next = this.#entries.get(nameOf(room, key));
        if (next) next.failure = failure;
        room.publishSettings();
    }

    async #test({ room, key }: Entry, due: Untested, signal: AbortSignal): Promise<undefined> {
        const began = this.now();
        const test = (files: ProjectFiles): Promise<Tested> =>
            this.verifier.testProject!({ lesson: key.lesson, files }, signal, uploadedCourse(room, key.lesson));
        await testSubmission(room, due, test, this.#conditions, signal);
        this.#noteTime(room, key, this.now() - began);
    }

    #noteTime(room: Classroom, key: WorkKey, milliseconds: number): void {
        this.#times.set(key.lesson, 0.75 * (this.#times.get(key.lesson) ?? milliseconds) + 0.25 * milliseconds);
        room.log("replayed", { ...key, seconds: Math.round(milliseconds / 1_000) });
    }

    /** Saves what it finds. Resolves to the fault, if there is one for which the replay is to be repeated. */
    async #replay(
        { room, key }: Entry,
        { lesson, progress, work, kept, earlier }: Unverified,
        mayRunAgain: boolean,
        signal: AbortSignal,
    ): Promise<{ why: string; hasRun: boolean } | undefined> {
        const { db } = room;
        const { seed } = studentById(db, key.student)!;
        const began = this.now();
        const found = await this.verifier.verify(
            { handed: handedLesson(db, key.student, lesson), progress, seed, arrivals: loadArrivals(db, key) },
            signal,
            uploadedCourse(room, lesson.id),
        );
        const milliseconds = Math.max(0, this.now() - began);
        const [fault] = Object.values({ ...found, ...kept }).flatMap(verdict =>
            verdict.status === "not-verified" && (verdict.fault === "start" || (verdict.fault && mayRunAgain))
                ? { why: verdict.why, hasRun: verdict.fault === "run" }
                : [],
        );
        const verdicts = { ...mergeVerdicts(earlier?.verdicts ?? {}, found), ...kept };
        // an instructor's request for a new replay of every step stands until one has run
        const unfinished = earlier?.work === null ? null : UNFINISHED;
        await db.write(() => {
            signal.throwIfAborted();
            saveVerdicts(db, key, { version: lesson.version, work: fault ? unfinished : work, verdicts, milliseconds });
            for (const [step, verdict] of Object.entries(verdicts))
                if (verdict.status !== earlier?.verdicts[step]?.status)
                    addMarkEvent(db, key, {
                        at: this.now(),
                        by: null,
                        change: { kind: "verdict", step, verdict: shownVerdict(verdict) },
                    });
        });
        if (!fault) this.#noteTime(room, key, milliseconds);
        room.publishResult(key);
        return fault;
    }
}
