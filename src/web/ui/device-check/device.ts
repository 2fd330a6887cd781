/** What the device check finds out, and how its page asks for it. */
import type { Translatable } from "../../../shared/i18n/message";
import { getContext } from "svelte";

/** Bytes. Saved work in a cluster takes up to 340 MB. */
export const LEAST_STORAGE = 500_000_000;

export interface Device {
    /** In GB, rounded; undefined if the browser does not say. */
    memory: number | undefined;
    /** Sizes of VM, in MB, whose memory the browser refused to allocate. */
    refused: readonly number[];
    /** Why work is not saved. */
    storageProblem: Translatable | undefined;
    /** Bytes that the site may still store; undefined if the browser does not say. */
    freeStorage: number | undefined;
}

/** Times are in milliseconds. */
export interface Speed {
    /** Until Docker responds, with the download. */
    start: number;
    /** The median of `docker ps`. */
    command: number;
}

export interface DeviceProbe {
    /** The server can run lessons in place of the device. */
    hasSandboxes: boolean;
    /** `sizes`: of the lessons' VMs, in MB. */
    inspect(sizes: readonly number[]): Promise<Device>;
    /** Starts a VM of its own, and stops it in every case. */
    measure(signal: AbortSignal, onStarted: () => void): Promise<Speed>;
}

const KEY = Symbol("device");

/** For `mount`. */
export const deviceContext = (probe: DeviceProbe): Map<unknown, unknown> => new Map([[KEY, probe]]);

export const getDeviceProbe = (): DeviceProbe => getContext(KEY);
