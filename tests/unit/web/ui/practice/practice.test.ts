// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { fireEvent, render, screen } from "@testing-library/svelte";
import { expect, onTestFinished, test } from "vitest";
import type { Lesson } from "../../../../../src/course/format/lesson";
import type { IndexedDrill } from "../../../../../src/course/format/packaging/packed-course";
import { newAttempt } from "../../../../../src/course/practice/drill-attempts";
import { newEntry, type Outcome, type PracticeEntry } from "../../../../../src/course/practice/history";
import { DrydockError } from "../../../../../src/shared/errors";
import { Store } from "../../../../../src/shared/state/store";
import LessonPane from "../../../../../src/web/ui/lesson/LessonPane.svelte";
import { HistoryView } from "../../../../../src/web/ui/practice/history-view.svelte";
import PracticePage from "../../../../../src/web/ui/practice/PracticePage.svelte";
import PrintedLesson from "../../../../../src/web/ui/print/PrintedLesson.svelte";
import { addressOfPage, parseAddress, parsePageAddress } from "../../../../../src/web/ui/routes/address";
import { expectAccessible } from "../accessible";
import Bench from "../Bench.svelte";
import { courseOnShow } from "../course-pages/course-on-show";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

const indexed = (name: string, part: string, more: Partial<IndexedDrill> = {}): IndexedDrill => ({
    id: `@lab/${part}/${name}`,
    title: `Drill ${name}`,
    summary: "It is broken.",
    version: 1,
    minutes: 5,
    objectives: [],
    needs: ["@lab/images/0"],
    images: [],
    memory: 512,
    steps: [],
    part: { id: part, title: `Topic ${part}` },
    ...more,
});
const drills = [indexed("a", "one"), indexed("b", "one"), indexed("c", "two", { cluster: "kubernetes", memory: 1024 })];
const historyOf = (all: () => Promise<PracticeEntry[]>) => new HistoryView({ all, listen: () => () => undefined });
const words = (element: Element) => element.textContent.replace(/\s+/g, " ");

test.each([undefined, "lab"])("the practice page of %s has an address that names no lesson", course => {
    const address = addressOfPage("practice", course);
    expect([parsePageAddress(address), parseAddress(address)]).toEqual([{ page: "practice", course }, undefined]);
});

test("the practice page lists drills by topic with what the student has done, and picks one", async () => {
    const entries = (["failed", "helped"] as const).map(outcome =>
        newEntry({ kind: "drill", lesson: drills[0]!.id, item: "1", outcome }),
    );
    const attempts = { all: () => ({ [drills[2]!.id]: newAttempt({ version: 1 }, undefined) }) };
    render(PracticePage, { course: courseOnShow({ drills }, true), history: historyOf(async () => entries), attempts });
    expect((await screen.findByRole("link", { name: "Start this drill" })).getAttribute("href")).toBe("#/@lab/one/b");
    expect(words(screen.getByRole("region", { name: "Topic one" }))).toContain("1 of 2 solved");
    const rows = screen.getAllByRole("listitem").map(words);
    expect(rows[0]).toMatch(/Practises Lesson 0 .*Solved with hints · .* · 2 attempts 5 min/);
    expect(rows[1]).not.toMatch(/solved|Unfinished/i);
    expect(rows[2]).toMatch(/in a VM with 1024 MB.*Unfinished/);
    await expectAccessible(document.body);
});

test("drills can be started when the history cannot be read", async () => {
    const history = historyOf(() =>
        Promise.reject(new DrydockError("practice.no-storage", "No history.", "Allow it.")),
    );
    render(PracticePage, { course: courseOnShow({ drills }, true), history });
    expect((await screen.findByRole("alert")).textContent).toBe("No history. Allow it.");
    screen.getByRole("link", { name: "Start this drill" });
});

const lesson: Lesson = {
    ...makeLesson([makeStep("repair", { after: "The port was wrong." })]),
    drill: true,
    practice: true,
    objectives: ["Find a wrong port"],
};

test("a drill explains itself only once the attempt has ended, and never on paper", async () => {
    const outcome = new Store<Outcome | undefined>(undefined);
    let repeats = 0;
    const drill = { outcome, giveUp: () => outcome.set("failed"), again: async () => void repeats++ };
    const { workbench } = await makeWorkbench(lesson, { drill });
    onTestFinished(workbench.start());
    render(Bench, { workbench, show: LessonPane });
    render(PrintedLesson, { lesson, picture: () => undefined });
    await import("../../../../../src/web/ui/practice/DrillEnd.svelte");
    const giveUp = await screen.findByRole("button", { name: "Give up and show the cause" });
    expect(words(document.body)).not.toMatch(/port|point/);
    await fireEvent.click(giveUp);
    expect(await screen.findAllByText("The port was wrong.")).toHaveLength(1);
    await expect.poll(() => document.activeElement?.textContent).toBe("Not solved on your own");
    await fireEvent.click(screen.getByRole("button", { name: "Try again with another cause" }));
    expect(repeats).toBe(1);
});

test("after a reload, the next attempt offers the explanation of the one that has ended", async () => {
    await import("../../../../../src/web/ui/practice/PreviousAttempt.svelte");
    const load = async (after: string, ended: Outcome | undefined) => {
        const drill = { outcome: new Store(ended), giveUp: () => undefined, again: async () => undefined };
        const varied = { ...lesson, id: "images/reloaded", steps: [makeStep("repair", { after })] };
        const { workbench } = await makeWorkbench(varied, { drill });
        return render(Bench, { workbench, show: LessonPane });
    };
    const first = await load("The port was wrong.", "passed");
    await expect.poll(() => Object.keys(sessionStorage).join()).toContain("images/reloaded");
    first.unmount();

    await load("The name was wrong.", undefined);
    const details = (await screen.findByText(/This is a new attempt/)).closest("details")!;
    expect(words(document.body)).not.toContain("was wrong");
    details.open = true;
    await fireEvent(details, new Event("toggle"));
    expect(words(details)).toMatch(/Solved without help\. ?The port was wrong\./);
    expect(words(document.body)).not.toContain("The name was wrong");
});
