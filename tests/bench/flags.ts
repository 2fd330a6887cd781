/** The options that several of `bench`'s measurements share. Each function throws "cli.usage". */
import { usage } from "../../src/shared/node/usage";

/** The pause before each later step, as a share of that before the first. */
export const STEP_SHARE = 1 / 8;

/** Seconds. */
export function readingOf(flag: string | undefined): number {
    const reading = Number(flag ?? 60);
    if (!Number.isFinite(reading) || reading < 0) throw usage("bench", "--reading takes a number of seconds");
    return reading;
}

export function againstOf(flag: string | undefined): string | undefined {
    if (flag !== undefined && !/^https?:\/\/.+\/$/.test(flag))
        throw usage("bench", "--against takes the address of a page, such as http://localhost:5173/");
    return flag;
}

export function runsOf(flag: string | undefined): number {
    const runs = Number(flag ?? 1);
    if (!Number.isInteger(runs) || runs < 1) throw usage("bench", "--runs takes a whole number, 1 or more");
    return runs;
}
