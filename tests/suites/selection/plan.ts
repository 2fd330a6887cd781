/** Which jobs a run has, and why it leaves out the rest. */
import { isContent, isOfVm } from "../../../src/authoring/passes/inputs";
import { usage } from "../../../src/shared/node/usage";
import type { Evidence } from "../evidence/evidence";
import type { Job, Omission } from "../job";
import { isRepeatInVm, lessonJob, smokeJob } from "../jobs/lesson";
import { testFileJob, unitJobs } from "../jobs/test-files";
import { toolJobs, TSC } from "../jobs/tools";
import type { TestOptions } from "../options";
import { suiteNames } from "../suites";
import type { LessonEntry, Project } from "./project";
import { isOnRequest, type TestFile } from "./test-files";

/** Solved in the VM on every run, from its prebuilt checkpoint. The e2e suite completes images/flask in Chromium. */
export const SMOKE_LESSONS: readonly string[] = ["containers/data"];

export const UNAFFECTED = "not affected by the changes";
const PASSED = "has passed on today's content";
const SLOW = "slow; `npm test -- --changed` runs what your changes affect, `npm test -- --all` everything";
const IN_RELEASE_RUN = "the emulator has not changed since a pass in it, or it has none; `npm test -- --all` runs it";

export interface Plan {
    jobs: Job[];
    omitted: Omission[];
}

type Choice = Pick<TestOptions, "all" | "due" | "only" | "words" | "record">;
export type Known = Pick<Evidence, "standingOf" | "changesOf">;

/** A reason to leave the job out; or how much it is affected, which decides the order under a budget. */
type Verdict = string | number;

/** Throws "cli.usage" for a word that names nothing in the chosen suites. The fixed set asks `evidence` nothing. */
export function planRun(choice: Choice, project: Project, evidence: Known): Plan {
    const chosen = ({ suite }: { suite: Job["suite"] }): boolean => choice.only?.some(one => one === suite) ?? true;
    const tests = project.tests.filter(({ project: suite }) => chosen({ suite }));
    const lessons = chosen({ suite: "solve" }) ? project.lessons : [];
    if (choice.words.length > 0) return planNamed(choice, { ...project, tests, lessons });

    const plan: Plan = {
        jobs: [],
        omitted: suiteNames.filter(suite => !chosen({ suite })).map(suite => ({ suite, why: "not in --only" })),
    };
    const add = (job: Job, verdict: Verdict): void => {
        if (typeof verdict === "number") plan.jobs.push({ ...job, priority: verdict });
        else plan.omitted.push({ suite: job.suite, name: job.name, why: verdict });
    };
    const { changes } = project;
    const isFixed = (job: Job): boolean => !job.slow || (isOnRequest(job.suite) && choice.only !== undefined);

    function judge(job: Job): Verdict {
        if (choice.all) return evidence.standingOf(job).kind === "valid" ? PASSED : isFixed(job) ? FIRST : 0;
        if (changes && job.subject) return sinceRevision(job, evidence);
        if (isFixed(job) && !choice.due) return FIRST;
        if (!job.slow) return "in the fixed set, which `npm test` runs";
        return choice.due || choice.record ? sincePass(job, evidence) : SLOW;
    }

    const tools = toolJobs(project);
    for (const { job, affected } of tools.filter(({ job }) => chosen(job)))
        add(job, affected ? judge(job) : UNAFFECTED);
    // ESLint reads the declarations that tsc writes
    if (plan.jobs.some(({ after }) => after?.includes(TSC)) && !plan.jobs.some(({ name }) => name === TSC)) {
        plan.omitted = plan.omitted.filter(({ name }) => name !== TSC);
        add({ ...tools.find(({ job }) => job.name === TSC)!.job, suite: "style" }, FIRST);
    }

    const unit = tests.filter(({ project: suite }) => suite === "unit");
    const affected = unit.filter(file => changes?.affectsTest(file) ?? true);
    for (const job of unitJobs(affected)) add(job, judge(job));
    for (const { path } of unit.filter(file => !affected.includes(file)))
        plan.omitted.push({ suite: "unit", name: path, why: UNAFFECTED });

    const guests = tests.filter(({ project: suite }) => suite !== "unit").map(testFileJob);
    for (const job of [...guests, ...lessons.flatMap(lesson => jobsOfLesson(lesson, choice))]) add(job, judge(job));
    return plan;
}

function jobsOfLesson(lesson: LessonEntry, { all }: Choice): Job[] {
    const inVm = lessonJob(lesson, "vm");
    if (all || !isRepeatInVm(inVm)) return [inVm];
    return [...(SMOKE_LESSONS.includes(lesson.id) ? [smokeJob(lesson)] : []), lessonJob(lesson, "native"), inVm];
}

/** The fixed set goes before all slow jobs. */
const FIRST = 1e6;
/** A change to what a job is about outweighs any number of changes to the code that all jobs share. */
const OWN = 100;

const weightOf = (changed: readonly string[]): number =>
    changed.reduce((sum, name) => sum + (isContent(name) || /^(the |code tests$)/.test(name) ? OWN : 1), 0);

/** The native run of a lesson answers for every change but the emulator's. */
const relevant = (job: Job, changed: readonly string[]): readonly string[] =>
    isRepeatInVm(job) ? changed.filter(isOfVm) : changed;

function sinceRevision(job: Job, evidence: Known): Verdict {
    const changed = relevant(job, evidence.changesOf(job));
    if (changed.length === 0) return UNAFFECTED;
    if (!job.slow) return FIRST;
    return evidence.standingOf(job).kind === "valid" ? PASSED : weightOf(changed);
}

function sincePass(job: Job, evidence: Known): Verdict {
    const standing = evidence.standingOf(job);
    if (standing.kind === "valid") return PASSED;
    if (standing.kind === "none") return isRepeatInVm(job) ? IN_RELEASE_RUN : OWN;
    return weightOf(relevant(job, standing.changes)) || IN_RELEASE_RUN;
}

function planNamed({ all, only, words }: Choice, project: Project): Plan {
    const tests = new Set<TestFile>();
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
    const jobs = [
        // some of the unit tests are no evidence for a shard of all
        ...unitJobs([...tests].filter(({ project: suite }) => suite === "unit")).map(job => ({
            ...job,
            partial: true,
        })),
        ...[...tests].filter(({ project: suite }) => suite !== "unit").map(testFileJob),
        ...[...lessons].map(one => lessonJob(one, all || one.chosen?.lesson.cluster ? "vm" : "native")),
    ];
    const omitted = suiteNames.map(suite => ({
        suite,
        why: jobs.some(job => job.suite === suite) ? "everything that was not named" : "nothing in it was named",
    }));
    return { jobs, omitted };
}
