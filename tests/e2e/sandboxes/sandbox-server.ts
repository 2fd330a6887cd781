/** The real command on a real engine, for one test, which can kill it and start it again at the same address. */
import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, onTestFinished, test as anyTest } from "vitest";
import { GROUP_LABEL } from "../../../src/hosting/sandboxes/drivers/driver";
import { canRunNatively } from "../../../src/machine/native/native-machine";
import { openBrowser, type Browser } from "../../browser/chromium";
import type { LessonPage } from "../../browser/lesson-page";
import { startEngine } from "../../sandboxes/docker-engine";
import { startCli } from "../../sandboxes/server";

/** The engine needs root. */
export const test: ReturnType<typeof anyTest.runIf> = anyTest.runIf(canRunNatively());

export const PATIENCE = { timeout: 120_000 };

/** `joinCode` and `board` are those of `class`, `sandboxUrl` that of `serve`. */
type Printed = Record<"url" | "joinCode" | "board" | "sandboxUrl", string>;

export interface SandboxServer extends Printed {
    /** With SIGKILL. */
    kill(): Promise<void>;
    startAgain(options?: { sandboxes: boolean }): Promise<void>;
    /** The ids of the running sandboxes, sorted. */
    containers(): Promise<string[]>;
}

export function temporaryFolder(): string {
    const folder = mkdtempSync(join(tmpdir(), "drydock-sandboxes-"));
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
    return folder;
}

/** The test fails if one of its pages throws. */
export async function newBrowser(): Promise<Browser> {
    const browser = await openBrowser();
    const complaints: string[] = [];
    browser.context.setDefaultTimeout(PATIENCE.timeout);
    browser.context.on("weberror", error => complaints.push(String(error.error())));
    onTestFinished(async () => {
        await browser.close();
        expect(complaints).toEqual([]);
    });
    return browser;
}

/** Starts an engine for the file's tests. `flags`: those that need --sandboxes. */
export function sandboxServers(): (command: string[], flags?: string[]) => Promise<SandboxServer> {
    let engine: Awaited<ReturnType<typeof startEngine>>;
    beforeAll(async () => void (engine = await startEngine()), 1_800_000);
    afterAll(() => engine?.stop());

    return async (command, flags = []) => {
        const group = `page-${randomBytes(4).toString("hex")}`;
        const env = { DOCKER_HOST: engine.host, DRYDOCK_SANDBOX_SECRET: randomBytes(16).toString("hex") };
        const offered = ["--sandboxes", "docker", "--sandbox-group", group, "--sandbox-pool", "0", ...flags];
        const start = (port: string, more: string[]) =>
            startCli([...command, "--host", "127.0.0.1", "--port", port, ...more], env);
        const list = async (options: string): Promise<string[]> =>
            (await engine.docker("ps", options, "--filter", `label=${GROUP_LABEL}=${group}`))
                .split(/\s+/)
                .filter(Boolean)
                .sort();
        let cli = await start("0", offered);
        onTestFinished(async () => {
            await cli.stop();
            const left = await list("-aq");
            if (left.length === 0) return;
            await engine.docker("stop", ...left);
            await engine.docker("rm", "-fv", ...left);
        });
        const printed = cli.printed as Printed;
        return {
            ...printed,
            kill: () => cli.kill(),
            async startAgain({ sandboxes } = { sandboxes: true }) {
                cli = await start(new URL(printed.url).port, sandboxes ? offered : []);
            },
            containers: () => list("-q"),
        };
    };
}

/** After a restart without a reload. */
export async function freshPrompt({ page, student }: LessonPage): Promise<void> {
    await page.getByText("Engine ready").first().waitFor();
    await page.getByText("Opening a shell.").waitFor({ state: "detached" });
    await expect.poll(() => student.terminalText(), PATIENCE).toMatch(/#$/);
}
