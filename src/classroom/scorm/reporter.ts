/** Restores what the LMS knows into the browser's progress, and reports each change. */
import { asDrydockError, type DrydockError } from "../../shared/errors";
import { oneAtATime } from "../../shared/async/exclusively";
import { readProgress } from "../../course/runner/progress/progress";
import type { ProgressStore } from "../../shared/storage/stores";
import { msg } from "../../shared/i18n/message";
import type { Report } from "./protocol";
import { reportOf, withResults, type CountedLesson } from "./results";
import type { Suspended } from "./suspend-data";

export interface ReporterParts {
    lessons: readonly CountedLesson[];
    store: ProgressStore;
    suspended: Suspended;
    send(report: Report): Promise<void>;
    onProblem(error: DrydockError): void;
}

export class Reporter {
    readonly #inTurn = oneAtATime();
    #suspended: Suspended;
    #sent: string | undefined;

    constructor(private readonly parts: ReporterParts) {
        this.#suspended = parts.suspended;
    }

    /** Call it before a lesson is opened. Never rejects. */
    async restore(): Promise<void> {
        const { lessons, store } = this.parts;
        for (const lesson of lessons) {
            try {
                const { progress, unreadable } = readProgress(await store.load(lesson.id), lesson);
                const merged = withResults(progress, lesson, this.#suspended.steps, Date.now());
                if (merged === progress) continue;
                if (unreadable) await store.setAside(lesson.id);
                await store.save(merged);
            } catch (thrown) {
                // such as a lesson that another tab holds; the reports still include what the LMS knows
                console.warn(`The LMS's results of ${lesson.id} were not restored.`, thrown);
            }
        }
    }

    /** Sends the results unless the LMS has them. Never rejects; after a failure the next call tries again. */
    report(): Promise<void> {
        const { lessons, store } = this.parts;
        return this.#inTurn(async () => {
            try {
                const read = lessons.map(async lesson => ({
                    lesson,
                    progress: readProgress(await store.load(lesson.id), lesson).progress,
                }));
                const { report, suspended } = reportOf(await Promise.all(read), this.#suspended);
                this.#suspended = suspended;
                if (JSON.stringify(report) === this.#sent) return;
                await this.parts.send(report);
                this.#sent = JSON.stringify(report);
            } catch (thrown) {
                this.parts.onProblem(
                    asDrydockError(
                        thrown,
                        "scorm.not-reported",
                        msg("Your results could not be reported to the LMS."),
                        msg("Open the activity in the LMS again."),
                    ),
                );
            }
        });
    }

    /** The store, with a report after each save. */
    get store(): ProgressStore {
        const { store } = this.parts;
        return {
            load: lesson => store.load(lesson),
            clear: lesson => store.clear(lesson),
            setAside: lesson => store.setAside(lesson),
            save: async progress => {
                await store.save(progress);
                void this.report();
            },
        };
    }
}
