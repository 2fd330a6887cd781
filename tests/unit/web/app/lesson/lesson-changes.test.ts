// @vitest-environment happy-dom
import { beforeEach, describe, expect, test } from "vitest";
import { writeNote } from "../../../../../src/web/app/checkpoints/last-checkpoint";
import { LessonChanges, type LessonChangesOptions } from "../../../../../src/web/app/lesson/lesson-changes";
import { newLife } from "../../../../../src/web/app/session/machine-life";
import { LessonInGuest, type LessonGuest } from "../../../../../src/web/app/lesson/lesson-in-guest";
import { addressOf, parseAddress } from "../../../../../src/web/ui/routes/address";
import { openLesson, type LessonInHand } from "../../../../../src/web/app/lesson/open-lesson";
import { DrydockError } from "../../../../../src/shared/errors";
import { deferred } from "../../../../../src/shared/async/deferred";
import { Feed, Store } from "../../../../../src/shared/state/store";
import type { DockerEvent } from "../../../../../src/machine/docker/docker";
import type { Lesson } from "../../../../../src/course/format/lesson";
import type { MachineNeeds } from "../../../../../src/course/format/lesson-address";
import { createMemoryStorage } from "../../../../../src/shared/storage/memory";
import type { Outcome } from "../../../../../src/course/practice/history";
import { FakePoints } from "../../../machine/emulator/fake-checkpoints";
import { makeLesson, makeStep } from "../../ui/fakes";
import { FakeGuestFiles } from "../../../course/workspace/fake-guest-files";

const part = { id: "images", title: "Images" };
const alone = { previous: undefined, next: undefined };
const storage = createMemoryStorage();
const told: string[] = [];

const made = (id: string, memory = 512, more: Partial<Lesson> = {}): Promise<LessonInHand> => {
    const lesson = makeLesson([makeStep("one"), makeStep("two")], { [`${id.replace("/", "-")}.txt`]: id });
    return openLesson(
        { lesson: { ...lesson, id, title: id, requires: { ...lesson.requires, memory }, ...more }, part, ...alone },
        storage,
        {},
        error => told.push(error.code),
    );
};

beforeEach(() => localStorage.clear());

const onServer = (happened: string[]): Partial<LessonChangesOptions> => ({
    keeper: undefined,
    remote: { forget: () => void happened.push("guest forgotten") },
});

