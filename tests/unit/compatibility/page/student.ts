/** A student's page on today's code, with the browser's storage as a fixture has it. */
import { vi } from "vitest";
import { OpenedCourses } from "../../../../src/web/app/courses/opened-courses";
import type { DrydockError } from "../../../../src/shared/errors";
import type { CheckStep, LiveEngine } from "../../../../src/course/runner/runner";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import type { Lesson, Step } from "../../../../src/course/format/lesson";
import { playground } from "../../../../src/course/format/playground/playground";
import { keptCourses } from "../../../../src/shared/storage/saved-courses";
import type { ProgressStore, StoredProgress } from "../../../../src/shared/storage/stores";
import type { BrowserDump } from "../databases";
import { visit } from "../browsers";

export const FLASK = "images/flask";

/** When everything in the fixtures happened. */
export const THEN = Date.UTC(2026, 0, 15, 12);

export const told: DrydockError[] = [];
export const tell = (error: DrydockError): void => void told.push(error);
export const toldCodes = (): string[] => told.map(({ code }) => code);

/** Later changes to localStorage show in `dump`. */
export async function openBrowser(dump: BrowserDump): Promise<BrowserDump> {
    await visit(dump);
    told.length = 0;
    vi.stubGlobal("window", { matchMedia: () => ({ matches: false }) });
    vi.stubGlobal("localStorage", {
        get length() {
            return Object.keys(dump.localStorage).length;
        },
        key: (index: number) => Object.keys(dump.localStorage)[index] ?? null,
        getItem: (key: string) => dump.localStorage[key] ?? null,
        setItem: (key: string, text: string) => void (dump.localStorage[key] = text),
        removeItem: (key: string) => void delete dump.localStorage[key],
    });
    return dump;
}

export const progressIn = (dump: BrowserDump): StoredProgress =>
    dump.databases.drydock!.stores.progress!.rows[0]![1] as StoredProgress;

const step = (id: string, points: number): Step => ({
    id,
    title: id,
    goal: id,
    prose: "",
    points,
    mode: "level",
    needs: [],
    why: {},
    hints: ["a", "b", "c"],
    questions: [],
    solve: [],
    expect: [{ kind: "file", spec: id }],
});

/** The lesson of a fixture's progress: the step that was passed, with 2 points, and the one with a hint, with 3. */
export const lessonOf = ({ version, passed, hintsShown }: StoredProgress): Lesson => ({
    ...playground,
    id: FLASK,
    version,
    steps: [step(Object.keys(passed)[0]!, 2), step(Object.keys(hintsShown)[0]!, 3)],
});

const passes: CheckStep = async () => [{ kind: "file", describes: "", result: { status: "pass", message: "" } }];

export const openEngine = (lesson: Lesson, progress: ProgressStore): Promise<LiveEngine> =>
    createEngine({ lesson, progress, check: passes, onProblem: tell, now: () => THEN + 1 });

export const openCourses = (): OpenedCourses =>
    new OpenedCourses({ kept: keptCourses(), served: Promise.resolve([]), tell });
