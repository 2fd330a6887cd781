// @vitest-environment happy-dom
/** The page as a whole, on a machine whose thread the test plays, with data that a browser may have kept for it. */
import { IDBFactory } from "fake-indexeddb";
import "fake-indexeddb/auto";
import { screen, waitFor } from "@testing-library/svelte";
import { openDB } from "idb";
import { unmount } from "svelte";
import { afterEach, beforeAll, beforeEach, describe, expect, test, vi } from "vitest";
import { FakePoints } from "../../../unit/machine/emulator/fake-checkpoints";
import { checkKinds } from "../../../../src/course/checks/registry";
import { packCourse } from "../../../../src/course/format/packaging/pack-course";
import { readIndex } from "../../../../src/course/format/packaging/packed-course";
import { openIndexedDb } from "../../../../src/shared/storage/indexed-db";
import type { StoredProgress } from "../../../../src/shared/storage/stores";
import { remoteMachine } from "../../../unit/machine/emulator/fake-worker";

vi.mock("../../../../src/web/ui/editor/monaco-base", () => ({})); // the editor is tested in Chromium
vi.mock("../../../../src/web/ui/editor/surface", () => ({ Surface: undefined, loadGrammars: async () => undefined }));
vi.mock("../../../../src/web/ui/terminal/screen", async () => {
    const { makeScreen } = await import("../../../unit/web/ui/fakes");
    const made = await makeScreen(undefined as never);
    return { Screen: vi.fn(() => made) };
});
for (const layer of ["platform", "common", "core", "features", "extras"])
    vi.doMock(`../../../../src/web/ui/editor/monaco-${layer}`, () => ({}));

/** A page never unmounts itself, and its timers would still render after the document is gone. */
const mounted = vi.hoisted((): object[] => []);
vi.mock("svelte", async original => {
    const svelte = await original<typeof import("svelte")>();
    const mount = (...args: Parameters<typeof svelte.mount>) => {
        const component = svelte.mount(...args);
        mounted.push(component);
        return component;
    };
    return { ...svelte, mount };
});

const FIRST_LESSON = "containers/why";

/** The first two of the project's own lessons, as the build packs them. */
const texts = import.meta.glob<string>(
    ["../../../../lessons/01-*/part.yaml", "../../../../lessons/01-*/0[01]-*/**/*"],
    {
        query: "?raw",
        import: "default",
        eager: true,
    },
);
const course = packCourse(
    new Map(Object.entries(texts).map(([path, text]) => [path.replace("../../../../", ""), text])),
    checkKinds,
);
/** A server with this configuration; none by default. */
const configured = (courses?: string[]) =>
    Promise.resolve(
        new Response(courses && JSON.stringify({ previewOrigins: [], courses }), { status: courses ? 200 : 404 }),
    );
const ofLessons = {
    needs: {},
    start: course.start,
    fetchFile: async (path: string) => {
        const content = course.files.get(path);
        return new Response(content as BodyInit | undefined, { status: content === undefined ? 404 : 200 });
    },
    lesson: FIRST_LESSON,
    content: undefined,
    step: undefined,
    stopReloading: () => undefined,
};

async function openPage(more: object = {}): Promise<ReturnType<typeof remoteMachine>> {
    document.body.innerHTML = '<div id="app"></div>';
    const { open } = await import("../../../../src/web/app/main");
    const first = remoteMachine();
    const { startMachine } = await import("../../../../src/web/app/startup/starting");
    open({
        base: "http://image.test/vm/",
        createMachine: () => remoteMachine().machine,
        openPoints: async () => new FakePoints(),
        first: Promise.resolve(startMachine(first.machine)),
        config: configured(),
        ...ofLessons,
        ...more,
    });
    return first;
}
const lessonIsShown = () => waitFor(() => expect(screen.getByRole("article")).toBeDefined(), { timeout: 20_000 });
const messages = () => document.querySelector('[role="log"]')?.textContent ?? "";
const says = (words: string) => waitFor(() => expect(messages()).toContain(words), { timeout: 20_000 });

beforeEach(() => {
    globalThis.indexedDB = new IDBFactory();
    localStorage.clear();
    location.hash = "";
    vi.stubGlobal("fetch", async () => new Response(null, { status: 404 }));
    vi.spyOn(console, "warn").mockImplementation(() => undefined);
    vi.spyOn(console, "error").mockImplementation(() => undefined);
});
afterEach(async () => {
    for (const component of mounted.splice(0)) await unmount(component);
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
});

