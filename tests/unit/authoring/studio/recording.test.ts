import { describe, expect, test } from "vitest";
import { lintPackage } from "../../../../src/authoring/lint/lint-package";
import { builtImages } from "../../../../src/authoring/lint/site-images";
import { withEdits } from "../../../../src/authoring/studio/drafts/draft";
import { LessonEdit } from "../../../../src/authoring/studio/lessons/lesson-edit";
import { newCourse } from "../../../../src/authoring/studio/lessons/new-lesson";
import { courseFilesOf } from "../../../../src/authoring/studio/lessons/outline";
import { lessonProblems, readLesson } from "../../../../src/authoring/studio/lessons/read-lesson";
import { removeStep } from "../../../../src/authoring/studio/lessons/steps";
import { positionsOf } from "../../../../src/authoring/studio/recording/positions";
import { Recorder } from "../../../../src/authoring/studio/recording/recorder";
import type { CommandAction, SaveAction, Take } from "../../../../src/authoring/studio/recording/take";
import { writeTake } from "../../../../src/authoring/studio/recording/write-take";
import { filesOf } from "../../../../src/course/format/file-tree";
import type { Lesson } from "../../../../src/course/format/lesson";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import type { DraftFiles } from "../../../../src/shared/storage/saved-drafts";

const bundled = builtImages(["busybox:latest", "nginx:latest"]);
const folder = "01-basics/01-web";
const about = { title: "Web", summary: "Serve: a page", part: "Basics" };
const empty = newCourse("Shop", about);
const lessonOf = (files: DraftFiles): Lesson => readLesson(files, folder)!;

const typed = (command: string, more: Partial<CommandAction> = {}): CommandAction => ({
    kind: "command",
    isKept: true,
    command,
    terminal: 1,
    code: 0,
    printed: "",
    ...more,
});
const saved = (path: string, text: string, isStartFile = false): SaveAction => ({
    kind: "save",
    isKept: true,
    path,
    content: encodeText(text),
    isNew: true,
    isStartFile,
});

/** The result must pass `lint --strict`. */
function record(files: DraftFiles, more: Partial<Take>, failure?: string): DraftFiles {
    const lesson = lessonOf(files);
    const checks = [
        { yaml: `container: { name: c${lesson.steps.length} }`, isTicked: true },
        { yaml: "nonsense", isTicked: false },
    ];
    const take: Take = {
        format: 1,
        id: "",
        folder,
        kind: "step",
        actions: [typed("ls")],
        checks,
        title: "Run",
        text: "",
        isOwnWork: false,
        undo: "",
        ...more,
    };
    const after = withEdits(files, writeTake(take, { files, lesson, bundled, failure }));
    expect(lintPackage(courseFilesOf(after), bundled).problems).toEqual([]);
    return after;
}

