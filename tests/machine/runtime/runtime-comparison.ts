/** A guest in which the same command is given to Drydock's runtime and to runc, whose words and numbers everybody else has. */
import { expect, test } from "vitest";
import { PREPARATION, type Decider, type Row } from "./exit-code-rows";
import { nativeIfPossible, startMachine, type StartedMachine } from "../machine";

export const RUNTIMES = ["drydock", "runc"] as const;
export type Runtime = (typeof RUNTIMES)[number];

interface Outcome {
    code: number;
    /** The first line on standard error, or on standard output when that is empty. */
    said: string;
    /** Of the container, if there is one: status, exit status, error. */
    state: string;
}

/** Puts a script in front of runc that logs its calls: equal outcomes prove nothing if runc produced both. */
const LOG_RUNC = `mv /usr/sbin/runc /usr/sbin/runc.real
printf '#!/bin/sh\\necho "$*" >>/run/runc-calls\\nexec /usr/sbin/runc.real "$@"\\n' >/usr/sbin/runc
chmod +x /usr/sbin/runc; : >/run/runc-calls`;

const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;

/** Without what differs from container to container. */
export function comparable(text: string): string {
    return text
        .replace(/\x1b\[\d*m/g, "")
        .replace(/\/(overlay2|executor)\/[0-9a-z]+/g, "/$1/ID")
        .replace(/tini \(\d+\)/, "tini (PID)")
        .trimEnd();
}

export interface Watched<Result> {
    result: Result;
    runcRan: boolean;
}

/** Both runtimes had the same result, and `by` produced ours. */
export function expectSame<Result>(ours: Watched<Result>, oracle: Watched<Result>, by: Decider): void {
    expect(ours.result).toEqual(oracle.result);
    expect({ ours: ours.runcRan, oracle: oracle.runcRan }, "whether runc ran").toEqual({
        ours: by === "runc",
        oracle: by !== "engine",
    });
}

export class Comparison {
    private constructor(private readonly machine: StartedMachine) {}

    /**
     * With the images of `PREPARATION`. Natively where crun can run on this kernel: a minute instead of twenty for all
     * rows. Where it cannot, Drydock's runtime falls back to runc, so the emulator is used.
     */
    static async start({ native = nativeIfPossible } = {}): Promise<Comparison> {
        const machine = await startMachine({ native });
        const comparison = new Comparison(machine);
        try {
            await machine.engineReady();
            await comparison.sh(LOG_RUNC);
            if (!native || (await comparison.crunRuns())) {
                await comparison.sh(PREPARATION);
                return comparison;
            }
        } catch (thrown) {
            await machine.stop();
            throw thrown;
        }
        await machine.stop();
        console.warn("crun cannot run on this kernel. Comparing the runtimes in the emulator, which is much slower.");
        return Comparison.start({ native: false });
    }

    private async crunRuns(): Promise<boolean> {
        await this.sh("docker run --rm busybox true");
        return (await this.takeRuncCalls()).length === 0;
    }

    stop(): Promise<void> {
        return this.machine.stop();
    }

    /** The calls of runc that start a process, since this was last asked. */
    async takeRuncCalls(): Promise<string[]> {
        const calls = await this.sh("cat /run/runc-calls; : >/run/runc-calls");
        return calls.split("\n").filter(call => / (create|run|exec) /.test(` ${call} `));
    }

    /** The result of `work`, and whether runc had a part in it. */
    async watched<Result>(work: () => Promise<Result>): Promise<Watched<Result>> {
        await this.takeRuncCalls();
        const result = await work();
        return { result, runcRan: (await this.takeRuncCalls()).length > 0 };
    }

    /** Runs the lines with bash; fails with what they wrote unless they end well. */
    async sh(lines: string): Promise<string> {
        const { stdout, stderr, code } = await this.machine.agent.exec([
            "bash",
            "-c",
            `export HOME=/root DOCKER_CLI_HINTS=false BUILDKIT_PROGRESS=plain\n${lines}`,
        ]);
        expect(code, `${lines}\n${stdout}${stderr}`).toBe(0);
        return stdout;
    }

    /** The command in a shell of its own, with `$n` a new container's name; the container is removed afterwards. */
    async outcome(runtime: Runtime, command: string): Promise<Outcome> {
        const text = await this.sh(`cd "$(mktemp -d)"
            n=row rt=${runtime} timeout 60 bash -c ${quote(command)} </dev/null >out 2>err
            code=$?; [ -s err ] || mv out err
            printf '%s\\037%s' $code "$(head -n 1 err)"`);
        const [code, said] = text.split("\x1f") as [string, string];
        return { code: Number(code), said: comparable(said), state: comparable(await this.stateOfRow()) };
    }

    /** By the engine's own interface: a start of its client costs as much as a container's. */
    private async stateOfRow(): Promise<string> {
        const row = await this.machine.docker.containers.inspect("row");
        if (!row) return "";
        await this.sh("curl -fsS --unix-socket /var/run/docker.sock -X DELETE 'http://engine/containers/row?force=1'");
        return `${row.state} ${row.exitCode} ${row.error}`;
    }
}

/** One test for each row. */
export function compare(comparison: () => Comparison, rows: readonly Row[]): void {
    test.each(rows.map(row => [row.what, row.code, row] as const))("%s: %i", async (_, code, { command, by }) => {
        const guest = comparison();
        const outcome = (runtime: Runtime) => guest.watched(() => guest.outcome(runtime, command));
        const ours = await outcome("drydock");
        expectSame(ours, await outcome("runc"), by);
        expect(ours.result.code).toBe(code);
    });
}
