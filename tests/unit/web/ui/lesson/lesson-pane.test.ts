// @vitest-environment happy-dom
import { fireEvent, render, screen, waitFor } from "@testing-library/svelte";
import { tick } from "svelte";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { GIVE_WAY_MILLISECONDS } from "../../../../../src/web/ui/common/give-way";
import { deferred } from "../../../../../src/shared/async/deferred";
import { markOf } from "../../../../../src/web/ui/lesson/lesson-view.svelte";
import Announcements from "../../../../../src/web/ui/accessibility/Announcements.svelte";
import DiffDialog from "../../../../../src/web/ui/editor/DiffDialog.svelte";
import LessonPane from "../../../../../src/web/ui/lesson/LessonPane.svelte";
import Printing from "../../../../../src/web/ui/print/Printing.svelte";
import { withoutPrompts } from "../../../../../src/web/ui/lesson/prose";
import { expectAccessible } from "../accessible";
import Bench from "../Bench.svelte";
import { makeLesson, makeStep, makeWorkbench, passes, type Made } from "../fakes";

const lesson = makeLesson(
    [
        makeStep("write", {
            prose: "Save it:\n\n```python save=app.py\nprint(1)\n```\n\nThen run:\n\n```bash run\ndocker ps\n```\n\nSee [the file](file:app.py#L1) and [the page](port:5000/x), <img src=x onerror=alert(1)>.",
            questions: [{ id: "why", ask: "Why?", choices: ["Because", "No idea"] }],
            solve: ["#: save app.py", "docker build ."],
        }),
        makeStep("build", { needs: ["write"] }),
    ],
    {},
    { "app.py": "print(2)\n" },
);

async function shown(options: Parameters<typeof makeWorkbench>[1] = {}): Promise<Made> {
    const made = await makeWorkbench(lesson, options);
    onTestFinished(made.workbench.start());
    render(Bench, { workbench: made.workbench, show: LessonPane });
    render(Bench, { workbench: made.workbench, show: Announcements, tag: "div" });
    return made;
}

const press = (name: string | RegExp) => screen.getByRole("button", { name }).click();

