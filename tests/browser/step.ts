/**
 * Named steps for a test whose parts build on each other. As separate tests, they could be neither selected with `-t`
 * nor shuffled.
 */
import { messageOf } from "../../src/shared/errors";

/** Milliseconds, for a test that takes a whole lesson. It only catches hangs: each wait in a step has a limit of its own. */
export const WHOLE_LESSON = 3_600_000;

/** Logs the step's start, so that a timeout can be placed, and names the step if it fails. */
export async function step(name: string, body: () => unknown): Promise<void> {
    console.log(`${new Date().toISOString().slice(11, 19)} ${name}`);
    try {
        await body();
    } catch (cause) {
        throw new Error(`Step "${name}" failed: ${messageOf(cause)}`, { cause });
    }
}
