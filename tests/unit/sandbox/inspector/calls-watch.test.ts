import { describe, expect, test } from "vitest";
import type { Agent, CallRecord } from "../../../../src/machine/agent/agent";
import { DrydockError } from "../../../../src/shared/errors";
import { CallsWatch } from "../../../../src/sandbox/inspector/calls-watch";
import { record } from "./records";

type News = Parameters<Parameters<Agent["recordCalls"]>[1]>[0];

/** A machine that reports what the test says. */
class Recorder {
    tell: ((news: News) => void) | undefined;
    fail: (error: unknown) => void = () => undefined;
    refusal: Error | undefined;
    readonly asked: string[] = [];

    readonly agent: Pick<Agent, "recordCalls"> = {
        recordCalls: async (path, onNews, onError) => {
            if (this.refusal) throw this.refusal;
            this.asked.push(path);
            this.tell = onNews;
            this.fail = onError;
            return () => (this.tell = undefined);
        },
    };
}

const settled = () => new Promise(resolve => setImmediate(resolve));

async function watched() {
    const recorder = new Recorder();
    const watch = new CallsWatch();
    const end = watch.start(recorder);
    const stop = watch.subscribe(() => undefined);
    await settled();
    const tell = (...news: CallRecord[]) => news.forEach(one => recorder.tell!(one));
    return { recorder, watch, end, stop, tell };
}

describe("calls", () => {
    test("are recorded only while somebody looks", async () => {
        const { recorder, watch, stop } = await watched();
        expect(recorder.asked).toEqual(["/run/docker.sock"]);
        expect(watch.state.recording).toBe(true);
        stop();
        expect(recorder.tell).toBeUndefined();
        expect(watch.state.recording).toBe(false);
    });

    test("are those of the student's terminals and containers, not the page's own", async () => {
        const { watch, tell } = await watched();
        const { caller } = record();
        tell(
            record(),
            record({ id: 2, caller: { ...caller, terminal: false } }),
            record({ id: 3, caller: { ...caller, pid: 7, parent: 1, terminal: false, cgroup: "/docker/4f1e" } }),
        );
        expect(watch.state.calls.map(({ id, fromContainer }) => [id, fromContainer])).toEqual([
            [1, false],
            [3, true],
        ]);
    });

    test("of a command and of the programs that it starts belong together", async () => {
        const { watch, tell } = await watched();
        const { caller } = record();
        const plugin = {
            ...caller,
            pid: 301,
            parent: 300,
            argv: ["/usr/libexec/docker/cli-plugins/docker-compose", "compose", "up"],
        };
        tell(record(), record({ id: 2, caller: plugin }), record({ id: 3, caller: { ...caller, pid: 400 } }));
        expect(watch.state.calls.map(({ run, command }) => [run, command])).toEqual([
            [1, "docker ps"],
            [1, "docker compose up"],
            [3, "docker ps"],
        ]);
    });

    test("change until they end, and are given up when nobody looks any more", async () => {
        const { watch, tell, stop } = await watched();
        tell(record({ ended: undefined, status: undefined }), record({ id: 2, ended: undefined }));
        expect(watch.state.calls[0]).toMatchObject({ state: "open", status: undefined });
        tell(record());
        stop();
        expect(watch.state.calls.map(({ state }) => state)).toEqual(["ended", "left"]);
    });

    test("keep their numbers apart from one recording to the next", async () => {
        const { watch, tell, stop } = await watched();
        tell(record(), record({ id: 2 }));
        stop();
        watch.subscribe(() => undefined);
        await settled();
        tell(record());
        expect(watch.state.calls.map(({ id }) => id)).toEqual([1, 2, 3]);
        watch.clear();
        expect(watch.state.calls).toEqual([]);
    });

    test("that were missed are counted", async () => {
        const { watch, recorder } = await watched();
        recorder.tell!({ missed: 4 });
        recorder.tell!({ missed: 2 });
        expect(watch.state.missed).toBe(6);
    });

    test("of an older machine are missing with a reason", async () => {
        const recorder = new Recorder();
        recorder.refusal = new DrydockError("agent.too-old", "This machine is older.", "Build it again.");
        const watch = new CallsWatch();
        watch.start(recorder);
        watch.subscribe(() => undefined);
        await settled();
        expect(watch.state).toMatchObject({ recording: false, problem: { code: "agent.too-old" } });
    });

    test("end with a reason when the machine no longer reports them", async () => {
        const { watch, recorder } = await watched();
        recorder.fail(new Error("gone"));
        expect(watch.state).toMatchObject({ recording: false, problem: { code: "lab.not-recorded" } });
    });
});
