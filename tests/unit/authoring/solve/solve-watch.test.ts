import { expect, test } from "vitest";
import { until } from "../../../../src/shared/async/abort";
import { deferred } from "../../../../src/shared/async/deferred";
import { DrydockError } from "../../../../src/shared/errors";
import type { Choice } from "../../../../src/authoring/solve/solve-choice";
import { SolveWatch, type WatchOptions } from "../../../../src/authoring/solve/solve-watch";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { course, kinds, lessonMd, solveSh } from "../../course/format/fixture";

const folder = "lessons/02-images/01-small";

function choice(change: Record<string, string> = {}): Choice {
    const files = new Map([
        ...course(),
        ...Object.entries(change).map(([name, text]) => [`${folder}/${name}`, text] as const),
    ]);
    const { course: read, problems } = parseCourse(files, kinds);
    return {
        lessons: read.parts[0]!.lessons.map(lesson => ({ lesson, course: "/course" })),
        unreadable: read.parts[0]!.lessons.length === 0 ? ["images/small"] : [],
        problems,
    };
}

/** A watch whose lessons never end by themselves, unless `solve` says so. */
function watched(options: Partial<WatchOptions> = {}) {
    const log: string[] = [];
    const files = { now: {} as Record<string, string> };
    const watch = new SolveWatch({
        jobs: 1,
        prose: false,
        read: () => Promise.resolve(choice(files.now)),
        solve: async ({ lesson }, signal) => {
            log.push(`begins: ${lesson.steps.flatMap(step => step.solve).join("; ")}`);
            const aborted = deferred<void>();
            signal.addEventListener("abort", () => aborted.reject(signal.reason));
            await aborted.promise.finally(() => log.push("given up"));
        },
        say: text => void log.push(text.trim()),
        ...options,
    });
    return { log, watch, save: (change: Record<string, string>) => ((files.now = change), watch.look()) };
}

test("a change of the solution gives up the attempt and begins another; a change of the prose does not", async () => {
    const { log, watch, save } = watched();
    await save({});
    await save({ "lesson.md": lessonMd.replace("Welcome.", "Hello.") });
    expect(log).toEqual(["begins: #: save app.py; docker build -t small .; #: answer order = that"]);
    await save({ "solve.sh": solveSh.replace("-t small", "-t smaller") });
    await until(() => (log.length === 3 ? true : undefined), { every: 5, timeout: 20_000, what: "The second attempt" });
    await watch.close();
    expect(log.slice(1)).toEqual([
        "given up",
        "begins: #: save app.py; docker build -t smaller .; #: answer order = that",
        "given up",
    ]);
});

test("with the prose followed, a change of its blocks counts", async () => {
    const solved: string[] = [];
    const { watch, save } = watched({
        prose: true,
        solve: ({ lesson }) => Promise.resolve(void solved.push(lesson.introduction.slice(0, 8))),
    });
    await save({});
    await watch.idle();
    await save({ "lesson.md": lessonMd.replace("Welcome.", "Hello you.") });
    await watch.idle();
    await save({ "lesson.md": lessonMd.replace("Welcome.", "Greeting").replace("-t small", "--tag small") });
    await watch.idle();
    expect(solved).toEqual(["Welcome.", "Greeting"]);
});

test("a lesson with mistakes waits, and the mistakes are told; corrected, it is solved", async () => {
    const { log, watch, save } = watched({ solve: () => Promise.resolve(void log.push("solved")) });
    await save({ "lesson.md": lessonMd.replace("minutes: 8", "minutes: eight") });
    expect(log.join("\n")).toContain(`${folder}/lesson.md:7:`);
    expect(log.join("\n")).toContain("images/small waits until its mistakes are corrected.");
    await save({});
    await watch.idle();
    expect(log.at(-1)).toBe("solved");
});

test("a folder that cannot be read, and a machine that does not start, are told; the watch goes on", async () => {
    const refusal = (what: string) => Promise.reject(new DrydockError("x.y", what, "Do this."));
    const unreadable = watched({ read: () => refusal("No folder.") });
    await unreadable.save({});
    expect(unreadable.log).toEqual(["No folder. Do this."]);
    const broken = watched({ solve: () => refusal("No image.") });
    await broken.save({});
    await broken.watch.idle();
    expect(broken.log).toEqual(["images/small: No image. Do this."]);
});
