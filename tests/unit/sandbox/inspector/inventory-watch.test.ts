import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { encodeText } from "../../../../src/shared/bytes/bytes";
import { DrydockError } from "../../../../src/shared/errors";
import { Lifetime } from "../../../../src/shared/async/lifetime";
import { createDocker } from "../../../../src/machine/docker/client";
import { followedEvents } from "../../../../src/machine/guest/guest";
import { InventoryWatch } from "../../../../src/sandbox/inspector/inventory-watch";
import { FakeEngine } from "../../machine/docker/fake-engine";

const eventLine = (Type: string, Action: string, ID: string, Attributes: Record<string, string> = {}) =>
    `${JSON.stringify({ Type, Action, Actor: { ID, Attributes }, time: 1, timeNano: Math.random() })}\n`;

/** The client on the recorded engine. `asked` has the lists and readings that were asked for. */
function guest() {
    const engine = new FakeEngine();
    const lifetime = new Lifetime();
    const docker = createDocker(engine);
    const watch = new InventoryWatch(() => true);
    /** What the kernel's files say, by path. */
    const files = new Map<string, string>();
    const read = async (path: string) => {
        const text = files.get(path);
        if (text === undefined) throw new DrydockError("agent.not-found", `There is no ${path}.`, "");
        return encodeText(text);
    };
    const stop = watch.start({ agent: { files: { read } }, docker, events: followedEvents(docker, lifetime) });
    const asked = () => engine.asked.splice(0).filter(path => !path.startsWith("/events"));
    return { engine, watch, asked, stop, files };
}

const settled = () => vi.advanceTimersByTimeAsync(200);

describe("what the engine holds", () => {
    beforeEach(() => void vi.useFakeTimers());
    afterEach(() => void vi.useRealTimers());

    test("is read while somebody looks, and only then", async () => {
        const { watch, asked, engine } = guest();
        await vi.advanceTimersByTimeAsync(20_000);
        expect(engine.asked).toEqual([]);

        const leave = watch.subscribe(() => undefined);
        await settled();
        expect(asked()).toEqual(["/containers/json?all=1", "/networks", "/volumes"]);
        expect(watch.state.known).toBe(true);
        const web = watch.state.containers.find(({ names }) => names.includes("web"));
        expect(web).toMatchObject({
            state: "running",
            networks: { "counter-net": { address: "172.28.0.2" } },
            mounts: [
                { kind: "bind", source: "/workspace", destination: "/code", readOnly: true },
                { kind: "volume", name: "counter-vol", destination: "/data", readOnly: false },
            ],
        });
        expect(watch.state.volumes.map(({ name }) => name)).toEqual(["counter-vol"]);

        leave();
        engine.tell(eventLine("container", "start", "1"));
        watch.commandEnded();
        await vi.advanceTimersByTimeAsync(20_000);
        expect(asked()).toEqual([]);
    });

    test("after an event, only the lists that it made old are read again, once for a burst", async () => {
        const { watch, asked, engine } = guest();
        watch.subscribe(() => undefined);
        await settled();
        asked();
        engine.tell(eventLine("container", "create", "1", { name: "web" }));
        engine.tell(eventLine("network", "connect", "2", { name: "front", container: "1" }));
        engine.tell(eventLine("container", "start", "1", { name: "web" }));
        await settled();
        expect(asked()).toEqual(["/containers/json?all=1"]);
        expect(watch.state.changes.map(({ name, what }) => `${name} ${what}`)).toEqual([
            "web created",
            "front joined",
            "web started",
        ]);
        engine.tell(eventLine("volume", "create", "data"));
        await settled();
        expect(asked()).toEqual(["/volumes"]);
        engine.tell(eventLine("container", "exec_create: true", "1"));
        await settled();
        expect(asked()).toEqual([]);
    });

    test("what happened before is no news to somebody who looks later", async () => {
        const { watch, engine } = guest();
        const leave = watch.subscribe(() => undefined);
        await settled();
        engine.tell(eventLine("container", "start", "1", { name: "web" }));
        await settled();
        expect(watch.state.changes).toHaveLength(1);
        leave();
        expect(watch.state.changes).toEqual([]);
    });

    test("a command is not held up: its end brings the reading", async () => {
        const { watch, asked, engine } = guest();
        watch.subscribe(() => undefined);
        await settled();
        asked();
        watch.commandStarted();
        engine.tell(eventLine("container", "create", "1"));
        await settled();
        expect(asked()).toEqual([]);
        watch.commandEnded();
        await settled();
        expect(asked()).toEqual(["/containers/json?all=1"]);
    });

    test("says why the engine does not answer, and asks again after the next command", async () => {
        const { watch, asked, engine } = guest();
        watch.subscribe(() => undefined);
        await settled();
        engine.answer("/containers/json?all=1", { message: "no room" }, 500);
        engine.tell(eventLine("container", "create", "1"));
        await settled();
        expect(watch.state.problem?.message).toMatch(/no room/);
        engine.answer("/containers/json?all=1", []);
        asked();
        watch.commandEnded();
        await settled();
        expect(watch.state).toMatchObject({ problem: undefined, containers: [] });
    });

    test("loads are read now and then, of running containers, and not while a command runs", async () => {
        const { watch, files } = guest();
        const web = "91dac7673d415ac5f5f307fea38becc8ff5ab83e3d6ea60daa56e72033edb75e";
        const count = (milliseconds: number) =>
            files.set(`/sys/fs/cgroup/docker/${web}/cpu.stat`, `usage_usec ${milliseconds * 1_000}\nuser_usec 1\n`);
        files.set(`/sys/fs/cgroup/docker/${web}/memory.current`, "3000000\n");
        files.set(`/sys/fs/cgroup/docker/${web}/memory.stat`, "anon 1\ninactive_file 1000000\n");
        count(500);
        watch.subscribe(() => undefined);
        watch.commandStarted();
        await vi.advanceTimersByTimeAsync(4_000);
        expect(watch.state.loads.size).toBe(0);
        watch.commandEnded();
        await vi.advanceTimersByTimeAsync(3_000);
        expect([...watch.state.loads]).toEqual([[web, { processor: undefined, memory: 2_000_000 }]]);
        count(1_750);
        await vi.advanceTimersByTimeAsync(5_000);
        expect(watch.state.loads.get(web)?.processor).toBe(0.25);
    });

    test("nothing is left of a machine that has gone", async () => {
        const { watch, stop } = guest();
        watch.subscribe(() => undefined);
        await settled();
        stop();
        expect(watch.state).toMatchObject({ known: false, containers: [] });
    });
});
