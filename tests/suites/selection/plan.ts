/** Which jobs a run has, and why it leaves out the rest. */
import { usage } from "../../../src/host/usage";
import { isLargeKind } from "../../../src/lesson/cluster/kinds";
import type { Job, Omission } from "../job";
import { lessonJob } from "../jobs/lesson";
import { toolJobs, TSC } from "../jobs/tools";
import { runVitest } from "../jobs/vitest";
import type { TestOptions } from "../options";
import type { ProjectName } from "../projects";
import { suiteNames, type SuiteName } from "../suites";
import type { LessonEntry, Project, TestEntry } from "./project";

/**
 * Solved in the VM on every run: one lesson that starts from a prebuilt checkpoint, and one that uses Compose. The e2e suite
 * completes images/flask.
 */
export const SMOKE_LESSONS: readonly string[] = ["containers/data", "compose/static-ips"];

/**
 * The unit tests are split into this many jobs, so that they can fill either slot. Neighbours stay together: they import the
 * same modules, which each job transforms once.
 */
const UNIT_SHARDS = 3;

/** Guesses, used until a duration is recorded. */
const SECONDS = { unitFile: 2, guestFile: 120 };

const UNAFFECTED = "not affected by the changes";
const UNCHANGED = "unchanged since the recorded pass";

export interface Plan {
    jobs: Job[];
    omitted: Omission[];
}

type Choice = Pick<TestOptions, "all" | "only" | "words" | "record">;

/** Throws "cli.usage" for a word that names nothing in the chosen suites. */
export function planRun(choice: Choice, project: Project): Plan {
    const chosen = ({ suite }: { suite: Job["suite"] }): boolean => choice.only?.some(one => one === suite) ?? true;
    const tests = project.tests.filter(({ project: suite }) => chosen({ suite }));
    const lessons = chosen({ suite: "solve" }) ? project.lessons : [];
    if (choice.words.length > 0) return planNamed(choice, { ...project, tests, lessons });

    const plan: Plan = {
        jobs: [],
        omitted: suiteNames.filter(suite => !chosen({ suite })).map(suite => ({ suite, why: "not in --only" })),
    };
    const tools = toolJobs(project.shellScripts, project.changes);
    for (const { job, affected } of tools.filter(({ job }) => chosen(job))) {
        if (affected) plan.jobs.push(job);
        else plan.omitted.push({ suite: job.suite, name: job.name, why: UNAFFECTED });
    }
    if (plan.jobs.some(({ after }) => after?.includes(TSC)) && !plan.jobs.some(({ name }) => name === TSC))
        plan.jobs.push({ ...tools.find(({ job }) => job.name === TSC)!.job, suite: "style" });

    const reasons = new Map(tests.map(test => [test, whyNotRun(test, choice, project)]));
    const withClusters = choice.all || choice.record;
    const selected = tests.filter(test => reasons.get(test) === undefined);
    const slow = withClusters ? [] : selected.filter(({ uses, tests }) => [...uses, ...tests].some(isLargeKind));
    plan.jobs.push(
        ...testJobs(selected.filter(test => !slow.includes(test))),
        ...slow.map(({ project: suite, path }) => unrecorded(suite, path)),
    );
    const unaffected = new Map<SuiteName, number>();
    for (const [{ project: suite, path }, why] of reasons) {
        // these would be hundreds of lines
        if (why === UNAFFECTED) unaffected.set(suite, (unaffected.get(suite) ?? 0) + 1);
        else if (why !== undefined) plan.omitted.push({ suite, name: path, why });
    }

    for (const lesson of lessons) {
        const runs = { full: choice.all || lesson.due, emulated: choice.all || SMOKE_LESSONS.includes(lesson.id) };
        if (project.changes?.affectsLesson(lesson) === false)
            unaffected.set("solve", (unaffected.get("solve") ?? 0) + 1);
        else if (runs.full && lesson.cluster && !withClusters) plan.jobs.push(unrecorded("solve", lesson.id));
        else if (runs.full || runs.emulated) plan.jobs.push(lessonJob(lesson, runs));
        else plan.omitted.push({ suite: "solve", name: lesson.id, why: UNCHANGED });
    }
    for (const [suite, count] of unaffected)
        plan.omitted.push({ suite, why: `${count} ${suite === "solve" ? "lesson(s)" : "file(s)"} ${UNAFFECTED}` });
    return plan;
}

