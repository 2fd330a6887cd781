import { Duplex } from "node:stream";
import { expect, onTestFinished, test, vi } from "vitest";
import { Budget } from "../../../../../src/hosting/sandboxes/internet/budget";
import { limitedLink } from "../../../../../src/hosting/sandboxes/internet/limited-link";
import { CPU, LINK } from "../../../../../src/hosting/sandboxes/internet/limits";
import { YamuxSession } from "../../../../../src/machine/agent/yamux";
import { dataFrame, FLAGS, frame, openSession, settle, TYPES } from "../../../machine/agent/hand-made";

async function rounds(count: number): Promise<void> {
    for (let round = 0; round < count; round++) await settle();
}

const PINGS = Buffer.alloc(1200, frame(TYPES.ping, FLAGS.syn, 0, 1));

/** An agent that pings without end. */
function pinging(reads: boolean, budget?: Budget): { sent: number } {
    const count = { sent: 0 };
    const link = new Duplex({
        readableHighWaterMark: PINGS.length,
        read() {
            count.sent += PINGS.length;
            this.push(PINGS);
        },
        write(_bytes, _encoding, done) {
            if (reads) done();
        },
    });
    const session = new YamuxSession(limitedLink(link, budget));
    onTestFinished(() => {
        session.close();
        link.destroy();
    });
    return count;
}

test("an agent that does not read its replies is not read either", async () => {
    const count = pinging(false);
    await rounds(1000);
    expect(count.sent).toBeGreaterThan(LINK.unsent);
    expect(count.sent).toBeLessThan(LINK.unsent + 2 * LINK.slice);
});

test("a sandbox that has used up its CPU time waits, and its neighbour does not", async () => {
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "performance"] });
    onTestFinished(() => void vi.useRealTimers());
    const budget = new Budget();
    await budget.turn(CPU.burst);
    // work that declares no cost, behind a few promises
    await budget.turn();
    for (let step = 0; step < 100; step++) await Promise.resolve();
    for (const before = process.cpuUsage(); process.cpuUsage(before).user < 50_000;);

    const [spent, neighbour] = [pinging(true, budget), pinging(true)];
    await rounds(5);
    const buffered = spent.sent;
    vi.advanceTimersByTime(49 / CPU.share);
    await rounds(20);
    expect(spent.sent).toBe(buffered);
    expect(neighbour.sent).toBeGreaterThan(buffered);
    vi.advanceTimersByTime(CPU.burst / CPU.share);
    await rounds(20);
    expect(spent.sent).toBeGreaterThan(buffered);
});

test("frames of one byte take memory in proportion to their content", async () => {
    const { session, say } = openSession();
    onTestFinished(() => session.close());
    const stream = session.open();
    say(Buffer.alloc(13 * 10_000, dataFrame(stream.id, Uint8Array.of(7))));
    await settle();
    const buffers: number[] = [];
    while (stream.unread > 0) buffers.push((await stream.read())!.buffer.byteLength);
    expect(buffers.length).toBeLessThan(50);
    expect(buffers.reduce((sum, bytes) => sum + bytes)).toBe(10_000);
});
