import { deferred } from "../../../shared/async/deferred";

/** Milliseconds. An engine that has not asked again by then does not come any more. */
const PATIENCE = 12_000;

/**
 * An engine that hears from the mirror that an image is missing asks Docker Hub itself, over four connections with TLS:
 * 300 million instructions of the emulated processor. When Compose pulls several such images at once, no handshake ends
 * within the engine's ten seconds, and the student reads of that instead of the images. So these images take turns.
 */
export class AskedAgain {
    #last: Promise<void> = Promise.resolve();
    readonly #ends = new Map<string, () => void>();

    /** Call it before the mirror refuses the image. Resolves when the engine may ask Docker Hub for it. */
    async turn({ headers, signal }: Request, image: string): Promise<void> {
        if (!headers.get("User-Agent")?.startsWith("docker/")) return;
        const before = this.#last;
        const { promise, resolve } = deferred<void>();
        this.#last = promise;
        await before;
        const end = () => {
            clearTimeout(timer);
            this.#ends.delete(image);
            resolve();
        };
        const timer = setTimeout(end, PATIENCE);
        if (signal.aborted) end();
        else this.#ends.set(image, end);
    }

    /** Docker Hub has refused the image. */
    done(image: string): void {
        this.#ends.get(image)?.();
    }
}
