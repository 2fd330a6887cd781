import { describe, expect, test } from "vitest";
import { lastLesson } from "../../../../src/web/app/startup/last-lesson";
import { Lessons } from "../../../../src/web/app/courses/lessons";
import { keptCourseIds } from "../../../../src/web/app/startup/first-page";
import { StandInChoice } from "../../../../src/web/app/session/stand-ins";
import { studentSeed } from "../../../../src/web/app/lesson/student";
import { decodeText } from "../../../../src/shared/bytes/bytes";
import { Transcript } from "../../../../src/course/runner/transcript";
import { browserStorage } from "../../../../src/sandbox/internet/hub/storage/storage";
import { keptTranscripts } from "../../../../src/shared/storage/saved-transcripts";
import { KeptValues } from "../../../../src/shared/storage/saved-values";
import { openStorage } from "../../../../src/shared/storage/open";
import { parseAddress, parsePageAddress } from "../../../../src/web/ui/routes/address";
import { Settings } from "../../../../src/web/ui/common/settings.svelte";
import { createWorkspace } from "../../../../src/course/workspace/create-workspace";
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
