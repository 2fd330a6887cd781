// @vitest-environment happy-dom
import { render, screen } from "@testing-library/svelte";
import { flushSync } from "svelte";
import { expect, onTestFinished, test, vi } from "vitest";
import type { ProjectStatus, StudentView } from "../../../../../src/classroom/api/model";
import type { OwnWork } from "../../../../../src/classroom/api/projects";
import { Store } from "../../../../../src/shared/state/store";
import Assignments from "../../../../../src/web/ui/class/Assignments.svelte";
import { classContext } from "../../../../../src/web/ui/class/class-context";
import { ClassView } from "../../../../../src/web/ui/class/class-view.svelte";
import type { Classroom, ClassState, Membership } from "../../../../../src/web/ui/class/classroom";
import ClassStrip from "../../../../../src/web/ui/class/ClassStrip.svelte";
import { inTerminal } from "../../../../../src/web/ui/class/project/terminal-host.svelte";
import type { Repository } from "../../../../../src/web/ui/class/project/words";
import Continue from "../../../../../src/web/ui/course-pages/Continue.svelte";
import type { CourseList } from "../../../../../src/web/ui/course-pages/course-list";
import LessonRow from "../../../../../src/web/ui/course-pages/LessonRow.svelte";
import LessonPane from "../../../../../src/web/ui/lesson/LessonPane.svelte";
import Bench from "../Bench.svelte";
import { courseOnShow, lessonOnShow } from "../course-pages/course-on-show";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

const DAY = 24 * 3_600_000;
const lesson = makeLesson([makeStep("report", { manual: true })]);
const listed = lessonOnShow(lesson.id, 1, { project: true, minutes: 1_200 });
const course = courseOnShow({ parts: [{ id: "work", title: "Work", summary: "", lessons: [listed] }] });
const status: ProjectStatus = {
    lesson: lesson.id,
    due: 2 * DAY,
    submission: null,
    hasLaterPush: false,
    isLocked: false,
    waitsFor: null,
    unconfirmed: [],
};
const submission = { commit: "1234567890", at: DAY, daysLate: 0 };
const text = (): string => document.body.textContent.replace(/\s+/g, " ");

/** The student's own due date has passed; their team's is a day later. */
function inClass(
    more: Partial<StudentView> = {},
    work: OwnWork = { repository: null, feedback: null, disputable: null },
) {
    const stateOf = (view: Partial<StudentView>): ClassState => ({
        about: undefined,
        member: {
            view: { assignments: [{ lesson: lesson.id, due: DAY }], overrides: [], now: 1.5 * DAY, ...view },
            inbox: { messages: [], announcements: [] },
        } as unknown as Membership,
    });
    const classroom = Object.assign(new Store(stateOf(more)), {
        ownWork: vi.fn(async () => work),
        submit: vi.fn(async () => undefined),
        confirmTeammate: vi.fn(async () => undefined),
    });
    const list = new Store({ courses: [course] }) as unknown as CourseList;
    const view = new ClassView(classroom as unknown as Classroom, list, undefined);
    const tell = (next: Partial<StudentView>): void => flushSync(() => classroom.set(stateOf(next)));
    return { classroom, view, tell, context: classContext(view) };
}

async function projectPage(more: Partial<Repository>) {
    const nextPush = { outcome: "submitted", daysLate: 0, cost: 0 } as const;
    const rest = { team: "Red", members: ["Ada"], latePercent: 10, chosenBy: null, cost: 0, offer: null, nextPush };
    const { classroom, context } = inClass(
        {},
        { repository: { ...status, ...rest, lateDays: null, ...more }, feedback: null, disputable: null },
    );
    const { workbench } = await makeWorkbench(lesson);
    render(Bench, { props: { workbench, show: LessonPane }, context });
    await screen.findByRole("region", { name: "Submission" }, { timeout: 60_000 });
    return { classroom, question: workbench.question };
}

