/** Progress between the engine and its store: parsed on arrival, saved in order, never two saves at once. */
import * as v from "valibot";
import { asDrydockError, DrydockError } from "../../../shared/errors";
import { scoringSchema } from "../../format/schema/course-schema";
import type { Lesson } from "../../format/lesson";
import type { ProgressStore, StoredProgress, VersionProgress } from "../../../shared/storage/stores";
import { msg } from "../../../shared/i18n/message";
import { versionNotice } from "../earlier-results";
import type { ScoredLesson } from "../scoring/score";

const PROGRESS_FORMAT = 1;

const count = v.pipe(v.number(), v.integer(), v.minValue(0));
const stepPoints = v.pipe(v.number(), v.finite(), v.minValue(0));

const passedSchema = v.object({ at: v.number(), attempts: count, workedAt: v.exactOptional(v.number()) });

const helpSchema = v.object({
    hints: count,
    solution: v.exactOptional(v.picklist(["shown", "applied"])),
    wrong: v.record(v.string(), v.array(v.string())),
    final: v.exactOptional(v.literal(true)),
});

const versionSchema = v.looseObject({ version: count });
const recordSchema = v.looseObject({
    format: v.optional(v.literal(PROGRESS_FORMAT)),
    lesson: v.string(),
    version: count,
});
const newerSchema = v.object({ format: v.pipe(v.number(), v.gtValue(PROGRESS_FORMAT)) });

type StoredFields = v.InferOutput<typeof versionSchema>;

/** What a lesson's progress depends on. */
export interface ProgressSubject extends ScoredLesson {
    id: string;
    version: number;
}

export const noProgress = (lesson: ProgressSubject): StoredProgress => ({
    format: PROGRESS_FORMAT,
    lesson: lesson.id,
    version: lesson.version,
    points: Object.fromEntries(lesson.steps.map(({ id, points }) => [id, points])),
    ...(lesson.scoring && { scoring: lesson.scoring }),
    passed: {},
    hintsShown: {},
    solutionShown: {},
    answers: {},
});

/** The valid entries; `onDamage` is called if there are others. */
function entriesOf<T>(stored: unknown, schema: v.GenericSchema<unknown, T>, onDamage: () => void): Record<string, T> {
    if (typeof stored !== "object" || stored === null || Array.isArray(stored)) {
        onDamage();
        return {};
    }
    const good = Object.entries(stored).filter((entry): entry is [string, T] => v.is(schema, entry[1]));
    if (good.length < Object.keys(stored).length) onDamage();
    return Object.fromEntries(good);
}

/** The readable parts of one version's progress; `onDamage` is called if there are others. */
function readVersion(fields: StoredFields, onDamage: () => void): VersionProgress {
    const progress: VersionProgress = {
        version: fields.version,
        passed: entriesOf(fields.passed, passedSchema, onDamage),
        hintsShown: entriesOf(fields.hintsShown, count, onDamage),
        solutionShown: entriesOf(fields.solutionShown, v.boolean(), onDamage),
        answers: entriesOf(fields.answers, v.string(), onDamage),
    };
    if (fields.points !== undefined) progress.points = entriesOf(fields.points, stepPoints, onDamage);
    if (fields.scenes !== undefined) progress.scenes = entriesOf(fields.scenes, v.boolean(), onDamage);
    if (fields.help !== undefined) progress.help = entriesOf(fields.help, helpSchema, onDamage);
    if (fields.predictions !== undefined) progress.predictions = entriesOf(fields.predictions, v.string(), onDamage);
    const scoring = v.safeParse(v.optional(scoringSchema), fields.scoring);
    if (!scoring.success) onDamage();
    else if (scoring.output) progress.scoring = scoring.output;
    return progress;
}

const isBegun = ({ passed, hintsShown, solutionShown, answers, help = {} }: VersionProgress): boolean =>
    [passed, hintsShown, solutionShown, answers, help].some(entries => Object.keys(entries).length > 0);

export interface ReadProgress {
    progress: StoredProgress;
    /** Why some or all of the record is not in `progress`. */
    unreadable?: "damaged" | "newer";
    /** The version of the lesson in which the record was last saved; absent if none of it could be read. */
    savedIn?: number;
}

/**
 * Reads the progress of `lesson` from what a store returned, without steps that the lesson no longer has. Progress in
 * its other versions goes to `earlier`. Damaged parts are left out, even if that is all of it.
 */
