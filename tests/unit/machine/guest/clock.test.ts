/** Whoever opens a guest, the page or a command, gets the same handling of its clock. */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { Agent } from "../../../../src/machine/agent/agent";
import * as connect from "../../../../src/machine/agent/connect";
import { Store } from "../../../../src/shared/state/store";
import { clockSetterFor } from "../../../../src/machine/guest/clock";
import { openGuest, type Guest, type GuestOptions } from "../../../../src/machine/guest/guest";
import { definitionOf } from "../../../../src/course/format/cluster-setup/cluster";
import type { Machine, MachineState } from "../../../../src/machine/machine";

const START = Date.UTC(2030, 0, 1);
const HOUR = 3_600_000;

beforeEach(() => void vi.useFakeTimers({ now: START }));
afterEach(() => void vi.useRealTimers());

interface Opened {
    guest: Guest;
    /** What the guest's clock was set to. It does not run. */
    times: number[];
    thaw: () => void;
}

async function opened(options: Partial<GuestOptions> = {}, hasClock = true): Promise<Opened> {
    const times: number[] = [];
    vi.spyOn(connect, "connectAgent").mockResolvedValue({
        setTime: async (milliseconds: number) => void times.push(milliseconds),
        exec: async () => ({ stdout: String(times.at(-1) ?? 0) }),
        reseed: async () => undefined,
        serve: () => () => undefined,
        standStill: () => undefined,
        close: () => undefined,
    } as unknown as Agent);
    const machine = Object.assign(new Store<MachineState>({ kind: "running", from: "snapshot" }), {
        connect: vi.fn(),
        clock: hasClock ? {} : undefined,
    });
    const guest = await openGuest(machine as unknown as Machine, { internet: () => new Response(), ...options });
    return { guest, times, thaw: () => machine.set({ kind: "running", from: "snapshot", freezes: 1 }) };
}

test("the clock is set again after a freeze", async () => {
    const { times, thaw } = await opened();
    await vi.advanceTimersByTimeAsync(HOUR);
    thaw();
    expect(times).toEqual([START, START + HOUR]);
});

test.each([
    ["follows the computer's in both directions", undefined, [0, 2, 1]],
    ["of a Kafka cluster only advances", { kafka: true as const }, [0, 2]],
])("the clock %s", async (_, cluster, hours) => {
    const { times } = await opened({ setClock: clockSetterFor(definitionOf(cluster)) });
    for (const hour of [2, 1]) {
        vi.setSystemTime(START + hour * HOUR);
        await vi.advanceTimersByTimeAsync(10_000);
    }
    expect(times.map(time => Math.round((time - START) / HOUR))).toEqual(hours);
});

test("the clock of a closed guest is left alone, and so is the host's own", async () => {
    const closed = await opened();
    closed.guest.close();
    const native = await opened({}, false);
    vi.setSystemTime(START + HOUR);
    closed.thaw();
    native.thaw();
    await vi.advanceTimersByTimeAsync(10_000);
    expect([closed.times, native.times]).toEqual([[START], []]);
});
