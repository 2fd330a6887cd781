// @vitest-environment happy-dom
import { render, screen } from "@testing-library/svelte";
import { expect, onTestFinished, test } from "vitest";
import { Store } from "../../../../../src/shared/state/store";
import { LESSON_SCENE, type Scenes, type SceneState } from "../../../../../src/course/runner/lesson-setups";
import LessonPane from "../../../../../src/web/ui/lesson/LessonPane.svelte";
import { expectAccessible } from "../accessible";
import Bench from "../Bench.svelte";
import { makeLesson, makeStep, makeWorkbench } from "../fakes";

const files = [{ path: "shop/app.py", content: "" }];

class FakeScenes extends Store<ReadonlyMap<string, SceneState>> implements Scenes {
    readonly asked: string[] = [];
    again = (place: string) => void this.asked.push(`again ${place}`);
    goOn = (place: string) => void this.asked.push(`on ${place}`);
    become = (place: string, state: SceneState) => this.set(new Map(this.state).set(place, state));
}

async function shown(hidden = false) {
    const lesson = {
        ...makeLesson([makeStep("repair", { prepare: { files: [], run: ["docker rm -f shop"], hidden } })]),
        prepare: { files, run: ["docker pull shop"], hidden: false },
    };
    const scenes = new FakeScenes(
        new Map<string, SceneState>([
            [LESSON_SCENE, { kind: "set" }],
            ["repair", { kind: "waiting" }],
        ]),
    );
    const { workbench } = await makeWorkbench(lesson, { scenes });
    onTestFinished(workbench.start());
    render(Bench, { workbench, show: LessonPane });
    return scenes;
}

const check = () => screen.getByRole("button", { name: "Check" }) as HTMLButtonElement;
const text = () => document.body.textContent!.replace(/\s+/g, " ");

test("lists what was done, folded, and is accessible", async () => {
    await shown();
    const summary = screen.getByText("Setup is done: see what it ran");
    expect((summary.closest("details") as HTMLDetailsElement).open).toBe(false);
    expect(summary.closest("details")!.textContent.replace(/\s+/g, " ")).toContain(
        "write the file shop/app.py in the workspace",
    );
    expect(summary.closest("details")!.textContent).toContain("docker pull shop");
    await expectAccessible(document.body);
});

test("shows what is being done; Check waits for it", async () => {
    const scenes = await shown();
    expect(check().disabled).toBe(true);
    scenes.become("repair", { kind: "setting", act: 0 });
    await screen.findByText(/Running setup/);
    expect(text()).toContain("Running setup: docker rm -f shop");
    expect(check().disabled).toBe(true);
    scenes.become("repair", { kind: "set" });
    await expect.poll(() => check().disabled).toBe(false);
});

test("hidden: says only that the scene is set", async () => {
    const scenes = await shown(true);
    scenes.become("repair", { kind: "setting", act: 0 });
    await screen.findByText(/Running setup/);
    expect(text()).not.toContain("docker rm");
    scenes.become("repair", { kind: "set" });
    await screen.findByText("Setup is done. It is up to you to find out what it did.");
    expect(text()).not.toContain("docker rm");
});

test.each([false, true])("a failure has its output and two ways on (hidden: %s)", async hidden => {
    const scenes = await shown(hidden);
    const act = { kind: "run", command: "docker rm -f shop" } as const;
    scenes.become("repair", {
        kind: "failed",
        failure: { act, message: "The command exited with code 1.", output: "no engine" },
    });
    await screen.findByText("The command exited with code 1.");
    expect(text().includes("Setup failed: docker rm -f shop")).toBe(!hidden);
    expect(screen.getByLabelText("What the command printed").textContent).toBe("no engine");
    expect(check().disabled).toBe(true);
    await expectAccessible(document.body);
    screen.getByRole("button", { name: "Try again" }).click();
    screen.getByRole("button", { name: "Continue anyway" }).click();
    expect(scenes.asked).toEqual(["again repair", "on repair"]);
    scenes.become("repair", { kind: "left" });
    await screen.findByText(/Setup did not finish/);
    expect(check().disabled).toBe(false);
});