/** All modules are loaded first: on a busy machine that takes longer than any test. */
beforeAll(async () => void (await import("../../../../src/web/app/main")), 300_000);

describe("the page", { timeout: 60_000 }, () => {
    test("shows the lesson and how the machine starts, and says when it fails", async () => {
        const { worker } = await openPage();
        await lessonIsShown();
        worker.say({ kind: "progress", stage: "snapshot", loaded: 5_000_000, total: 10_000_000 });
        await waitFor(() => expect(screen.getByRole("contentinfo").textContent).toContain("5.0 of 10.0 MB"));
        worker.say({ kind: "failed", error: { code: "vm.x", message: "It broke.", advice: "Do this.", causes: [] } });
        await waitFor(() => expect(screen.getByRole("alert").textContent).toContain("It broke."));
    });

    test.each<[string, unknown]>([
        ["a wrong shape", { lesson: FIRST_LESSON, version: "1", passed: [] }],
        ["no fields at all", { lesson: FIRST_LESSON }],
        ["an entry that is none", { lesson: FIRST_LESSON, version: 1, passed: { a: null }, answers: 7 }],
    ])("opens with progress of %s, sets it aside and says so", async (_name, damaged) => {
        await (await openIndexedDb()).progress.save(damaged as StoredProgress);
        await openPage();
        await lessonIsShown();
        await says("Your saved progress in this lesson is damaged.");
        const keys = await (await openDB("drydock")).getAllKeys("progress");
        expect(keys).toContainEqual(expect.stringMatching(`^${FIRST_LESSON}~damaged-`));
    });

    test("starts no VM for Kubernetes while the server builds its checkpoint, and shows the progress", async () => {
        let status: object = { state: "building", progress: "compiling the API server" };
        vi.stubGlobal("fetch", async (url: URL | string) =>
            String(url).endsWith("/packs/kubernetes-checkpoint")
                ? Response.json(status)
                : new Response(null, { status: 404 }),
        );
        const next = remoteMachine().machine;
        const lesson = "playground/kubernetes";
        const first = await openPage({ lesson, needs: { memory: 1024 }, createMachine: () => next });
        const bar = await screen.findByRole("region", { name: "Packs being built" }, { timeout: 20_000 });
        expect(bar.textContent).toContain("compiling the API server");
        expect(screen.getByRole("contentinfo").textContent).toContain("Waiting for the Kubernetes cluster");
        expect([first.machine.state.kind, next.state.kind]).toEqual(["stopped", "off"]);
        status = { state: "built" };
        await waitFor(() => expect(next.state.kind).toBe("starting"), { timeout: 20_000 });
    });

    test("opens with damaged progress of another lesson, and a damaged file", async () => {
        const { progress, workspace } = await openIndexedDb();
        await progress.save({ lesson: "images/flask", passed: 7 } as unknown as StoredProgress);
        await workspace.put(FIRST_LESSON, "notes.txt", 7 as unknown as Uint8Array);
        await openPage();
        await lessonIsShown();
        await says('The saved file "notes.txt" is damaged.');
    });

    test("opens where localStorage throws", async () => {
        const asked = vi.spyOn(globalThis, "localStorage", "get").mockImplementation(() => {
            throw new DOMException("blocked", "SecurityError");
        });
        await openPage();
        await lessonIsShown();
        expect(asked).toHaveBeenCalled();
    });

    test("opens with settings and a student's number that are damaged", async () => {
        localStorage.setItem("drydock.settings", "{");
        localStorage.setItem("drydock.student", "");
        await openPage();
        await lessonIsShown();
        await says("A saved value could not be read (drydock.settings).");
        await says("A saved value could not be read (drydock.student).");
    });

    test("opens on a database of a newer version", async () => {
        (await openDB("drydock", 9, { upgrade: created => void created.createObjectStore("else") })).close();
        await openPage();
        await lessonIsShown();
        await says("A newer version of Drydock has saved your work");
    });

    test("opens without any database", async () => {
        vi.spyOn(indexedDB, "open").mockImplementation(() => {
            throw new DOMException("private", "SecurityError");
        });
        await openPage();
        await lessonIsShown();
        await says("The browser does not let this page store anything.");
    });
});

const ownIndex = (): unknown => JSON.parse(course.files.get("lessons/index.json") as string);

