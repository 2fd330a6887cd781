import { describe, expect, test, vi } from "vitest";
import { lastLesson } from "../../../../src/web/app/startup/last-lesson";
import { Lessons } from "../../../../src/web/app/courses/lessons";
import { keptCourseIds } from "../../../../src/web/app/startup/first-page";
import { StandInChoice } from "../../../../src/web/app/session/stand-ins";
import { studentSeed } from "../../../../src/web/app/lesson/student";
import { heldLink } from "../../../../src/web/app/links/pending-link";
import { attemptStorage } from "../../../../src/web/app/practice/attempt-storage";
import { canContinue, DrillAttempts } from "../../../../src/course/practice/drill-attempts";
import { savedHistory } from "../../../../src/course/practice/saved-history";
import { decodeText, encodeText } from "../../../../src/shared/bytes/bytes";
import { openedLinks } from "../../../../src/shared/storage/opened-links";
import { Transcript } from "../../../../src/course/runner/transcript";
import { browserStorage } from "../../../../src/sandbox/internet/hub/storage/storage";
import { keptTranscripts } from "../../../../src/shared/storage/saved-transcripts";
import { KeptValues } from "../../../../src/shared/storage/saved-values";
import { openStorage } from "../../../../src/shared/storage/open";
import { parseAddress, parsePageAddress } from "../../../../src/web/ui/routes/address";
import { Settings } from "../../../../src/web/ui/common/settings.svelte";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
import { UnsavedCommands } from "../../../../src/web/app/checkpoints/unsaved-commands";
import { ProjectView } from "../../../../src/web/ui/project/project-view.svelte";
import { FakeGuestFiles } from "../../course/workspace/fake-guest-files";
import { makeHub } from "../../sandbox/internet/hub/fixtures";
import { browserOf, releases } from "../browsers";
import { FLASK, lessonOf, openBrowser, openCourses, openEngine, progressIn, tell, THEN, told } from "./student";

describe.each(releases)("what %s stored opens whole", release => {
    test("progress", async () => {
        const lesson = lessonOf(progressIn(await openBrowser(browserOf(release))));
        const storage = await openStorage();
        const { state } = await openEngine(lesson, storage.progress);
        expect(state.steps[lesson.steps[0]!.id]).toMatchObject({ kind: "passed", at: THEN });
        expect(state.hintsShown).toEqual({ [lesson.steps[1]!.id]: 1 });
        expect([storage.notice, told]).toEqual([undefined, []]);
    });

    test("the workspace", async () => {
        await openBrowser(browserOf(release));
        const workspace = await createWorkspace({ lesson: FLASK, start: {}, store: (await openStorage()).workspace });
        expect(decodeText(await workspace.read("Dockerfile"))).toBe("FROM python:3.13-slim\n");
        expect([...(await workspace.read("static/logo.bin"))]).toEqual([0, 255, 128]);
        expect(workspace.notices.state).toEqual([]);
    });

    test("a pushed image and its account", async () => {
        await openBrowser(browserOf(release));
        const { ask, fetchToken } = makeHub({ storage: await browserStorage(tell) });
        const manifest = await (await ask("GET", "/v2/student/app/manifests/v1")).json();
        expect(await (await ask("GET", `/v2/student/app/blobs/${manifest.layers[0].digest}`)).text()).toBe("a layer");
        await expect(fetchToken("", { name: "student", password: "another password" })).rejects.toThrow("401");
        expect(told).toEqual([]);
    });

    test("settings", async () => {
        await openBrowser(browserOf(release));
        const { theme, screenReader } = new Settings(new KeptValues(() => localStorage, tell));
        expect([theme, screenReader, told]).toEqual(["dark", true, []]);
    });
});

describe.each(releases.filter(release => release !== "99c6034"))("and from %s also", release => {
    test("the transcript", async () => {
        await openBrowser(browserOf(release));
        expect(await new Transcript(FLASK, keptTranscripts()).entries()).toMatchObject([
            { kind: "command", command: "docker ps" },
            { kind: "check", passed: true },
        ]);
    });

    test("an imported course", async () => {
        await openBrowser(browserOf(release));
        const fetchFile = openCourses().fetchFrom(async () => new Response("", { status: 404 }));
        const lessons = new Lessons("student", fetchFile);
        const { id } = (await lessons.loadIndex("lab")).parts[0]!.lessons[0]!;
        expect((await lessons.load(id)).lesson.id).toBe("@lab/basics/first");
        expect([keptCourseIds(), told]).toEqual([["lab"], []]);
    });

    test("the other values in localStorage", async () => {
        const seed = (await openBrowser(browserOf(release))).localStorage["drydock.student"];
        const kept = new KeptValues(() => localStorage, tell);
        expect([studentSeed(kept), new StandInChoice(kept).on.state, lastLesson()]).toEqual([seed, true, FLASK]);
    });
});

