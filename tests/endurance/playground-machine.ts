/** The VM of a file's tests. */
import { afterEach } from "vitest";
import { terminalOn, VM } from "../../src/shared/domain/hosts";
import { usePlayground, type Playground } from "../machine/playground";

/** For `expect.poll`. The limit only catches a hang, and each look costs the guest a second or more. */
export const PATIENCE = { timeout: 600_000, interval: 5_000 };

export interface PlaygroundMachine extends Playground {
    /** As `sh`, but on the VM: the first terminal may be on a host. */
    vm: (line: string) => Promise<string>;
    /** Cleans up. If the test or that fails, prints the output of `diagnose`: the failure may not recur. */
    afterEachTest(diagnose: string, cleanUp: () => Promise<void>): void;
}

export function playgroundMachine(id: string): PlaygroundMachine {
    const playground = usePlayground(id);
    const vm = (line: string): Promise<string> => playground.sh(line, terminalOn(VM));
    const afterEachTest: PlaygroundMachine["afterEachTest"] = (diagnose, cleanUp) => {
        const report = async () => console.log(await vm(`${diagnose}; uptime; free -m`));
        afterEach(async ({ task }) => {
            if (task.result?.state === "fail") {
                playground.discardAfterTest();
                return report();
            }
            await cleanUp().catch(async (thrown: unknown) => {
                playground.discardAfterTest();
                await report();
                throw thrown;
            });
        }, PATIENCE.timeout);
    };
    return Object.assign(playground, { vm, afterEachTest });
}
