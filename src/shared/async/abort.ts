import { adviceFor, RUN_AGAIN } from "../advice";
import { DrydockError } from "../errors";
import { msg, type Translatable } from "../i18n/message";

/** Settles as `promise` does, or rejects with the signal's reason as soon as it aborts. */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    if (!signal) return promise;
    return new Promise<T>((resolve, reject) => {
        const onAbort = () => reject(signal.reason);
        // Listen even when the signal has already aborted: otherwise nobody would handle the promise's rejection.
        promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", onAbort));
        if (signal.aborted) onAbort();
        else signal.addEventListener("abort", onAbort, { once: true });
    });
}

/** Resolves after `milliseconds`; rejects with the signal's reason if it aborts first. */
export function delay(milliseconds: number, signal?: AbortSignal): Promise<void> {
    return new Promise((resolve, reject) => {
        if (signal?.aborted) return reject(signal.reason);
        const onAbort = () => {
            clearTimeout(timer);
            reject(signal!.reason);
        };
        const timer = setTimeout(() => {
            signal?.removeEventListener("abort", onAbort);
            resolve();
        }, milliseconds);
        signal?.addEventListener("abort", onAbort, { once: true });
    });
}

/**
 * Runs `work` with a signal that aborts with `signal`, or with `late()` after `milliseconds`. Settles as the work does, or rejects
 * with the reason of the abort at once.
 */
export async function limited<T>(
    work: (signal: AbortSignal) => Promise<T>,
    options: { milliseconds: number; late: () => DrydockError; signal?: AbortSignal | undefined },
): Promise<T> {
    const limit = new AbortController();
    const timer = setTimeout(() => limit.abort(options.late()), options.milliseconds);
    const signal = options.signal ? AbortSignal.any([options.signal, limit.signal]) : limit.signal;
    try {
        return await abortable(work(signal), signal);
    } finally {
        clearTimeout(timer);
    }
}

/** Settles as `promise` does, or rejects with a named error after `milliseconds`. */
export async function within<T>(promise: Promise<T>, milliseconds: number, what: Translatable): Promise<T> {
    const timer = new AbortController();
    const timeout = delay(milliseconds, timer.signal).then(() => {
        throw new DrydockError(
            "base.timeout",
            msg("{source} gave no answer within {seconds} s.", { source: what, seconds: milliseconds / 1000 }),
            adviceFor({
                page: msg("Try again. If it still does not answer, restart the machine."),
                commandLine: `Look whether it waits for something, such as input. ${RUN_AGAIN}`,
            }),
        );
    });
    try {
        return await Promise.race([promise, timeout]);
    } finally {
        timeout.catch(() => undefined); // the losing timer's own abort is no error
        timer.abort();
    }
}

/** Polls until `look` returns something other than undefined. Use it to wait for readiness, never to measure time. */
export async function until<T>(
    look: () => Promise<T | undefined> | T | undefined,
    options: { every: number; timeout: number; what: Translatable; signal?: AbortSignal },
): Promise<T> {
    const end = performance.now() + options.timeout;
    for (;;) {
        options.signal?.throwIfAborted();
        const found = await look();
        if (found !== undefined) return found;
        if (performance.now() > end)
            throw new DrydockError(
                "base.timeout",
                msg("{event} did not happen within {seconds} s.", {
                    event: options.what,
                    seconds: options.timeout / 1000,
                }),
                msg("Try again."),
            );
        await delay(options.every, options.signal);
    }
}