describe("a take", () => {
    test.each([
        ["docker run -it busybox sh", 0, "docker run -it busybox sh -c exit"],
        ["docker exec -ti web /bin/bash", 130, "docker exec -ti web /bin/bash -c exit"],
        ["docker compose exec web sh", undefined, "docker compose exec web sh -c exit"],
        ["docker run --rm -it busybox", 0, "docker run --entrypoint true --rm -it busybox"],
        ["docker run -it --name box busybox sh", undefined, "docker run -d -it --name box busybox sh"],
    ])("can be only %s (exit status %s)", (command, code, solution) => {
        const [step] = lessonOf(record(empty, { actions: [typed(command, { code })] })).steps;
        expect([step!.prose, step!.solve]).toEqual([`\`\`\`bash copy\n${command}\n\`\`\``, [solution]]);
    });

    test("keeps the text below a heading of its own, and shows no backticks in its title", () => {
        const text = "Look.\n\n## Tip\n\n```text\n## as it is\n```";
        const [step] = lessonOf(record(empty, { title: "Run `ls`", text })).steps;
        expect(step!.title).toBe("Run ls");
        expect(step!.prose).toBe(`${text.replace("## Tip", "### Tip")}\n\n\`\`\`bash run\nls\n\`\`\``);
        expect(() => record(empty, { text: "```text\nopen" })).toThrow("not closed");
    });

    test("can begin a lesson, which has no problems until then but cannot be packed", () => {
        expect(lessonOf(empty)).toMatchObject({ id: expect.stringMatching(/^@shop-\w+\/basics\/web$/), steps: [] });
        expect(lessonProblems(empty, folder, bundled)).toEqual([]);
        expect(lintPackage(courseFilesOf(empty), bundled).blocking).not.toEqual([]);
    });

    test("becomes blocks, a solution, start files and required images", () => {
        const actions = [
            saved("data.txt", "given", true),
            saved("Dockerfile", "FROM busybox\n"),
            typed("dokcer", { code: 127, isKept: false }),
            typed("false", { code: 1 }),
            saved("Dockerfile", "FROM busybox\n# ```\n"),
            typed("kubectl run a --image=nginx", { terminal: 2 }),
            typed("docker logs -f a", { code: 130 }),
        ];
        const { steps, start, requires } = lessonOf(record(empty, { actions }));
        expect(steps[0]!.solve).toEqual([
            "#: save run/Dockerfile as Dockerfile",
            "false",
            "#: save run-2/Dockerfile as Dockerfile",
            "kubectl run a --image=nginx",
        ]);
        expect(steps[0]!.prose.match(/^`+\w.*/gm)).toEqual([
            "```dockerfile save=Dockerfile",
            "```bash run fails",
            "````dockerfile save=Dockerfile",
            "```bash run terminal=2",
            "```bash copy",
        ]);
        expect([...filesOf(start)]).toEqual([["data.txt", "given"]]);
        expect(requires.images).toEqual(["busybox", "nginx"]);
    });

    test("asks for a prediction that a proof verifies", () => {
        const actions = [
            typed("echo 1.10", {
                printed: "1.10\n",
                prediction: { ask: "What?", answer: "1.10", others: "1.1\n\n1.10" },
            }),
        ];
        const { steps } = lessonOf(record(record(empty, { actions }), { actions }));
        expect(steps[1]).toMatchObject({
            needs: ["run"],
            questions: [{ id: "run-2", choices: ["1.1", "1.10"], prediction: true }],
            observe: [{ prints: ["1.10"], proves: { "run-2": "1.10" } }],
            solve: ["#: answer run-2 = 1.10", "echo 1.10"],
        });
    });

    test("adds right and wrong ways, and a setup", () => {
        let files = record(record(empty, {}), { kind: "right", step: "run", actions: [typed("cat <<'E'\na\nE")] });
        files = record(files, { kind: "wrong", step: "run", undo: "rm a\n" }, "container.missing");
        files = record(files, { kind: "setup", actions: [typed("cd /tmp"), typed("touch a")] });
        expect(lessonOf(files)).toMatchObject({
            prepare: { run: ["set -e\ncd /tmp\ntouch a"] },
            steps: [
                {
                    accepts: [{ run: [String.raw`eval $'cat <<\'E\'\na\nE'`] }],
                    wrong: [{ code: "container.missing", undo: ["rm a"] }],
                },
            ],
        });
    });

    test.each<[Partial<Take>, RegExp]>([
        [{ checks: [] }, /no check/],
        [{ checks: [{ yaml: "container: { nmae: a }", isTicked: true }] }, /has a mistake/],
        [{ actions: [typed("docker stats")] }, /Nothing is left/],
        [{ actions: [saved("a b.txt", "")] }, /cannot save/],
        [{ actions: [typed("ls", { prediction: { ask: "?", answer: "x", others: "" } })] }, /does not contain/],
        [{ text: "## More {#more}" }, /could not be read/],
        [{ kind: "wrong", step: "run" }, /have not refused/],
        [{ kind: "right", step: "gone" }, /no longer has/],
    ])("is refused with %j", (take, message) => {
        const files = record(empty, {});
        expect(() => record(files, take)).toThrow(message);
    });

    test("keeps the names and line endings of files from Windows", () => {
        const windows = new Map(
            [...record(empty, {})].map(([path, bytes]) => [
                path.replace("checks.yaml", "Checks.yml"),
                encodeText(decodeText(bytes).replaceAll("\n", "\r\n")),
            ]),
        );
        const after = record(windows, {});
        expect([...after.keys()]).toEqual([...windows.keys()]);
        for (const bytes of after.values()) expect(decodeText(bytes)).not.toMatch(/[^\r]\n/);
    });

    test("between two steps moves only the later checkpoints, and can be removed again", () => {
        const two = record(record(empty, {}), { title: "Конец" });
        const three = record(two, { title: "Middle", step: "step-9e6f8f", actions: [saved("a", "b")] });
        expect(lessonOf(three).steps.map(({ id }) => id)).toEqual(["run", "middle", "step-9e6f8f"]);
        const before = positionsOf(lessonOf(two));
        expect(positionsOf(lessonOf(three)).map(one => before.includes(one))).toEqual([true, true, false, false]);
        const edit = new LessonEdit(three, folder);
        removeStep(edit, lessonOf(three), 1);
        expect(lessonOf(edit.files)).toEqual(lessonOf(two));
    });
});

test("the recorder lists the last version of each edited file, and nothing that a command wrote", () => {
    const files = new Map([["old", encodeText("")]]);
    const recorder = new Recorder(() => files);
    const write = (path: string, text: string | undefined, by: "editor" | "guest" = "editor"): void => {
        if (text === undefined) files.delete(path);
        else files.set(path, encodeText(text));
        recorder.changed({ kind: text === undefined ? "removed" : "changed", path, by });
    };
    const run = (command: string, code: number): void => {
        recorder.started(command, 1);
        recorder.ended({ command, code, terminal: 1, at: 0 });
    };
    recorder.clear();
    write("a", "1");
    write("a", "12");
    write("brief", "");
    write("brief", undefined);
    run("make", 2);
    write("out", "x", "guest");
    run("nano b", 0);
    write("b", "typed", "guest");
    write("old", undefined);
    expect(recorder.actions.state).toEqual([
        saved("a", "12"),
        typed("make", { code: 2, isKept: false }),
        saved("b", "typed"),
        typed("rm /workspace/old"),
    ]);
});
