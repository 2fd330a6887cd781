/** One VM for a file's tests, so that what they do to it adds up. It starts from the prebuilt checkpoint if there is one. */
import { afterAll, afterEach, beforeAll, expect } from "vitest";
import { openTarget, type OpenTarget } from "../../src/authoring/solve-target";
import { terminalOn, VM } from "../../src/base/hosts";
import { plainText } from "../../src/base/plain-text";
import { playgroundOf } from "../../src/lesson/playground";

/** For `expect.poll`. The limit only catches a hang, and each look costs the guest a second or more. */
export const PATIENCE = { timeout: 600_000, interval: 5_000 };

export interface PlaygroundMachine {
    readonly target: OpenTarget;
    /** Types a line that must succeed into the first terminal, and resolves to its output. */
    sh: (line: string) => Promise<string>;
    /** The same on the VM, where the first terminal is on a host. */
    vm: (line: string) => Promise<string>;
    /** Cleans up. If the test or that fails, prints the output of `diagnose`: the failure may not recur. */
    afterEachTest(diagnose: string, cleanUp: () => Promise<void>): void;
}

export function playgroundMachine(id: string): PlaygroundMachine {
    const lesson = playgroundOf(id)!;
    let target: OpenTarget | undefined;

    beforeAll(async () => {
        target = await openTarget(lesson);
        expect(await target.prepare(lesson.prepare!)).toBeUndefined();
    }, 2_400_000);
    afterAll(() => target?.close());

    const typeInto = (terminal: number) => async (line: string) => {
        const { code, output } = await target!.type(line, terminal);
        const text = plainText(output).trim();
        expect(code, `${line}\n${text}`).toBe(0);
        return text;
    };
    return {
        get target() {
            return target!;
        },
        afterEachTest(diagnose, cleanUp) {
            const report = async () => console.log(await typeInto(terminalOn(VM))(`${diagnose}; uptime; free -m`));
            afterEach(async ({ task }) => {
                if (task.result?.state === "fail") await report();
                await cleanUp().catch(async (thrown: unknown) => {
                    await report();
                    throw thrown;
                });
            }, PATIENCE.timeout);
        },
        sh: typeInto(1),
        vm: typeInto(terminalOn(VM)),
    };
}
