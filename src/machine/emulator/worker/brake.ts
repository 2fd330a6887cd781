import type { Emulator } from "./emulator";

/** Only the first call counts. Resolves when the CPU runs on, or stands still for somebody else. */
export type Release = () => Promise<void>;

/**
 * Stops the CPU for as long as anybody holds it: a disk that waits for the network, a save, a failure. One turn follows
 * the other, because v86 never reports that it has stopped if it is told to run meanwhile.
 */
export class Brake {
    #holders = 0;
    #turning: Promise<void> = Promise.resolve();

    constructor(private readonly cpu: Pick<Emulator, "run" | "pause">) {}

    /** Resolves when the CPU stands still. */
    async hold(): Promise<Release> {
        this.#holders++;
        await this.#turn();
        let released = false;
        return async () => {
            if (released) return;
            released = true;
            this.#holders--;
            await this.#turn();
        };
    }

    #turn(): Promise<void> {
        const turned = this.#turning.then(() => (this.#holders > 0 ? this.cpu.pause() : this.cpu.run()));
        this.#turning = turned.catch(() => undefined); // the caller gets the error
        return turned;
    }
}
