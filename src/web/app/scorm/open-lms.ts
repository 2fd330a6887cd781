/** Connects the page to the LMS whose SCORM package opened it. This file is loaded only then. */
import { asDrydockError, DrydockError } from "../../../shared/errors";
import { profile } from "../../../shared/browser/profile";
import { courseOf } from "../../../course/format/lesson-address";
import { Reporter } from "../../../classroom/scorm/reporter";
import type { CountedLesson } from "../../../classroom/scorm/results";
import { readSuspendData, type Suspended } from "../../../classroom/scorm/suspend-data";
import type { KeptValues } from "../../../shared/storage/saved-values";
import type { OpenedStorage } from "../../../shared/storage/open";
import { msg } from "../../../shared/i18n/message";
import type { Lessons } from "../courses/lessons";
import { linkToLauncher } from "./launcher-link";

export interface OpenLms {
    /** The student's, if they have begun on another computer. */
    seed: string | undefined;
    /** Restores the LMS's results. Resolves to storage that reports each change; never rejects. */
    follow(storage: OpenedStorage, lessons: Pick<Lessons, "loadIndex">, seed: string): Promise<OpenedStorage>;
}

type Tell = (error: DrydockError) => void;

const unconnected = (thrown: unknown): DrydockError =>
    asDrydockError(
        thrown,
        "scorm.failed",
        msg("Drydock could not connect to the LMS."),
        msg("Open the activity there again."),
    );

/** undefined: nothing will be reported, and the student has been told why. */
export async function openLms(kept: KeptValues, tell: Tell): Promise<OpenLms | undefined> {
    try {
        const link = await linkToLauncher(profile());
        const before = readOrSetAside(link.start.suspendData, kept, tell);
        return {
            seed: before?.seed,
            async follow(storage, lessons, seed) {
                try {
                    const reporter = new Reporter({
                        lessons: await counted(link.start.lessons, lessons),
                        store: storage.progress,
                        suspended: before ?? { seed, steps: new Map() },
                        send: report => link.report(report),
                        onProblem: tell,
                    });
                    await reporter.restore();
                    void reporter.report();
                    return { ...storage, progress: reporter.store };
                } catch (thrown) {
                    tell(unconnected(thrown));
                    return storage;
                }
            },
        };
    } catch (thrown) {
        tell(unconnected(thrown));
        return undefined;
    }
}

function readOrSetAside(text: string, kept: KeptValues, tell: Tell): Suspended | undefined {
    try {
        return readSuspendData(text);
    } catch (thrown) {
        if (!(thrown instanceof DrydockError && thrown.code === "scorm.damaged")) throw thrown;
        kept.write(`drydock.lms.damaged-${new Date().toISOString()}`, text);
        tell(thrown);
        return undefined;
    }
}

/** Rejects if one is gone: a score over the others would be too high. */
async function counted(ids: readonly string[], lessons: Pick<Lessons, "loadIndex">): Promise<CountedLesson[]> {
    const read = ids.map(async (id): Promise<CountedLesson> => {
        const { course, parts } = await lessons.loadIndex(courseOf(id));
        const lesson = parts.flatMap(part => part.lessons).find(one => one.id === id);
        if (lesson) return { ...lesson, scoring: course?.scoring, practice: course?.practice ?? false };
        throw new DrydockError(
            "scorm.lesson-gone",
            msg('The LMS grades the lesson "{lesson}", which this site no longer has, so no results are reported.', {
                lesson: id,
            }),
            msg("Ask your instructor to upload a new SCORM package. Your work is saved in this browser."),
        );
    });
    return Promise.all(read);
}
