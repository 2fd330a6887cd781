// @vitest-environment happy-dom
import { expect, test } from "vitest";
import type { SceneState } from "../../../../src/course/runner/lesson-setups";
import { Store } from "../../../../src/shared/state/store";
import { openDraftLesson } from "../../../../src/web/app/studio/page-bench";
import { followTriedFiles } from "../../../../src/web/app/studio/tried-files";
import { FakeGuestFiles } from "../../course/workspace/fake-guest-files";
import { makeLesson, makeStep } from "../ui/fakes";

test("files written under Try count, in the editor or the terminal, but not a setup's or deleted ones", async () => {
    const prepare = { files: [{ path: "given.txt", content: "" }], run: [], hidden: false };
    const { engine, workspace } = await openDraftLesson({
        ...makeLesson([makeStep("one")], { "start.txt": "" }),
        prepare,
    });
    const scenes = new Store<ReadonlyMap<string, SceneState>>(new Map([["", { kind: "setting", act: 0 }]]));
    const tried = followTriedFiles({ engine, workspace, scenes }, () => true);
    const guest = new FakeGuestFiles();
    await workspace.attach(guest);

    guest.change("/workspace/generated.txt", "by the setup");
    await workspace.write("given.txt", "by the setup");
    await workspace.write("early.txt", "typed meanwhile");
    await workspace.idle();
    scenes.set(new Map([["", { kind: "set" }]]));
    await workspace.write("deleted.txt", "");
    await workspace.remove("deleted.txt");
    guest.change("/workspace/echoed.txt", "in the terminal");
    await workspace.idle();
    expect(tried()).toEqual(["early.txt", "echoed.txt"]);
});
