/** The measurements of the device check. */
import { openGuest, type Guest } from "../../../machine/guest/guest";
import type { Machine } from "../../../machine/machine";
import { abortable, limited } from "../../../shared/async/abort";
import { freeBytesIn, measureFreeBytes } from "../../../shared/browser/free-storage";
import { secureContext } from "../../../shared/browser/secure-context";
import { DrydockError, textWithAdviceOf } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import { deviceMemory } from "../../ui/course-pages/cluster-words";
import { LEAST_STORAGE, type Device, type Speed } from "../../ui/device-check/device";

/** Milliseconds for the whole measurement: enough to download the VM at 2 Mbit/s. */
const LIMIT = 180_000;

const RUNS = 5;

/** Milliseconds after which a slow device makes no further run. */
const ENOUGH = 15_000;

const WASM_PAGES_PER_MB = 16;

/** This finds a browser's limit, not the free memory: pages that are never written cost nothing. */
function canAllocate(megabytes: number): boolean {
    try {
        const pages = megabytes * WASM_PAGES_PER_MB;
        new WebAssembly.Memory({ initial: pages, maximum: pages });
        return true;
    } catch {
        return false;
    }
}

/** `notice`: from opening the page's storage. */
export async function inspectDevice(sizes: readonly number[], notice: DrydockError | undefined): Promise<Device> {
    const estimate = (await secureContext.storageEstimate?.().catch(() => undefined)) ?? {};
    // from the largest down, so that only one allocation succeeds
    const largest = sizes.toSorted((one, other) => other - one).find(canAllocate) ?? 0;
    return {
        memory: deviceMemory(),
        refused: sizes.filter(size => size > largest),
        storageProblem: notice && textWithAdviceOf(notice),
        freeStorage: freeBytesIn(estimate) ?? (await measureFreeBytes(LEAST_STORAGE)),
    };
}

/** Starts `machine`, and stops it in every case. */
export async function measureSpeed(machine: Machine, cancel: AbortSignal, onStarted: () => void): Promise<Speed> {
    const measure = async (signal: AbortSignal): Promise<Speed> => {
        const began = performance.now();
        const guest = await openGuest(machine, { signal });
        try {
            await guest.engineReady(signal);
            const start = performance.now() - began;
            onStarted();
            await timeCommand(guest, signal); // the first run waits for downloads and the compiler
            const times: number[] = [];
            const end = performance.now() + ENOUGH;
            while (times.length < RUNS && performance.now() < end) times.push(await timeCommand(guest, signal));
            return { start, command: times.sort((one, other) => one - other)[Math.floor(times.length / 2)]! };
        } finally {
            guest.close();
        }
    };
    try {
        return await limited(signal => abortable(measure(signal), signal), {
            milliseconds: LIMIT,
            late,
            signal: cancel,
        });
    } finally {
        await machine.stop();
    }
}

async function timeCommand({ agent }: Guest, signal: AbortSignal): Promise<number> {
    const began = performance.now();
    const { code, stderr } = await agent.exec(["docker", "ps"], { signal });
    if (code !== 0)
        throw new DrydockError(
            "device.command-failed",
            msg("Docker failed: {output}", { output: stderr.trim() }),
            msg("Check again."),
        );
    return performance.now() - began;
}

const late = (): DrydockError =>
    new DrydockError(
        "device.too-slow",
        msg("The check did not finish within {minutes, plural, one {# minute} other {# minutes}}.", {
            minutes: LIMIT / 60_000,
        }),
        msg("Close other tabs and programs, or use a faster connection, then check again."),
    );