test.for<[string, Partial<ProjectStatus>, number, boolean]>([
    ["not submitted", {}, 1.5 * DAY, false],
    ["not submitted", {}, 3 * DAY, true],
    ["waiting for confirmation", { waitsFor: "confirmation" }, DAY, false],
    ["submitted", { submission }, 3 * DAY, false],
    ["submitted 2 days late", { submission: { ...submission, daysLate: 2 } }, 5 * DAY, false],
])("the assignments say “%s”, by the team's due date", ([words, project, now, isOverdue]) => {
    render(Assignments, { context: inClass({ projects: [{ ...status, ...project }], now }).context });
    expect(screen.getByText(words)).toBeTruthy();
    expect(text()).not.toContain("step");
    expect(document.querySelector(".overdue") !== null).toBe(isOverdue);
});

test("the course's pages give a project's standing and hours, and no steps", () => {
    const { context } = inClass({ projects: [{ ...status, submission }] });
    render(LessonRow, { props: { course, lesson: listed, next: false }, context });
    render(Continue, { props: { course, lesson: listed, heading: "Continue" }, context });
    expect(text()).toMatch(/submitted 20 h.*Work · submitted/);
    expect(text()).not.toMatch(/of 2|1200/);
});

test("feedback is announced until its own page has shown it, and only that page fetches it", async () => {
    const feedback = { title: "Flask", points: 1, possible: 1, items: [], notes: [] };
    const released = { feedback: [lesson.id] };
    const { classroom, context, tell } = inClass(released, { repository: null, feedback, disputable: null });
    const { workbench } = await makeWorkbench(lesson);
    workbench.showStartPage(true);
    render(ClassStrip, { context });
    render(Assignments, { context });
    render(Bench, { props: { workbench, show: LessonPane }, context });
    tell({ ...released, now: 3 * DAY });
    expect(text()).toMatch(/Your feedback on Lesson flask is ready\..*feedback is ready/);
    expect(classroom.ownWork).not.toHaveBeenCalled();

    workbench.showStartPage(false);
    await expect.poll(text).not.toContain("Your feedback on");
    expect(inClass(released).view.newFeedback).toEqual([]);

    workbench.showStartPage(true);
    tell({});
    tell(released);
    expect(text()).toContain("Your feedback on");
});

test("a student who waits is told why, and cannot hand in", async () => {
    await projectPage({ waitsFor: "confirmation", team: null });
    expect(text()).toContain("Nobody has confirmed yet that you belong to your team. Ask your instructor");
    expect(screen.queryByRole("button", { name: "Hand in" })).toBeNull();
});

test("replacing the submission and confirming a teammate both ask first", async () => {
    const offer = { commit: "abcdef0123", at: 3 * DAY, daysLate: 1, cost: 10 };
    const unconfirmed = [{ student: 7, name: "<b>Ben</b>" }];
    const { classroom, question } = await projectPage({ submission, chosenBy: "Ada", offer, unconfirmed });
    expect(text()).toMatch(/Submitted: 1234567, .*Ada submitted it\./);
    for (const [name, warning, call, args] of [
        ["Submit it instead", "costs 10 % of your points", classroom.submit, [offer.commit, 10]],
        ["Confirm <b>Ben</b>", "Anybody with the join code", classroom.confirmTeammate, [7]],
    ] as const) {
        screen.getByRole("button", { name }).click();
        expect(question.asked?.text).toContain(warning);
        expect(call).not.toHaveBeenCalled();
        question.answer(true);
        await expect.poll(() => call.mock.calls).toEqual([[lesson.id, ...args]]);
    }
});

test("git's commands avoid a busy terminal, and stop when theirs is closed", async () => {
    const { workbench, sandbox, transcript } = await makeWorkbench(lesson);
    onTestFinished(workbench.start());
    await expect.poll(() => workbench.terminals.active?.phase).toBe("open");
    sandbox.shells[0]!.state.set({ kind: "running", command: "docker compose up" });

    const running = inTerminal(workbench, new AbortController().signal, host => host.type("git fetch origin"));
    const typed = () => sandbox.shells.map(shell => shell.typed.join(""));
    await expect.poll(typed).toEqual(["", "cd /workspace\r"]);
    transcript.command({ terminal: 1, command: "cd /workspace", code: 1, at: 0 });
    transcript.command({ terminal: 2, command: "cd /workspace", code: 0, at: 0 });
    await expect.poll(typed).toEqual(["", "cd /workspace\rgit fetch origin\r"]);
    workbench.terminals.close(workbench.terminals.active!);
    await expect(running).rejects.toMatchObject({ code: "git.interrupted" });
});
