import { expect, test } from "vitest";
import { deferred } from "../../../src/shared/async/deferred";
import { DrydockError } from "../../../src/shared/errors";
import { PackQueue, RETRY_AFTER } from "../../../src/cli/build/pack-queue";

/** A queue whose builds end when the test says so. */
function open() {
    const events: string[] = [];
    const requested: string[] = [];
    const running = new Map<string, ReturnType<typeof deferred<void>>>();
    const clock = { now: 0 };
    const queue = new PackQueue({
        build(name, isRequested) {
            events.push(name);
            if (isRequested) requested.push(name);
            running.set(name, deferred());
            return running.get(name)!.promise;
        },
        failed: (name, cause) => events.push(`${name} failed: ${cause}`),
        now: () => clock.now,
    });
    const settle = () => new Promise(resolve => setImmediate(resolve));
    async function end(name: string, error?: Error) {
        await settle();
        if (error) running.get(name)!.reject(error);
        else running.get(name)!.resolve();
        await settle();
    }
    return { queue, events, requested, end, settle, clock };
}

test("the background builds one pack at a time, in order", async () => {
    const { queue, events, end, settle } = open();
    const done = queue.start(["node", "redis"]);
    await settle();
    expect([queue.status("node"), queue.status("redis"), queue.status("gcc")]).toEqual([
        { state: "building" },
        { state: "queued" },
        undefined,
    ]);
    await end("node");
    await end("redis");
    await done;
    expect(events).toEqual(["node", "redis"]);
});

test("a pack that a student waits for starts at once, and only once however many ask", async () => {
    const { queue, events, requested, end, settle } = open();
    const done = queue.start(["node", "redis", "etcd"]);
    await settle();
    for (const name of ["etcd", "etcd", "node"]) queue.want(name);
    await settle();
    queue.want("etcd");
    expect(events).toEqual(["node", "etcd"]);
    for (const name of ["etcd", "node", "redis"]) await end(name);
    await done;
    expect(events).toEqual(["node", "etcd", "redis"]);
    expect(requested).toEqual(["etcd"]);
});

test("requests are built in their order, and each knows those ahead of it", async () => {
    const { queue, events, end } = open();
    queue.want("postgres");
    queue.want("gcc");
    expect(["postgres", "gcc", "ruby"].map(name => queue.ahead(name))).toEqual([[], ["postgres"], ["postgres", "gcc"]]);
    await end("postgres");
    expect(queue.ahead("gcc")).toEqual([]);
    await end("gcc");
    expect(events).toEqual(["postgres", "gcc"]);
});

test("the background is done only when a pack that a student took from its list is", async () => {
    const { queue, events, end } = open();
    const done = queue.start(["node", "redis"]).then(() => events.push("done"));
    queue.want("redis");
    await end("node");
    expect(events).not.toContain("done");
    await end("redis");
    await done;
});

test("a failed pack names its cause, stops no other, and is retried only after a while", async () => {
    const { queue, events, end, settle, clock } = open();
    const done = queue.start(["node", "redis"]);
    await end(
        "node",
        new DrydockError("image.program-failed", "buildah failed:\nStep 1\nno such package", "See the log."),
    );
    await end("redis");
    await done;
    expect(queue.status("node")).toEqual({ state: "failed", cause: "buildah failed: no such package" });
    expect(events.splice(0)).toEqual([
        "node",
        "node failed: buildah failed:\nStep 1\nno such package See the log.",
        "redis",
    ]);
    queue.want("node");
    await settle();
    expect(events).toEqual([]);
    clock.now += RETRY_AFTER;
    queue.want("node");
    await end("node");
    expect(queue.status("node")).toBeUndefined();
});

test("after a stop nothing starts, and the cancelled build is no failure", async () => {
    const { queue, events, end, settle } = open();
    const done = queue.start(["node", "redis"]);
    await settle();
    queue.stop();
    await end("node", new Error("interrupted"));
    await done;
    expect(events).toEqual(["node"]);
});