export function readProgress(stored: unknown, lesson: ProgressSubject): ReadProgress {
    const none = noProgress(lesson);
    if (stored === undefined) return { progress: none };
    if (v.is(newerSchema, stored)) return { progress: none, unreadable: "newer" };
    if (!v.is(recordSchema, stored) || stored.lesson !== lesson.id) return { progress: none, unreadable: "damaged" };
    let damaged = false;
    const onDamage = () => void (damaged = true);
    const listed: unknown[] = [stored.earlier ?? []].flat();
    const others = listed.filter(one => v.is(versionSchema, one));
    if (others.length < listed.length) onDamage();
    const versions = [stored, ...others].map(fields => readVersion(fields, onDamage));
    const current = versions.find(({ version }) => version === lesson.version) ?? none;
    const earlier = versions.filter(one => one.version !== lesson.version && isBegun(one));
    const ids = new Set(lesson.steps.map(step => step.id));
    const ofSteps = <T>(entries: Record<string, T>) =>
        Object.fromEntries(Object.entries(entries).filter(([id]) => ids.has(id)));
    const progress: StoredProgress = {
        ...none,
        passed: ofSteps(current.passed),
        hintsShown: ofSteps(current.hintsShown),
        solutionShown: ofSteps(current.solutionShown),
        answers: current.answers,
        ...(current.help && { help: ofSteps(current.help) }),
        ...(current.predictions && { predictions: current.predictions }),
        ...(current.scenes && { scenes: current.scenes }),
        ...(earlier.length > 0 && { earlier }),
    };
    return { progress, savedIn: stored.version, ...(damaged ? { unreadable: "damaged" } : {}) };
}

export interface LoadedProgress {
    progress: StoredProgress;
    /**
     * "progress.damaged", "progress.newer": part or all of it was set aside. "progress.unreadable": the store returned
     * nothing. "progress.other-version": the lesson has another version now.
     */
    problems: DrydockError[];
    /** Something may be stored even so. */
    unread: boolean;
}

/** What is stored for `lesson`. Never rejects. */
export async function loadProgress(store: ProgressStore, lesson: Lesson): Promise<LoadedProgress> {
    let stored: unknown;
    try {
        stored = await store.load(lesson.id);
    } catch (thrown) {
        return {
            progress: noProgress(lesson),
            problems: [
                asDrydockError(
                    thrown,
                    "progress.unreadable",
                    msg("Your saved progress could not be read."),
                    msg("The lesson starts from its first step. Your files are not affected."),
                ),
            ],
            unread: true,
        };
    }
    const { progress, unreadable, savedIn = lesson.version } = readProgress(stored, lesson);
    if (!unreadable && savedIn === lesson.version) return { progress, problems: [], unread: false };
    let unread = unreadable !== undefined;
    try {
        if (unread) await store.setAside(lesson.id);
        unread = false;
        await store.save(progress); // so that the student is told only once
    } catch (thrown) {
        console.warn("The stored progress stays as it is until the next save.", thrown);
    }
    const problems = [
        unreadable && (unreadable === "newer" ? newerProgress() : damagedProgress()),
        versionNotice(progress, savedIn),
    ];
    return { progress, problems: problems.filter(one => one !== undefined), unread };
}

const newerProgress = () =>
    new DrydockError(
        "progress.newer",
        msg("A newer version of Drydock saved your progress in this lesson, and this version cannot read it."),
        msg("The lesson starts from its first step. The newer record is set aside in this browser, not deleted."),
    );

const damagedProgress = () =>
    new DrydockError(
        "progress.damaged",
        msg("Your saved progress in this lesson is damaged."),
        msg("Drydock has recovered what it could. The damaged record is set aside in this browser, not deleted."),
    );

/** Saves the newest progress; intermediate states are not written. */
export class ProgressSaver {
    #waiting: StoredProgress | undefined;
    #running: Promise<void> | undefined;

    #unread: boolean;

    /** `unread`: the store may hold something that could not be read; it is set aside before anything overwrites it. */
    constructor(
        private readonly store: ProgressStore,
        private readonly onProblem: (error: DrydockError) => void,
        unread = false,
    ) {
        this.#unread = unread;
    }

    save(progress: StoredProgress): void {
        this.#waiting = progress;
        this.#running ??= this.#run();
    }

    /** Drops what is waiting and forgets the lesson, after the save that is under way. */
    async clear(lesson: string): Promise<void> {
        this.#waiting = undefined;
        await this.#running;
        if (this.#unread) await this.#setAsideUnread(lesson);
        await this.store.clear(lesson);
    }

    /** Resolves when nothing is waiting to be saved. */
    async idle(): Promise<void> {
        await this.#running;
    }

    /** Rejects if the record cannot be moved: it may be readable at the next visit, so nothing may replace it. */
    async #setAsideUnread(lesson: string): Promise<void> {
        await this.store.setAside(lesson);
        this.#unread = false;
    }

    async #run(): Promise<void> {
        while (this.#waiting) {
            const progress = this.#waiting;
            this.#waiting = undefined;
            try {
                if (this.#unread) await this.#setAsideUnread(progress.lesson);
                await this.store.save(progress);
            } catch (thrown) {
                this.onProblem(
                    asDrydockError(
                        thrown,
                        "progress.not-saved",
                        msg("Your progress could not be saved."),
                        msg("Continue, and keep this tab open. Drydock tries again at the next step."),
                    ),
                );
            }
        }
        this.#running = undefined;
    }
}