/** Building and starting clusters takes more time than CI has. It accepts their recorded passes, and fails without one. */
const unrecorded = (suite: SuiteName, name: string): Job => ({
    suite,
    name,
    seconds: 0,
    run: async () => ({
        passed: 0,
        failures: [`${name} needs a cluster and has no valid recorded pass. Run: npm test -- --record ${name}`],
    }),
});

function whyNotRun(test: TestEntry, { all, only }: Choice, { changes }: Project): string | undefined {
    if (changes?.affectsTest(test) === false) return UNAFFECTED;
    const { project, pass } = test;
    const onlyOnRequest = project === "courses" || project === "deployments" || project === "endurance";
    const onRequest = onlyOnRequest || project === "promises";
    if (all || (onRequest && only !== undefined)) return undefined;
    if (onlyOnRequest || (onRequest && !pass)) return `runs with --all or --only ${project}`;
    return pass?.valid ? UNCHANGED : undefined;
}

function planNamed({ all, only, words }: Choice, project: Project): Plan {
    const tests = new Set<TestEntry>();
    const lessons = new Set<LessonEntry>();
    for (const word of words) {
        const typed = project.pathOf(word);
        const within = (path: string): boolean => `${path}/`.startsWith(`${typed}/`);
        const namedTests = project.tests.filter(({ path }) => within(path));
        const namedLessons = project.lessons.filter(({ id, folder }) => id === word || within(folder));
        if (namedTests.length + namedLessons.length === 0)
            throw usage("test", `there is no test file or lesson "${word}"${only ? ` in ${only.join(", ")}` : ""}`);
        for (const test of namedTests) tests.add(test);
        for (const lesson of namedLessons) lessons.add(lesson);
    }
    const jobs = [...testJobs([...tests]), ...[...lessons].map(one => lessonJob(one, { full: true, emulated: all }))];
    const omitted = suiteNames.map(suite => ({
        suite,
        why: jobs.some(job => job.suite === suite) ? "everything that was not named" : "nothing in it was named",
    }));
    return { jobs, omitted };
}

const inBrowser = (project: ProjectName): boolean => project === "e2e" || project === "deployments";

function testJobs(tests: readonly TestEntry[]): Job[] {
    const unit = tests.filter(({ project }) => project === "unit").map(({ path }) => path);
    const shards = Math.min(UNIT_SHARDS, Math.ceil(unit.length / 20));
    const unitJobs = Array.from({ length: shards }, (_, shard): Job => {
        const files = unit.filter((_path, index) => Math.floor((index * shards) / unit.length) === shard);
        return {
            suite: "unit",
            name: shards === 1 ? "unit" : `unit ${shard + 1}/${shards}`,
            seconds: files.length * SECONDS.unitFile,
            needs: { go: true, skopeo: true },
            run: context => runVitest("unit", files, context),
        };
    });
    const guestJobs = tests
        .filter(({ project }) => project !== "unit")
        .map(({ path, project, uses, tests: tested, alone, debian, prebuilt = [], pass }): Job => ({
            suite: project,
            name: path,
            seconds: SECONDS.guestFile,
            alone,
            needs: { packs: [...uses, ...tested], prebuilt, page: inBrowser(project), skopeo: true, debian },
            run: context => runVitest(project, [path], context),
            record: pass?.record,
        }));
    return [...unitJobs, ...guestJobs];
}