/** `attempt`: the outcome of the drill that the page shows. */
async function course(
    agrees = true,
    attempt?: Store<Outcome | undefined>,
    more?: (happened: string[]) => Partial<LessonChangesOptions>,
) {
    const present = await made("images/a", 512, attempt && { drill: true });
    const lessons = {
        "images/b": await made("images/b"),
        "images/drill": await made("images/drill", 512, { drill: true }),
        ...(attempt && { "images/a": present }),
        "images/large": await made("images/large", 1024),
        "images/hosts": await made("images/hosts", 512, { cluster: { hosts: 3 } }),
    };
    const happened: string[] = [];
    /** Lessons read from storage. */
    const opened: string[] = [];
    let hash = "#/images/a";
    let gate: Promise<void> = Promise.resolve();
    const elsewhere = new Set<string>();
    let shown = "images/a";
    let overlay = false;
    let running: MachineNeeds = {};
    const points = new FakePoints();
    const save = (lesson: string) => {
        writeNote(lesson, { before: [] });
        points.add({ lesson, step: "one", reason: "latest" });
    };
    /** Of the VM. It saves nothing while `isFull`. */
    const vm = { unsaved: [] as string[], isFull: false };
    const changes = new LessonChanges({
        lessons: {
            load: async id => {
                await gate;
                const found = lessons[id as keyof typeof lessons] as LessonInHand | undefined;
                if (!found) throw new DrydockError("lesson.missing", `There is no ${id}.`, "");
                return { lesson: found.engine.state.lesson, part, ...alone };
            },
        },
        tabs: {
            claim: async id => {
                if (elsewhere.has(id)) throw new DrydockError("lesson.elsewhere", `${id} is in another tab.`, "");
            },
            show: id => void (shown = id),
        },
        open: async ({ lesson }) => {
            opened.push(lesson.id);
            return lessons[lesson.id as keyof typeof lessons]!;
        },
        workbench: {
            showStartPage: shown => void (overlay = shown),
            change: ({ engine }, step) => void happened.push(`shows ${engine.state.lesson.id} ${step ?? ""}`.trim()),
            openStep: step => void happened.push(`step ${step}`),
            saveOrStay: async () => undefined,
            editor: { saveAll: async () => void (happened.at(-1) === "saved" || happened.push("saved")) },
            notices: {
                say: (text: string) => void happened.push(text.startsWith("Saving") ? "saving" : "told"),
                problem: (text: string) => void happened.push(text),
            } as never,
            question: {
                ask: async ({ title }: { title: string }) => (happened.push(title), agrees),
            } as never,
            terminals: { restartAll: () => void happened.push("terminals anew") } as never,
        },
        session: {
            get needs() {
                return running;
            },
            change: async ({ engine }) => void happened.push(`guest ${engine.state.lesson.id}`),
            restart: async (needs = {}) => {
                running = needs;
                happened.push(`machine of ${needs.cluster ? "hosts" : (needs.memory ?? 512)}`);
            },
        },
        keeper: {
            get unsaved() {
                return vm.unsaved;
            },
            continues: () => false,
            flush: async () => {
                if (vm.isFull) return;
                for (const id of vm.unsaved.splice(0)) {
                    save(id);
                    happened.push(`checkpoint of ${id}`);
                }
            },
            changeLesson: change => change(),
            leave: () => undefined,
        },
        openPoints: async () => points,
        drill: attempt && { outcome: attempt, idle: async () => void happened.push("recorded") },
        address: {
            get hash() {
                return hash;
            },
            replace: now => void ((hash = now), happened.push(`address ${now}`)),
            reload: () => void happened.push("reload"),
        },
        present,
        first: "images/a",
        ...more?.(happened),
    });
    const goTo = (to: string) => ((hash = to), changes.follow());
    return {
        changes,
        elsewhere,
        save,
        vm,
        present,
        hash: () => hash,
        opened,
        shown: () => shown,
        startPage: () => overlay,
        goTo,
        happened,
        waitFor: (loading: Promise<void>) => void (gate = loading),
    };
}

describe("a drill", () => {
    const TO_DRILL = ["address #/images/drill", "reload"];
    const unfinished = () => new Store<Outcome | undefined>(undefined);

    test("never takes over a lesson's machine, which is saved without a question", async () => {
        const { goTo, happened, opened, vm } = await course();
        vm.unsaved = ["images/a"];
        await goTo("#/images/drill");
        expect([happened, opened]).toEqual([["saving", "checkpoint of images/a", ...TO_DRILL], []]);
    });

    test("replaces a guest on the server once the student agrees", async () => {
        const QUESTION = "Start the drill on a fresh machine?";
        const [agreed, refused] = [await course(true, undefined, onServer), await course(false, undefined, onServer)];
        for (const { goTo } of [agreed, refused]) await goTo("#/images/drill");
        expect(agreed.happened).toEqual([QUESTION, "guest forgotten", ...TO_DRILL]);
        expect(refused.happened).toEqual([QUESTION, "address #/images/a"]);
    });

    test("that runs in the tab leaves the lesson's sandbox running", async () => {
        const moveQuestion = () => ({ title: "In the tab?", text: "", yes: "", no: "" });
        const placement = { onServer: true, moveQuestion, move: async () => undefined, lessonChanged: () => undefined };
        const { goTo, happened } = await course(true, undefined, happened => ({ ...onServer(happened), placement }));
        await goTo("#/images/drill");
        expect(happened).toEqual(["In the tab?", ...TO_DRILL]);
    });

    test.each([
        ["#/images/b", ["recorded", "saving", "checkpoint of images/a", "address #/images/b", "reload"]],
        ["#/images/drill", ["recorded", ...TO_DRILL]],
    ])("never leaves its machine to %s, and saves it only for a return from a lesson", async (hash, expected) => {
        const { goTo, happened, vm } = await course(true, unfinished());
        vm.unsaved = ["images/a"];
        await goTo(hash);
        expect(happened).toEqual(expected);
    });

    test("is attempted anew through its link only once it has ended", async () => {
        const attempt = unfinished();
        const { goTo, happened } = await course(true, attempt);
        for (const hash of ["#/", "#/images/a"]) await goTo(hash);
        attempt.set("passed");
        await goTo("#/images/a/two");
        expect(happened).toEqual(["step two"]);
        for (const hash of ["#/", "#/images/a"]) await goTo(hash);
        expect(happened).toEqual(["step two", "recorded", "address #/images/a", "reload"]);
    });
});

