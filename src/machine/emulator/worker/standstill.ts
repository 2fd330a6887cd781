import type { GuestDisk } from "../disk/guest-disk";
import { saveRunning } from "../../errors";
import type { Brake } from "./brake";

const ATTEMPTS = 20;

/** Moments at which the guest stands still and none of its disk reads is under way: then it can be saved. */
export class Standstill {
    /** Milliseconds, of the last one. */
    lasted = 0;
    #taken = false;

    constructor(
        private readonly brake: Brake,
        private readonly disk: Pick<GuestDisk, "settled" | "isSettled">,
    ) {}

    /** Rejects with "vm.saving" if other work is under way. */
    async during<T>(work: () => Promise<T>): Promise<T> {
        if (this.#taken) throw saveRunning();
        this.#taken = true;
        try {
            // a read under way ends in the guest's memory, and another may follow: run on until there is none
            for (let attempt = 1; ; attempt++) {
                await this.disk.settled();
                const release = await this.brake.hold();
                try {
                    // a guest that reads without a break has to wait for its last read standing still
                    if (attempt >= ATTEMPTS) await this.disk.settled();
                    if (!this.disk.isSettled) continue;
                    const since = performance.now();
                    const result = await work();
                    this.lasted = performance.now() - since;
                    return result;
                } finally {
                    await release();
                }
            }
        } finally {
            this.#taken = false;
        }
    }
}
