/** A recorded pass depends on the preloaded images that the guest's engine says were used. */
import { expect, test } from "vitest";
import { usedBy } from "../../src/authoring/passes/used";
import { withTrace, type Touched } from "../../src/image/trace/trace";
import { nativeIfPossible, startWithInternet } from "./machine";

test.each([
    ["docker images", []],
    ["docker run --rm python:3.13-slim true", ["image python"]],
    ["printf 'FROM python:3.13-slim\\nRUN true' | docker build -q -", ["image python"]],
    ["docker run --rm busybox true && docker rmi hello-world", ["image busybox", "image hello-world"]],
])("%s uses %j", async (command, images) => {
    const trace: Touched[] = [];
    const machine = await withTrace(
        touched => trace.push(touched),
        () => startWithInternet([], { native: nativeIfPossible }),
    );
    try {
        expect(await machine.agent.exec(["sh", "-c", command], { env: { HOME: "/root" } })).toMatchObject({ code: 0 });
    } finally {
        await machine.stop();
    }
    expect((await usedBy(trace)).filter(name => name !== "VM")).toEqual(images);
});