describe("before a page load", () => {
    const WARNED = ["Leave without saving?", "address #/images/a"];

    test.each(["#/open?files=a", "#/studio"])("for %s, the VM is saved", async hash => {
        const { goTo, happened, vm } = await course();
        vm.unsaved = ["images/a"];
        await goTo(hash);
        expect(happened).toEqual(["saving", "checkpoint of images/a", "reload"]);
    });

    test.each(["#/images/drill", "#/images/b", "#/studio"])("for %s, the student is warned of a loss", async hash => {
        const full = await course(false);
        full.save("images/b");
        Object.assign(full.vm, { unsaved: ["images/a"], isFull: true });
        await full.goTo(hash);
        expect(full.happened).toEqual(["saving", ...WARNED]);
        const withoutStorage = await course(false, undefined, () => ({ tabs: undefined }));
        withoutStorage.save("images/b");
        await withoutStorage.goTo(hash);
        expect(withoutStorage.happened).toEqual(WARNED);
    });
});

describe("following the address", () => {
    test("another lesson replaces the current one, once what was typed is saved", async () => {
        const { goTo, happened } = await course();
        await goTo("#/images/b/two");
        expect(happened).toEqual(["saved", "shows images/b two", "told", "guest images/b"]);
        await goTo("#/images");
        expect(happened.slice(4)).toEqual(["saved", "shows images/a", "told", "guest images/a"]);
    });

    test("a step of the open lesson is opened; a step that does not exist changes nothing", async () => {
        const { goTo, happened } = await course();
        await goTo("#/images/a/two");
        await goTo("#/images/a/none");
        expect(happened).toEqual(["step two"]);
    });

    test("a lesson that does not exist: the reason, and the address of what is shown", async () => {
        const { goTo, happened } = await course();
        await goTo("#/images/none");
        expect(happened).toEqual(["address #/images/a", "There is no images/none."]);
    });

    test("of several changes in a row, only the last takes place", async () => {
        const { goTo, happened, waitFor } = await course();
        const gate = deferred<void>();
        waitFor(gate.promise);
        const first = goTo("#/images/b");
        const second = goTo("#/images/a");
        gate.resolve();
        await Promise.all([first, second]);
        expect(happened).toEqual([]);
    });

    test("a lesson that needs more memory asks, then starts a fresh machine", async () => {
        const { goTo, happened } = await course();
        await goTo("#/images/large");
        expect(happened).toEqual([
            "Start a fresh machine?",
            "saved",
            "shows images/large",
            "machine of 1024",
            "terminals anew",
            "guest images/large",
        ]);
    });

    test("a lesson with a cluster asks, then starts a fresh machine for it", async () => {
        const { goTo, happened } = await course();
        await goTo("#/images/hosts");
        expect(happened.slice(0, 4)).toEqual([
            "Start a fresh machine?",
            "saved",
            "shows images/hosts",
            "machine of hosts",
        ]);
    });

    test("a cluster is saved when the student leaves it, and resumes when they come back", async () => {
        const { goTo, happened, vm } = await course();
        await goTo("#/images/hosts");
        vm.unsaved = ["images/hosts"];
        happened.length = 0;
        await goTo("#/images/a");
        expect(happened.splice(0).slice(3, 7)).toEqual([
            "checkpoint of images/hosts",
            "saved",
            "shows images/a",
            "machine of 512",
        ]);
        await goTo("#/images/hosts/two");
        expect(happened).toEqual(["address #/images/hosts/two", "reload"]);
    });

    test("a step in the address moves along with the student", async () => {
        const { goTo, present, hash } = await course();
        present.engine.choose("two");
        expect(hash()).toBe("#/images/a");
        await goTo("#/images/a/two");
        present.engine.choose("one");
        expect(hash()).toBe("#/images/a/one");
    });

    test("a lesson that another tab holds is not opened, and the page says so", async () => {
        const { goTo, happened, elsewhere, opened, shown } = await course();
        elsewhere.add("images/b");
        await goTo("#/images/b");
        expect(happened).toEqual(["address #/images/a", "images/b is in another tab."]);
        expect(opened).toEqual([]);
        expect(shown()).toBe("images/a");
    });

    test("a lesson that another tab held meanwhile is read again; the lesson on show is not forgotten", async () => {
        const { changes, goTo, opened, shown } = await course();
        await goTo("#/images/b");
        await goTo("#/images/a");
        await goTo("#/images/b");
        expect(opened).toEqual(["images/b"]);
        expect(shown()).toBe("images/b");
        expect(changes.forget("images/b")).toBe(false);
        await goTo("#/images/a");
        expect(changes.forget("images/b")).toBe(true);
        await goTo("#/images/b");
        expect(opened).toEqual(["images/b", "images/b"]);
    });

    test("the start page is shown over the lesson, which stays; an address of a lesson leads back", async () => {
        const { goTo, happened, startPage } = await course();
        await goTo("#/");
        expect(startPage()).toBe(true);
        await goTo("#/images/a");
        expect(startPage()).toBe(false);
        expect(happened).toEqual([]);
        await goTo("#/");
        await goTo("#/images/b");
        expect(startPage()).toBe(false);
        expect(happened).toContain("shows images/b");
    });

    test("and leaves everything as it is when the student would rather stay", async () => {
        const { goTo, happened } = await course(false);
        await goTo("#/images/large");
        expect(happened).toEqual(["Start a fresh machine?", "address #/images/a"]);
    });
});

