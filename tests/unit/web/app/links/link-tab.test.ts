// @vitest-environment happy-dom
import "fake-indexeddb/auto";
import { IDBFactory } from "fake-indexeddb";
import { beforeEach, expect, test, vi } from "vitest";
import { playground } from "../../../../../src/course/format/playground/playground";
import { FILE_LIMIT } from "../../../../../src/course/workspace/workspace";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { Store } from "../../../../../src/shared/state/store";
import { createMemoryStorage, type Storage } from "../../../../../src/shared/storage/memory";
import { saveOpenedLink } from "../../../../../src/shared/storage/opened-links";
import type { RouteState } from "../../../../../src/web/app/lesson/lesson-changes";
import { openLesson } from "../../../../../src/web/app/lesson/open-lesson";
import { LinkTab } from "../../../../../src/web/app/links/link-tab";
import { heldLink, holdLink } from "../../../../../src/web/app/links/pending-link";
import type { SandboxState } from "../../../../../src/web/ui/sandbox";
import { FakeGuestFiles } from "../../../course/workspace/fake-guest-files";

const ID = "0123456789abcdef";
let storage: Storage;
let commands: string[];

beforeEach(async () => {
    vi.stubGlobal("indexedDB", new IDBFactory());
    storage = createMemoryStorage();
    commands = [];
    saveOpenedLink({ id: ID, digest: "", title: "", address: "#/playground", at: 1 });
    const files = [
        { path: "Dockerfile", bytes: encodeText("FROM busybox"), executable: false },
        { path: "tool", bytes: encodeText("true"), executable: true },
        { path: "large.bin", bytes: new Uint8Array(FILE_LIMIT + 1), executable: false },
    ];
    await holdLink(ID, { workspace: { files, folders: ["empty"], leftOut: [] }, command: "docker build ." });
});

/** A page load, up to the moment when the editor shows the link. `unsaved`: what a checkpoint would leave unsaved. */
async function load(unsaved: string[] = []) {
    const tab = await LinkTab.open(ID, { add: () => expect.fail("The link has no course.") });
    const loaded = { lesson: playground, part: undefined, previous: undefined, next: undefined };
    const present = await openLesson(loaded, storage, {}, error => expect.fail(error.message));
    const session = new Store<SandboxState>({ kind: "starting", stage: "emulator", loaded: 0, total: 0 });
    const show = vi.fn(async () => undefined);
    const problem = vi.fn();
    const filled = tab.fill({
        changes: { present, state: new Store<RouteState>({ kind: "shown" }) },
        workbench: {
            editor: { show },
            notices: { say: vi.fn(), problem },
            run: async line => void commands.push(line),
        },
        session,
        keeper: { flush: async () => undefined, unsaved },
    });
    await expect.poll(() => show.mock.calls).toHaveLength(1);
    async function boot(): Promise<FakeGuestFiles> {
        const guest = new FakeGuestFiles();
        await present.workspace.attach(guest);
        session.set({ kind: "ready", docker: true, fallback: undefined });
        await filled;
        expect(problem).not.toHaveBeenCalled();
        return guest;
    }
    return { workspace: present.workspace, boot };
}

test("a reload before the VM is ready loses nothing of the link, nor the visitor's edits", async () => {
    await (await load()).workspace.write("Dockerfile", "FROM alpine");
    const guest = await (await load()).boot();
    expect(guest.text("/workspace/Dockerfile")).toBe("FROM alpine");
    expect(guest.contents.get("/workspace/large.bin")?.byteLength).toBe(FILE_LIMIT + 1);
    expect(commands).toEqual(["docker build ."]);
    expect(await heldLink(ID)).toBeUndefined();
    expect(guest.folders).toContain("/workspace/empty");
    expect(guest.modes.get("/workspace/tool")).toBe(0o755);
});

test("large files return until a checkpoint has them, and the command runs once", async () => {
    await (await load(["playground"])).boot();
    const guest = await (await load()).boot();
    expect(guest.contents.has("/workspace/large.bin")).toBe(true);
    expect(commands).toEqual(["docker build ."]);
});