describe.each(releases.filter(release => "drydock-practice" in browserOf(release).databases))(
    "and from %s",
    release => {
        test("the practice history", async () => {
            await openBrowser(browserOf(release));
            expect(await savedHistory().all()).toEqual([
                { id: "5f0c9a31d2e47b68", at: THEN, kind: "question", lesson: FLASK, item: "cache", outcome: "failed" },
            ]);
        });

        test("an attempt at a drill, with its fault and its files", async () => {
            await openBrowser(browserOf(release));
            const drill = "repairs/drill";
            const attempt = new DrillAttempts(tell).all()[drill]!;
            expect(canContinue(attempt, { version: 1, variants: { cause: 3 } })).toBe(true);
            const store = attemptStorage(await openStorage(), drill, attempt.seed).workspace;
            const workspace = await createWorkspace({ lesson: drill, start: {}, store });
            expect([decodeText(await workspace.read("notes.txt")), told]).toEqual(["the port?", []]);
        });

        test("an opened link whose files have not arrived yet", async () => {
            await openBrowser(browserOf(release));
            const [link] = openedLinks();
            expect(link).toMatchObject({ title: "run.sh", address: "#/playground", at: THEN });
            expect(await heldLink(link!.id)).toMatchObject({
                workspace: {
                    files: [{ path: "run.sh", bytes: encodeText("echo größe\n"), executable: true }],
                    folders: ["data"],
                },
                command: "./run.sh",
            });
        });
    },
);

const before120 = ["99c6034", "318b8ed", "ed2222ff", "b6f5b185", "b8e76a11"];

describe.each(releases.filter(release => !before120.includes(release)))("and since 1.2.0, from %s", release => {
    /** In a fresh machine. */
    async function openPlayground() {
        await openBrowser(browserOf(release));
        const store = (await openStorage()).workspace;
        const workspace = await createWorkspace({ lesson: "playground", start: {}, store });
        const guest = new FakeGuestFiles();
        const exec = vi.fn().mockResolvedValue({ code: 0, stdout: "" });
        await workspace.attach(guest, { exec });
        return { workspace, guest, exec };
    }

    test("empty folders and executable bits", async () => {
        const { guest } = await openPlayground();
        expect(guest.folders).toContain("/workspace/data");
        expect(guest.modes.get("/workspace/tool")).toBe(0o755);
    });

    test("the trash, with a mode, an empty folder and a link", async () => {
        const { workspace, guest, exec } = await openPlayground();
        const items = workspace.trash.items.state;
        expect(items).toMatchObject([{ reason: "deleted", paths: ["old"], files: 2, bytes: 3 }]);
        await workspace.trash.restore(items[0]!.id);
        expect([...guest.contents.get("/workspace/old/secret")!]).toEqual([0, 10, 255]);
        expect(guest.modes.get("/workspace/old/secret")).toBe(0o600);
        expect(guest.folders).toContain("/workspace/old/empty");
        expect(exec).toHaveBeenCalledWith(expect.arrayContaining(["secret", "/workspace/old/latest"]));
    });

    test("what a setup wrote, which a reset restores", async () => {
        const { workspace, guest } = await openPlayground();
        workspace.setups.follow(1, () => [{ place: "first", files: new Map() }]);
        await workspace.trash.reset();
        expect(guest.workspace).toEqual({ "seed.sql": "-- from the setup" });
    });

    test("the editor's unsaved text", async () => {
        const { workspace } = await openPlayground();
        expect(workspace.unsaved!.read()).toMatchObject([{ path: "tool", text: "größer", base: "a binary" }]);
    });

    test("the commands that no checkpoint has", async () => {
        await openBrowser(browserOf(release));
        new UnsavedCommands().reportLost("playground", tell);
        expect(told.map(({ message }) => message)).toEqual([expect.stringMatching(/v3.*v4.*v5.*v6.*v7.*\b2 before/)]);
    });

    test("the last run of a project's tests", async () => {
        await openBrowser(browserOf(release));
        const problem = vi.fn();
        const lesson = { id: "projects/ship", version: 2, steps: [{ id: "build" }, { id: "serve" }] };
        const view = { lesson, step: (id: string) => ({ kind: id === "build" ? "passed" : "open" }) };
        const parts = [{ notices: { problem } }, view] as unknown as ConstructorParameters<typeof ProjectView>;
        expect(new ProjectView(...parts).last).toMatchObject({
            items: {
                build: { status: "passed" },
                serve: {
                    status: "failed",
                    why: "`docker run site` failed.",
                    text: { values: { command: "docker run site" } },
                    log: "exec format error",
                },
            },
            notes: ["A note."],
        });
        expect(problem).not.toHaveBeenCalled();
    });
});

test.each([
    ["#/images/flask", { lesson: FLASK, step: undefined }],
    ["#/images/flask/build", { lesson: FLASK, step: "build" }],
    ["#/@lab/basics/first/write", { lesson: "@lab/basics/first", step: "write" }],
    ["#/playground", { lesson: "playground", step: undefined }],
    ["#/", { page: "start" }],
    ["#/course", { page: "course", course: undefined }],
    ["#/record", { page: "record", course: undefined }],
    ["#/@lab/course", { page: "course", course: "lab" }],
    ["#/@lab/record", { page: "record", course: "lab" }],
])("the bookmark %s leads where it did", (hash, place) => {
    expect(parsePageAddress(hash) ?? parseAddress(hash)).toEqual(place);
});