/** A second course: the first of the project's lessons under the same id, with a title of its own. */
const other = packCourse(
    new Map(
        Object.entries(texts).flatMap(([path, text]) => {
            const name = path.replace("../../../../", "");
            if (!/^lessons\/01-containers\/(00-|part)/.test(name)) return [];
            return [[name, name.endsWith("/lesson.md") ? text.replace(/^title: .*$/m, "title: My own lesson") : text]];
        }),
    ).set("lessons/course.yaml", "id: mine\ntitle: My course\nsummary: What it is.\nlanguage: de\npractice: true\n"),
    checkKinds,
);

describe("with a second course", { timeout: 60_000 }, () => {
    const fetchFile = async (path: string) => {
        const inOther = /^courses\/mine\/(.+)$/.exec(path);
        const content = inOther ? other.files.get(`lessons/${inOther[1]}`) : course.files.get(path);
        return new Response(content as BodyInit | undefined, { status: content === undefined ? 404 : 200 });
    };
    const several = () => ({ config: configured(["mine"]), fetchFile });
    const starts = () =>
        openPage({ ...several(), lesson: undefined, first: Promise.resolve(undefined), config: configured(["mine"]) });
    const goTo = (hash: string) => {
        location.hash = hash;
        dispatchEvent(new Event("hashchange"));
    };

    test("the page lists both, with what they need and how far the student is", async () => {
        const { progress } = await openIndexedDb();
        const { steps } = readIndex(JSON.parse(other.files.get("lessons/index.json") as string)).parts[0]!.lessons[0]!;
        await progress.save({
            lesson: `@mine/${FIRST_LESSON}`,
            version: 1,
            passed: Object.fromEntries(steps.map(step => [step.id, { at: 1, attempts: 1 }])),
            hintsShown: {},
            solutionShown: {},
            answers: {},
        });
        await starts();
        const mine = await screen.findByRole("article", { name: "My course" }, { timeout: 20_000 });
        expect(document.activeElement?.textContent).toBe("Courses");
        expect(mine.textContent).toContain("1 of 1 finished");
        expect(mine.textContent).toContain("Needs a device with at least 2 GB of memory");
        expect(mine.querySelector("a")?.getAttribute("href")).toBe(`#/@mine/${FIRST_LESSON}`);
        const own = screen.getByRole("article", { name: "Lessons" });
        expect(own.textContent).toContain(`0 of ${readIndex(ownIndex()).parts.flatMap(part => part.lessons).length}`);
    });

    test("a lesson chosen there opens, in its own language, without points and with progress of its own", async () => {
        const { progress } = await openIndexedDb();
        await starts();
        await screen.findByRole("article", { name: "My course" }, { timeout: 20_000 });
        goTo(`#/@mine/${FIRST_LESSON}`);
        const lesson = await screen.findByRole("article", { name: "My own lesson" }, { timeout: 20_000 });
        expect(screen.getByRole("heading", { level: 1, name: "My own lesson" }).lang).toBe("de");
        expect(lesson.textContent).not.toMatch(/\d points?/);
        await waitFor(() => expect(document.activeElement?.textContent).toBe("My own lesson"));
        expect(await progress.load(FIRST_LESSON)).toBeUndefined();
    });

    test("a deep link opens its lesson at once, and the start page covers it when the student goes there", async () => {
        location.hash = `#/@mine/${FIRST_LESSON}`;
        await openPage({ ...several(), lesson: `@mine/${FIRST_LESSON}` });
        await screen.findByRole("article", { name: "My own lesson" }, { timeout: 20_000 });
        goTo("#/");
        await screen.findByRole("heading", { name: "Courses" });
        await waitFor(() => expect(document.querySelector(".app")?.hasAttribute("inert")).toBe(true));
        goTo(`#/@mine/${FIRST_LESSON}`);
        await waitFor(() => expect(document.querySelector(".app")?.hasAttribute("inert")).toBe(false));
        await waitFor(() => expect(document.activeElement?.id).toBe("lesson-title"));
    });

    test("a course that the server does not have is named, and the first lesson opens", async () => {
        await openPage({ ...several(), lesson: "@none/a/b" });
        await lessonIsShown();
        await says('The lesson "@none/a/b" does not exist here.');
        expect(location.hash).toBe(`#/${FIRST_LESSON}`);
    });
});
