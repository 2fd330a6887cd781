import { expect, test } from "vitest";
import type { Lesson } from "../../../../src/course/format/lesson";
import { createEngine } from "../../../../src/course/runner/lesson-runner";
import { LESSON_SCENE, LessonScenes } from "../../../../src/course/runner/lesson-setups";
import { takePrepared } from "../../../../src/course/runner/prebuilt-lesson";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { createMemoryStorage } from "../../../../src/shared/storage/memory";
import { checkKinds } from "../../../../src/course/checks/registry";
import { parseCourse } from "../../../../src/course/format/parse/parse";
import { tinyCourse } from "../../classroom/grades/tiny-course";
import { FakeGuestFiles } from "../workspace/fake-guest-files";

const course = new Map(Object.entries(tinyCourse).map(([path, text]) => [`lessons/${path}`, text]));
const plain = parseCourse(course, checkKinds).course.parts[0]!.lessons[0]!;
const lesson: Lesson = {
    ...plain,
    start: { "compose.yaml": { file: { contents: "start" } } },
    prepare: { files: [{ path: "app/notes.sh", content: "setup" }], run: ["make visits.log"], hidden: true },
    steps: plain.steps.map((step, index) => ({
        ...step,
        prepare: { files: [{ path: index === 0 ? "compose.yaml" : "later", content: "fault" }], run: [], hidden: true },
    })),
};
const AFTER_SETUP = { "app/notes.sh": "setup", "compose.yaml": "fault", "visits.log": "generated" };

/** A page load with a fresh machine, in which the setup's command writes `log`. */
async function open(storage = createMemoryStorage(), log = "generated") {
    const workspace = await createWorkspace({ lesson: lesson.id, start: lesson.start, store: storage.workspace });
    const engine = await createEngine({ lesson, progress: storage.progress, check: async () => [] });
    const scenes = new LessonScenes(lesson);
    scenes.follow(engine, workspace);
    const files = new FakeGuestFiles();
    const exec = async () => {
        files.change("/workspace/visits.log", log);
        return { code: 0, stdout: "", stderr: "" };
    };
    const boot = async () => {
        await workspace.attach(files);
        scenes.attach({ agent: { files, exec } });
        await scenes.calm();
        await Promise.all([engine.idle(), workspace.idle()]);
    };
    return { workspace, engine, storage, files, boot };
}

test("a reset restores the setups' files and what their commands wrote, but nothing of a later step", async () => {
    const { workspace, files, boot } = await open();
    await boot();
    expect(files.workspace).toEqual(AFTER_SETUP);
    await workspace.write("compose.yaml", "repaired");
    await workspace.remove("visits.log");
    await workspace.write("mine", "x");
    await workspace.trash.reset();
    expect(files.workspace).toEqual(AFTER_SETUP);
});

test("so it does after a reload, even before the machine is there", async () => {
    const first = await open();
    await first.boot();
    await first.workspace.remove("app");
    await (await open(first.storage, "from the student's files")).boot();
    const { workspace } = await open(first.storage);
    await workspace.trash.reset();
    const texts = [...workspace.contents()].map(([path, bytes]) => [path, new TextDecoder().decode(bytes)]);
    expect(Object.fromEntries(texts)).toEqual(AFTER_SETUP);
});

test("and after the progress was reset, unless the setups will run again", async () => {
    const { workspace, engine, files, boot } = await open();
    await boot();
    await engine.reset();
    await workspace.trash.reset();
    expect(files.workspace).toEqual(AFTER_SETUP);
    await workspace.trash.reset({ starterOnly: true });
    expect(files.workspace).toEqual({ "compose.yaml": "start" });
});

test("and in a prebuilt checkpoint, where no command runs", async () => {
    const builder = await open();
    await builder.workspace.attach(builder.files).then(leave => leave());
    builder.files.change("/workspace/visits.log", "prebuilt");
    const { workspace, engine } = await open();
    takePrepared({ engine, workspace });
    await workspace.attach(builder.files);
    engine.noteScene(LESSON_SCENE);
    await workspace.write("visits.log", "mine");
    await workspace.trash.reset();
    expect(builder.files.workspace).toMatchObject({ "visits.log": "prebuilt" });
});
