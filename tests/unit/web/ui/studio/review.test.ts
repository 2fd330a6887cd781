// @vitest-environment happy-dom
import { cleanup, render, screen } from "@testing-library/svelte";
import "fake-indexeddb/auto";
import { afterEach, expect, test, vi } from "vitest";
import { Draft } from "../../../../../src/authoring/studio/drafts/draft";
import { newCourse, newLesson } from "../../../../../src/authoring/studio/lessons/new-lesson";
import { replayed, type Action } from "../../../../../src/authoring/studio/recording/take";
import { SiteSource } from "../../../../../src/authoring/studio/remix/site-source";
import { Store } from "../../../../../src/shared/state/store";
import { SavedDrafts } from "../../../../../src/shared/storage/saved-drafts";
import type { Bench, RecordingMachine } from "../../../../../src/web/ui/studio/bench";
import PublishView from "../../../../../src/web/ui/studio/PublishView.svelte";
import { Studio } from "../../../../../src/web/ui/studio/studio.svelte";
import { fakeTarget } from "../../../authoring/solver/fake-target";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

afterEach(cleanup);

/** A recording of these commands that awaits its review. Each proposes a check, and that of the first is ticked. */
async function recorded(...commands: string[]): Promise<Studio> {
    const saved = new SavedDrafts(crypto.randomUUID());
    const record = { title: "Shop", savedAt: 1 };
    const id = await saved.add(record, newCourse("Shop", { title: "First", summary: "One", part: "Basics" }));
    const { workbench } = await makeWorkbench(makeLesson([makeStep("one")]));
    const nothing = async () => undefined;
    // no check of a command passes in this guest, so each proof fails
    const openTarget = async () => ({ ...fakeTarget(), isLost: async () => false, close: nothing });
    const bench = {
        workbench,
        user: new Store("author"),
        show: nothing,
        stop: nothing,
        openTarget,
    } as unknown as Bench;
    const actions = new Store<Action[]>(
        commands.map(command => ({ kind: "command", isKept: true, command, terminal: 1, code: 0, printed: "" })),
    );
    const machine = {
        actions,
        hasPosition: true,
        isAt: () => true,
        perform: async (all: Action[]) => (actions.set(replayed(all)), all),
        propose: async () =>
            actions.state.map((one, at) => ({
                check: { command: { ran: one.kind === "command" ? one.command : "" } },
                isTicked: at === 0,
            })),
        ...{ goTo: nothing, advance: nothing, forget: nothing },
    } as unknown as RecordingMachine;
    const draft = new Draft(saved.filesOf(id));
    await draft.refresh();
    const parts = { record: { ...record, id }, saved, bench, machine, images: [], playgrounds: undefined };
    const studio = new Studio({ ...parts, source: new SiteSource(vi.fn()), draft });
    await studio.open(null);
    await studio.recording.start("step");
    await studio.recording.stop();
    studio.recording.take!.title = "Look";
    return studio;
}

const ticks = ({ recording }: Studio): boolean[] => recording.take!.checks!.map(({ isTicked }) => isTicked);

test("a step is not added with the check of a command that was unticked", async () => {
    const studio = await recorded("ls", "pwd");
    const { recording, course } = studio;
    recording.take!.actions[0]!.isKept = false;
    await recording.accept();
    expect([course.lesson!.steps, recording.task.problem]).toEqual([[], expect.stringContaining("other checks")]);
    await recording.accept();
    expect(course.lesson!.steps).toMatchObject([{ solve: ["pwd"], expect: [{ spec: { ran: "pwd" } }] }]);
});

test("a step is added at once if the replay leaves its checks as they are", async () => {
    const { recording, course } = await recorded("ls", "pwd");
    recording.take!.actions[1]!.isKept = false;
    await recording.accept();
    expect(course.lesson!.steps).toMatchObject([{ solve: ["ls"] }]);
});

test("Replay ticks what is now proposed, and keeps the author's own choices", async () => {
    const studio = await recorded("ls", "pwd", "id", "date");
    studio.recording.take!.actions[0]!.isKept = false;
    studio.recording.take!.checks![3]!.isTicked = true;
    await studio.recording.replay();
    expect(ticks(studio)).toEqual([true, false, true]);
});

test("a lesson without steps is left out of the download, and named", async () => {
    const studio = await recorded("ls");
    render(PublishView, { studio });
    const download = screen.getByRole<HTMLButtonElement>("button", { name: "Download the .drydock file" });
    expect(download.disabled).toBe(true);
    await studio.recording.accept();
    for (const part of ["Basics", "Later"])
        await studio.course.draft.edit(newLesson(studio.course.files, { title: part, summary: "A", part }).edits);
    await screen.findByText("Left out, with no steps yet: Basics, Later.");
    expect(download.disabled).toBe(false);
});

test("Publish tells a failed proof from a missing one", async () => {
    const studio = await recorded("ls");
    await studio.recording.accept();
    render(PublishView, { studio });
    screen.getByText(/Not proved in this visit/);
    await studio.proof.run();
    await vi.waitFor(() => screen.getByText(/The proof failed.*First/));
    expect(screen.queryByText(/Not proved in this visit/)).toBeNull();
});