test("addresses", () => {
    expect(parseAddress("#/images/flask")).toEqual({ lesson: "images/flask", step: undefined });
    expect(parseAddress("#/playground")).toEqual({ lesson: "playground", step: undefined });
    expect(parseAddress("#/images")).toBeUndefined();
    expect(parseAddress("#/images/flask/build")).toEqual({ lesson: "images/flask", step: "build" });
    expect(parseAddress("#/@my-course/images/flask")).toEqual({ lesson: "@my-course/images/flask", step: undefined });
    expect(parseAddress("#/@my-course/images/flask/build")).toEqual({
        lesson: "@my-course/images/flask",
        step: "build",
    });
    expect(addressOf("@my-course/images/flask", "build")).toBe("#/@my-course/images/flask/build");
    for (const hash of [
        "",
        "#",
        "#/",
        "#/@my-course",
        "#/@my-course/images",
        "#/@a/@b/c/d",
        "#/@/a/b",
        "#/images",
        "#file:app.py",
        "#/images/flask/build/more",
    ])
        expect(parseAddress(hash)).toBeUndefined();
});

describe("a lesson in the guest", () => {
    const guestWith = (files: FakeGuestFiles) =>
        ({ agent: { files }, docker: {}, events: new Feed<DockerEvent>(10) }) as unknown as LessonGuest;

    test("its files are there, the next lesson's replace them, and it comes back as it was left", async () => {
        const [one, two] = [await made("images/one"), await made("images/two")];
        const files = new FakeGuestFiles();
        const inGuest = new LessonInGuest(one);
        await inGuest.join(guestWith(files), newLife());
        inGuest.engineUp();
        expect(files.workspace).toEqual({ "images-one.txt": "images/one" });
        await one.workspace.write("images-one.txt", "edited");
        await inGuest.change(two);
        expect(files.workspace).toEqual({ "images-two.txt": "images/two" });
        await inGuest.change(one);
        expect(files.workspace).toEqual({ "images-one.txt": "edited" });
    });

    test("without a guest it waits for one; two changes in a row end with the last", async () => {
        const [one, two] = [await made("images/three"), await made("images/four")];
        const inGuest = new LessonInGuest(one);
        await inGuest.change(two);
        const files = new FakeGuestFiles();
        await inGuest.join(guestWith(files), newLife());
        expect(files.workspace).toEqual({ "images-four.txt": "images/four" });
        await Promise.all([inGuest.change(one), inGuest.change(two)]);
        expect(files.workspace).toEqual({ "images-four.txt": "images/four" });
        inGuest.leave();
        await two.workspace.write("images-four.txt", "while away");
        expect(files.text("/workspace/images-four.txt")).toBe("images/four");
    });
});
