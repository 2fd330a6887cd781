// @vitest-environment happy-dom
/** What one real server cannot show: nodes that differ. The test plays the gateway. */
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import type { Lesson } from "../../../../../src/course/format/lesson";
import type { ToPage } from "../../../../../src/machine/remote/protocol";
import { KERNEL_FEATURES, type KernelFeature } from "../../../../../src/shared/domain/sandbox-offer";
import { Store } from "../../../../../src/shared/state/store";
import { KeptValues } from "../../../../../src/shared/storage/saved-values";
import { PagePlacement } from "../../../../../src/web/app/server-guest/page-placement";
import { StandInChoice } from "../../../../../src/web/app/session/stand-ins";
import type { SandboxState } from "../../../../../src/web/ui/sandbox";
import { makeLesson, makeStep } from "../../ui/fakes";

const offer = { features: Object.keys(KERNEL_FEATURES) as KernelFeature[], memory: 2048 };
const plain = makeLesson([makeStep("one")]);
const sockets: FakeSocket[] = [];

class FakeSocket {
    readonly OPEN = 1;
    readyState = 1;
    readonly sent: { kind: string; guest?: string }[] = [];
    onopen!: () => void;
    onclose!: () => void;
    onmessage!: (event: { data: string }) => void;
    constructor() {
        sockets.push(this);
    }
    send(text: string): void {
        this.sent.push(JSON.parse(text) as { kind: string });
    }
    close(): void {
        this.readyState = 3;
        this.onclose();
    }
}

beforeEach(() => {
    localStorage.clear();
    sessionStorage.clear();
    history.replaceState(null, "", "/?sandbox=secret");
    vi.stubGlobal("WebSocket", FakeSocket);
    vi.stubGlobal("fetch", async () => new Response());
});
afterEach(() => {
    vi.unstubAllGlobals();
    vi.restoreAllMocks();
});

function load(lesson: Lesson) {
    const notices = { say: vi.fn(), problem: vi.fn() };
    const placement = new PagePlacement({
        config: { access: "link", offer },
        classToken: () => undefined,
        notices,
        save: async () => undefined,
    });
    const guest = placement.place(
        () => lesson,
        new StandInChoice(new KeptValues(() => undefined)),
        () => (lesson.project ? lesson.id : undefined),
    );
    const session = new Store<SandboxState>({ kind: "starting", stage: "agent", loaded: 0, total: 0 });
    placement.attach({ session, workbench: {} as never, keeper: undefined });
    async function connect(ready: Partial<ToPage> = {}) {
        const machine = guest!.createMachine();
        onTestFinished(() => machine.stop());
        machine.subscribe(state => state.kind === "failed" && session.set(state));
        const started = Promise.allSettled([machine.start()]);
        const socket = await vi.waitUntil(() => sockets.pop());
        socket.onopen();
        socket.onmessage({ data: JSON.stringify({ kind: "ready", resumeAt: 0, reattached: false, offer, ...ready }) });
        await started;
        return { state: machine.state, sent: socket.sent, id: socket.sent[0]!.guest };
    }
    return { placement, notices, connect };
}

test("a lesson never starts on a node that lacks what it needs, and reopens in the tab with the reason", async () => {
    const reload = vi.spyOn(location, "reload").mockImplementation(() => undefined);
    const lesson: Lesson = { ...plain, requires: { ...plain.requires, kernel: ["netem"] } };
    const { state, sent } = await load(lesson).connect({ offer: { ...offer, features: ["cgroups"] } });
    expect(state).toMatchObject({ error: { code: "sandbox.unfit" } });
    expect(sent.map(({ kind }) => kind)).toEqual(["hello", "stop"]);
    await expect.poll(() => reload.mock.calls).toHaveLength(1);
    const { placement, notices } = load(lesson);
    expect(placement.onServer).toBe(false);
    expect(notices.say.mock.calls[0]![0]).toContain("netem");
    expect(placement.moveQuestion(plain)?.yes).toBe("Run on the server");
});

test("a cluster gets a fresh sandbox only when the student asks, and shares it with no other lesson", async () => {
    const cluster: Lesson = { ...plain, id: "swarm/hosts", cluster: { hosts: 3 } };
    const notFresh = { state: { error: { code: "sandbox.not-fresh" } }, sent: [{ kind: "hello" }] };
    const running = { state: { kind: "running" } };
    const used = await load(plain).connect();
    const page = load(cluster);
    expect(await page.connect({ reattached: true })).toMatchObject({ ...notFresh, id: used.id });
    const { id } = await page.connect();
    expect(id).not.toBe(used.id);
    expect(await load(cluster).connect({ reattached: true })).toMatchObject({ ...running, id });
    expect(await load(plain).connect({ reattached: true })).toMatchObject(notFresh);
    expect(await load(plain).connect({ reattached: false })).toMatchObject(running);
});

test("the gateway learns when the tab is hidden, and of no event that a script made", async () => {
    const { sent } = await load(plain).connect();
    dispatchEvent(new Event("input"));
    vi.spyOn(document, "hidden", "get").mockReturnValue(true);
    document.dispatchEvent(new Event("visibilitychange"));
    expect(sent.filter(({ kind }) => kind === "visibility" || kind === "activity")).toEqual(
        [false, true].map(hidden => ({ kind: "visibility", hidden })),
    );
});

test("a project's repository is opened only to a sandbox that was started for it", async () => {
    const project: Lesson = { ...plain, id: "projects/shop", project: true };
    const allowed = ({ sent }: { sent: unknown[] }): boolean =>
        JSON.stringify(sent).includes('"repository":"projects/shop"');
    expect(allowed(await load(plain).connect())).toBe(false);

    const inUsedSandbox = await load(project).connect({ reattached: true });
    expect(inUsedSandbox.state).toMatchObject({ error: { code: "sandbox.not-fresh" } });
    expect(allowed(inUsedSandbox)).toBe(false);

    expect(allowed(await load(project).connect())).toBe(true);
    expect(allowed(await load(project).connect({ reattached: true }))).toBe(true);
    expect((await load(plain).connect({ reattached: true })).state).toMatchObject({
        error: { code: "sandbox.not-fresh" },
    });
});