describe("lesson pane", () => {
    test("shows the current step open, the others by their titles", async () => {
        await shown();
        expect(screen.getByRole("button", { name: /Title of write/ }).getAttribute("aria-expanded")).toBe("true");
        expect(screen.getByRole("button", { name: /Title of build/ }).getAttribute("aria-expanded")).toBe("false");
        expect(document.body.textContent).toContain("Goal of write.");
        expect(document.body.textContent).not.toContain("Goal of build.");
    });

    test("is accessible", async () => {
        const { workbench } = await shown();
        await workbench.checkCurrent();
        await expectAccessible(document.body);
    });

    test("a failed check says what is wrong, and shows the excerpt as text", async () => {
        await shown();
        press("Check");
        await screen.findByLabelText("Excerpt");
        const results = screen.getByRole("list", { name: "What the check found" });
        expect(results.textContent).toContain("There is no app.py.");
        expect(results.textContent).toContain("<b>App.py</b>");
        expect(results.querySelector("b")).toBeNull();
        expect(results.textContent).not.toContain("Expected"); // a file beside a name says nothing new
        await expect.poll(() => screen.getByRole("status").textContent).toContain("Not passed yet: Title of write");
    });

    test("what belongs behind the check comes when the step has passed", async () => {
        const after = "The shop is open again.\n\n```bash run\ndocker compose down\n```";
        const { workbench } = await makeWorkbench(makeLesson([makeStep("open", { after })]), { check: passes });
        render(Bench, { workbench, show: LessonPane });
        expect(document.body.textContent).not.toContain("The shop is open again.");
        press("Check");
        await screen.findByText("The shop is open again.");
        expect(screen.getByRole("button", { name: "Run docker compose down" })).toBeTruthy();
    });

    test("a prediction stands before the command when the prose places it there", async () => {
        const prose = "What will it say?\n\n{question: why}\n\nRun it:\n\n```bash run\nls\n```";
        const questions = [{ id: "why", ask: "Why?", choices: ["Because", "No idea"] }];
        const { workbench, engine } = await makeWorkbench(makeLesson([makeStep("guess", { prose, questions })]));
        render(Bench, { workbench, show: LessonPane });
        const ask = await screen.findByRole("group", { name: "Why?" });
        const run = screen.getByRole("button", { name: "Run ls" });
        expect(ask.compareDocumentPosition(run)).toBe(Node.DOCUMENT_POSITION_FOLLOWING);
        expect(document.body.textContent).not.toContain("{question");
        screen.getByRole("radio", { name: "Because" }).click();
        expect(engine.state.answers).toEqual({ why: "Because" });
    });

    test("a failure that knows its line opens the file there", async () => {
        const { workbench, workspace } = await shown({
            check: async step =>
                step.expect.map(({ kind }) => ({
                    kind,
                    describes: kind,
                    result: {
                        status: "fail",
                        code: "file.no-arguments",
                        message: "RUN has no arguments.",
                        expected: "arguments",
                        found: "RUN",
                        at: { path: "Dockerfile", line: 2 },
                    },
                })),
        });
        await workspace.write("Dockerfile", "FROM a\nRUN\n");
        press("Check");
        (await screen.findByRole("button", { name: "Open Dockerfile, line 2" })).click();
        await waitFor(() => expect(workbench.editor.active?.path).toBe("Dockerfile"));
        expect(workbench.editor.active?.takeLine()).toBe(2);
    });

    test("what waits for Check says so, and the step is not marked as failed", async () => {
        const { workbench } = await shown({
            check: async step =>
                step.expect.map(({ kind }) => ({
                    kind,
                    describes: kind,
                    result: { status: "waiting", message: "Press Check to test this: it runs a program." },
                })),
        });
        workbench.lesson.answer("why", "Because"); // checked automatically
        await screen.findByText("Press Check to test this: it runs a program.");
        const results = screen.getByRole("list", { name: "What the check found" });
        expect(results.textContent).toContain("Not checked yet:");
        expect(markOf(workbench.lesson.state.steps.write!)).toBe("open");
    });

    test("a pressed Check shows at once, and says what it waits for", async () => {
        const { sandbox, workbench } = await shown({ check: passes });
        sandbox.warmUp.set("running");
        const gaveWay = deferred<void>();
        sandbox.giveWay = () => gaveWay.promise;
        press("Check");
        await screen.findByText("Waiting for background work to stop", { selector: ".pending" });
        const button = screen.getByRole("button", { name: "Checking" });
        expect(button.getAttribute("aria-disabled")).toBe("true");
        expect(workbench.lesson.announcement).toBe("Waiting for background work to stop");
        await expectAccessible(document.body);
        gaveWay.resolve();
        await screen.findByRole("button", { name: "Check again" });
        expect(document.querySelector(".pending")).toBeNull();
    });

    test("a Check that is pressed before the engine is up waits for it", async () => {
        const check = vi.fn(passes);
        const { sandbox } = await shown({ check });
        sandbox.set({ kind: "ready", docker: false, fallback: undefined });
        press("Check");
        await screen.findByText("Waiting for the Docker engine to start", { selector: ".pending" });
        expect(check).not.toHaveBeenCalled();
        sandbox.set({ kind: "ready", docker: true, fallback: undefined });
        await screen.findByRole("button", { name: "Check again" });
        expect(document.querySelector(".pending")).toBeNull();
    });

    test("background work that does not stop delays a check only up to a limit", async () => {
        const { workbench, sandbox } = await shown({ check: passes });
        sandbox.giveWay = () => new Promise(() => undefined);
        vi.useFakeTimers();
        try {
            const checked = workbench.checkCurrent();
            await vi.advanceTimersByTimeAsync(GIVE_WAY_MILLISECONDS - 1);
            expect(workbench.lesson.pending("write")).toBeDefined();
            await vi.advanceTimersByTimeAsync(1);
            await checked;
            expect(workbench.lesson.passed).toBe(1);
        } finally {
            vi.useRealTimers();
        }
    });

    test("shows a lesson's pictures, and the alternative text for missing ones", async () => {
        const pictured = makeLesson([makeStep("write", { prose: "![The layers](layers.png) ![A map](map.svg)" })]);
        const { workbench } = await makeWorkbench(pictured, {
            picture: (id, path) => (path === "layers.png" ? `/lessons/${id}/${path}` : undefined),
        });
        render(Bench, { workbench, show: LessonPane });
        const picture = screen.getByRole("img", { name: "The layers" });
        expect(picture.getAttribute("src")).toBe("/lessons/images/flask/layers.png");
        expect(screen.getByText("A map").className).toBe("picture");
        await expectAccessible(document.body);
    });

    test("a passed step leads to the next", async () => {
        const { workbench } = await shown({ check: passes });
        press("Check");
        await waitFor(() => expect(workbench.lesson.passed).toBe(1));
        await expect.poll(() => screen.getByRole("status").textContent.trim()).toBe("Passed: Title of write");
    });

    test("hints open one by one, then the solution", async () => {
        await shown();
        press("Hint");
        await screen.findByText("vague");
        expect(screen.queryByText("nearer")).toBeNull();
        press("Next hint");
        await screen.findByText("nearer");
        press("Next hint");
        await screen.findByText("exact");
        press("Solution");
        await screen.findByText("docker build .");
    });

    test("Run types the command at the prompt", async () => {
        const { sandbox } = await shown();
        press("Run docker ps");
        await waitFor(() => expect(sandbox.shells[0]?.typed).toEqual(["docker ps\r"]));
    });

    test("Run waits for the machine, and says so", async () => {
        const { sandbox, workbench } = await shown({
            state: { kind: "starting", stage: "snapshot", loaded: 1, total: 2 },
        });
        press("Run docker ps");
        await waitFor(() => expect(workbench.terminals.active?.queued).toEqual(["docker ps"]));
        await waitFor(() => expect(workbench.notices.list[0]?.text).toContain("as soon as it is ready"));
        sandbox.set({ kind: "ready", docker: true, fallback: undefined });
        await waitFor(() => expect(sandbox.shells[0]?.typed).toEqual(["docker ps\r"]));
    });

    test("Save writes a new file", async () => {
        const { workspace } = await shown();
        press("Save as app.py");
        await waitFor(async () => expect(new TextDecoder().decode(await workspace.read("app.py"))).toBe("print(1)\n"));
    });

    test("Save asks before it overwrites the student's own text", async () => {
        const { workspace, workbench } = await shown();
        await workspace.write("app.py", "mine\n");
        press("Save as app.py");
        await waitFor(() =>
            expect(workbench.editor.proposal).toMatchObject({ path: "app.py", before: "mine\n", after: "print(1)\n" }),
        );
        expect(new TextDecoder().decode(await workspace.read("app.py"))).toBe("mine\n");
        await workbench.editor.settle(true);
        expect(new TextDecoder().decode(await workspace.read("app.py"))).toBe("print(1)\n");
    });

    test("links open the editor and the preview", async () => {
        const { workspace, workbench, sandbox } = await shown();
        await workspace.write("app.py", "x\n");
        screen.getByText("the file").click();
        await waitFor(() => expect(workbench.editor.active?.path).toBe("app.py"));
        screen.getByText("the page").click();
        expect(sandbox.preview.opened).toEqual(["5000/x"]);
    });

    test("no markup of a lesson gets into the page", async () => {
        await shown();
        expect(document.querySelector(".prose img")).toBeNull();
    });

    async function withHandout(address: string): Promise<Made> {
        const linking = makeLesson([
            makeStep("read", { prose: "See [the notes](Week%201.pdf).", hints: [], solve: ["ls"] }),
        ]);
        const made = await makeWorkbench(linking, { picture: () => address });
        onTestFinished(made.workbench.start());
        render(Bench, { workbench: made.workbench, show: LessonPane });
        return made;
    }

    test("a handout of an opened course is a download", async () => {
        await withHandout("blob:http://localhost/1");
        const link = screen.getByRole("link", { name: "the notes" });
        expect([link.getAttribute("href"), link.getAttribute("download")]).toEqual([
            "blob:http://localhost/1",
            "Week 1.pdf",
        ]);
    });

    test("a handout of the site is fetched, and a failure is told", async () => {
        const { workbench } = await withHandout("/lessons/a.pdf");
        const fetched = vi.spyOn(globalThis, "fetch").mockResolvedValue(new Response("", { status: 404 }));
        const told = vi.spyOn(workbench.notices, "problem");
        screen.getByRole("link", { name: "the notes" }).click();
        await waitFor(() => expect(told.mock.lastCall?.[0]).toBe("Could not download Week 1.pdf."));
        expect(fetched).toHaveBeenCalledWith(expect.stringMatching(/\/lessons\/a\.pdf$/));
        fetched.mockRestore();
    });

    test("a step without hints offers its solution at once", async () => {
        await withHandout("/lessons/a.pdf");
        expect(screen.queryByRole("button", { name: "Hint" })).toBeNull();
        press("Solution");
        await screen.findByRole("button", { name: "Apply for me" });
    });

    test("an answer is kept", async () => {
        const { workbench } = await shown();
        screen.getByLabelText("Because").click();
        await waitFor(() => expect(workbench.lesson.answerTo("why")).toBe("Because"));
    });

    test("a closed step names the step that is open, also behind other closed ones, and leads there", async () => {
        const gated = makeLesson([
            makeStep("write"),
            makeStep("build", { needs: ["write"] }),
            makeStep("run", { needs: ["build", "write"] }),
        ]);
        const { workbench } = await makeWorkbench(gated);
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        press(/Title of run/);
        const told = await screen.findByText(/Do this first:/);
        expect(told.textContent?.replace(/\s+/g, " ").trim()).toBe(
            "This step is locked. Do this first: Title of write",
        );
        told.querySelector("button")!.click();
        await waitFor(() => expect(workbench.lesson.current?.id).toBe("write"));
    });

    test("a step that is opened from elsewhere gets the focus", async () => {
        const { workbench } = await shown();
        workbench.openStep("build");
        await waitFor(() => expect(document.activeElement?.textContent).toContain("Title of build"));
        expect(screen.getByRole("button", { name: /Title of build/ }).getAttribute("aria-expanded")).toBe("true");
    });

    test("leads to the next lesson", async () => {
        const { navigated } = await shown();
        press(/^Next lesson/);
        await waitFor(() => expect(navigated).toEqual(["images/layers"]));
    });

    test("on paper it is the text of all steps, and gone again afterwards", async () => {
        const { workbench } = await shown();
        render(Bench, { workbench, show: Printing });
        dispatchEvent(new Event("beforeprint"));
        const printed = document.querySelector(".printed")!;
        expect(printed.querySelectorAll("h2")).toHaveLength(2);
        expect(printed.textContent).toContain("Prose of build.");
        expect(printed.querySelector("button, [onerror]")).toBeNull();
        dispatchEvent(new Event("afterprint"));
        await waitFor(() => expect(document.querySelector(".printed")).toBeNull());
    });

    test("the solution is applied on request: files, then each command after the end of the one before", async () => {
        const { workspace, sandbox, transcript } = await shown();
        for (const name of ["Hint", "Next hint", "Next hint", "Solution"])
            (await screen.findByRole("button", { name })).click();
        (await screen.findByRole("button", { name: "Apply for me" })).click();
        await waitFor(() => expect(sandbox.shells[0]?.typed).toEqual(["docker build .\r"]));
        expect(new TextDecoder().decode(await workspace.read("app.py"))).toBe("print(2)\n");
        expect(screen.getByText("Doing 2 of 2")).toBeDefined();
        transcript.command({ command: "docker build .", code: 0, at: 1, terminal: 1 });
        await screen.findByRole("button", { name: "Apply for me" });
    });

    test("a check sees an answer that is still being typed", async () => {
        const asks = makeLesson([makeStep("ask", { questions: [{ id: "signal", ask: "Which?", choices: [] }] })]);
        const seen: (string | undefined)[] = [];
        const { workbench } = await makeWorkbench(asks, {
            check: (step, observed, options) => {
                seen.push(observed.answers.get("signal"));
                return passes(step, observed, options);
            },
        });
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        const field = screen.getByRole("textbox") as HTMLInputElement;
        field.value = "9";
        field.dispatchEvent(new Event("input", { bubbles: true }));
        await workbench.checkCurrent(); // as Alt+Enter does, which leaves the field where it is
        expect(seen).toEqual(["9"]);
    });

    test("a step that passes by itself, as after a save, moves nothing above Check", async () => {
        const { workbench } = await shown({ check: passes });
        const details = screen.getByText("What you will learn").closest("details")!;
        expect(details.open).toBe(true);
        workbench.lesson.answer("why", "Because");
        await screen.findByRole("button", { name: "Check again" });
        expect(details.open).toBe(true); // if it closed, a click that has begun on Check would end beside it
    });

    test("a click on Check right after a decision about a file is not lost", async () => {
        const { workbench, workspace } = await shown({ check: passes });
        render(Bench, { workbench, show: DiffDialog });
        await workspace.write("app.py", "mine\n");
        press("Save as app.py");
        (await screen.findByRole("button", { name: "Overwrite app.py" })).click();
        expect(document.body.style.pointerEvents).not.toBe("none");
        press("Check");
        await screen.findByRole("button", { name: "Check again" });
    });

    test("in a fresh machine a step says what to run again, until that is done", async () => {
        const built = makeLesson([
            makeStep("build", { solve: ["docker build -t web ."] }),
            makeStep("run", { needs: ["build"] }),
        ]);
        const { workbench, sandbox, engine } = await makeWorkbench(built, { check: passes });
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        await workbench.checkCurrent();
        workbench.openStep("run");
        expect(screen.queryByText(/This machine does not have/)).toBeNull();
        engine.inMachine(Date.now() + 1_000);
        await screen.findByText(/This machine does not have/);
        await expectAccessible(document.body);
        press("Run it");
        await waitFor(() => expect(sandbox.shells[0]?.typed).toEqual(["docker build -t web .\r"]));
        engine.commandEnded({ command: "docker build -t web .", code: 0, at: Date.now() + 2_000, terminal: 1 });
        await waitFor(() => expect(screen.queryByText(/This machine does not have/)).toBeNull());
    });

    test("the end of a lesson says what was earned and learnt, and leads on", async () => {
        const { workbench } = await makeWorkbench(makeLesson([makeStep("only")]), { check: passes });
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        press("Check");
        (await screen.findByRole("button", { name: "What is next?" })).click();
        expect(document.activeElement?.textContent).toBe("Lesson complete");
        const end = document.querySelector("footer")!;
        expect(end.textContent).toContain("earned 1 of 1 point");
        expect(end.textContent).toContain("Build an image");
        expect(screen.getByRole("button", { name: "Next lesson: What is in a layer" })).toBeTruthy();
        await expectAccessible(document.body);
    });

    test.each([
        ["a lesson", {}, true],
        ["a challenge", { challenge: true }, false],
    ] as const)("the recap ends %s in place of its objectives", async (_kind, kind, isOfferedEarly) => {
        const recap = { points: ["Layers are **cached**."], commands: [], reading: [] };
        const { workbench } = await makeWorkbench(
            { ...makeLesson([makeStep("only")]), ...kind, recap },
            { check: passes },
        );
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        expect(document.body.textContent.includes("Layers are cached.")).toBe(isOfferedEarly);
        await workbench.checkCurrent();
        await waitFor(() => expect(document.querySelector("footer")?.textContent).toContain("Layers are cached."));
        expect(document.querySelector("footer")!.textContent).not.toContain("Build an image");
    });

    test("a hint that opens comes into view; those open before do not move the page", async () => {
        const moved: string[] = [];
        const scroll = vi.spyOn(Element.prototype, "scrollIntoView").mockImplementation(function (this: Element) {
            moved.push(this.textContent ?? "");
        });
        try {
            await shown();
            press("Hint");
            await waitFor(() => expect(moved).toEqual([expect.stringContaining("vague")]));
            press(/Title of build/);
            await screen.findByText("Goal of build.");
            moved.length = 0;
            press(/1 Title of write/);
            await screen.findByText("vague");
            expect(moved).toEqual([]);
        } finally {
            scroll.mockRestore();
        }
    });

    describe("the first failed line comes into view", () => {
        const moved: string[] = [];
        beforeEach(() => {
            moved.length = 0;
            vi.spyOn(Element.prototype, "scrollIntoView").mockImplementation(function (this: Element) {
                moved.push(this.textContent ?? "");
            });
        });
        afterEach(() => vi.restoreAllMocks());
        /** As the machine tells of a command. */
        const run = ({ engine, transcript }: Made) => {
            const record = { terminal: 1, command: "ls", directory: "/workspace", code: 0, at: 0, output: "" };
            transcript.command(record);
            engine.commandEnded(record);
        };
        const failure = expect.stringContaining("There is no app.py.") as string;

        test("when Check is pressed, and after a command", async () => {
            const made = await shown();
            press("Check");
            await waitFor(() => expect(moved).toEqual([failure]));
            run(made);
            await waitFor(() => expect(moved).toEqual([failure, failure]));
        });

        test("but not after a command if the student has scrolled meanwhile, or answers something", async () => {
            const made = await shown();
            press("Check");
            await waitFor(() => expect(moved).toEqual([failure]));
            const results = () => (made.engine.state.steps.write as { results: unknown }).results;
            const lesson = document.getElementById("lesson")!;
            for (const act of [
                () => (lesson.scrollTop = 40),
                () => screen.getByRole("radio", { name: "No idea" }).click(),
            ]) {
                const before = results();
                run(made);
                act();
                await waitFor(() => expect(results()).not.toBe(before));
                await tick();
            }
            expect(moved).toEqual([failure]);
        });

        test("and not while the student types an answer", async () => {
            const questions = [{ id: "why", ask: "Why?", choices: [] }];
            const { workbench } = await makeWorkbench(makeLesson([makeStep("write", { questions })]));
            render(Bench, { workbench, show: LessonPane });
            const checked = workbench.checkCurrent();
            await tick();
            await fireEvent.input(screen.getByRole("textbox"), { target: { value: "Bec" } });
            await checked;
            await waitFor(() => expect(document.querySelector(".results .fail")).not.toBeNull());
            expect(moved).toEqual([]);
        });
    });

    test("a name with hyphens stays in one piece, and a command in any box is wrapped", async () => {
        const prose =
            "The image `my-python-app` is old.\n\n```bash\ndocker run my-python-app\n```\n\n```text\na-b\n```";
        const { workbench } = await makeWorkbench(makeLesson([makeStep("write", { prose })]));
        render(Bench, { workbench, show: LessonPane });
        await screen.findByText("Goal of write.");
        const texts = (selector: string) => [...document.querySelectorAll(selector)].map(one => one.textContent);
        expect(texts(".prose .word")).toEqual(["my-python-app", "my-python-app"]);
        expect(texts(".wraps code")).toEqual(["docker run my-python-app"]);
    });

    test("output wraps unless it is a table", async () => {
        const prose = "```text output\nNAME   STATE\n```\n\n```text output\n  No such container\n```";
        const { workbench } = await makeWorkbench(makeLesson([makeStep("look", { prose })]));
        render(Bench, { workbench, show: LessonPane });
        await waitFor(() => expect(document.querySelector(".wraps code")?.textContent).toBe("  No such container"));
    });

    test("commands that are shown with their prompt are run without it", () => {
        expect(withoutPrompts("$ docker ps\n$ ls\n")).toBe("docker ps\nls\n");
        expect(withoutPrompts("echo $HOME\n$ ls")).toBe("echo $HOME\n$ ls");
    });

    test("in practice no points are shown", async () => {
        const { workbench } = await makeWorkbench({ ...lesson, practice: true });
        onTestFinished(workbench.start());
        render(Bench, { workbench, show: LessonPane });
        expect(document.body.textContent).toContain("practice");
        expect(document.body.textContent).not.toMatch(/\d points?\b/);
    });
});
