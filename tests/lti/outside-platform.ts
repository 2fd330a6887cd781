/** Runs an LTI platform that others wrote. pip installs it into the cache, once. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { onTestFinished } from "vitest";
import type { RequestOf } from "../../src/classroom/api/routes";
import { run } from "../../src/image/builder/stage-runner/program";
import { silentReporter } from "../../src/image/builder/stage-runner/reporter";
import { defineStage } from "../../src/image/builder/stage-runner/stage";

/** Debian's, to which python3-pip belongs. */
const PYTHON = "/usr/bin/python3";

type Name = "lti1p3platform" | "open-edx";

export interface OutsidePlatform {
    registration: RequestOf<"board/lms/save-platform">;
    url(path: string, query?: Record<string, string>): string;
    get<T>(path: string): Promise<T>;
    /** While it is down, it closes every connection unanswered. Only lti1p3platform. */
    setDown(isDown: boolean): Promise<void>;
}

export interface ReceivedScore {
    userId: string;
    scoreGiven: number;
    comment?: string;
    scoreMaximum: number;
    timestamp: string;
}

export function installPlatform(name: Name): Promise<string> {
    const pins = join(import.meta.dirname, name, "requirements.txt");
    return defineStage(
        { report: silentReporter, signal: new AbortController().signal },
        {
            name,
            code: [],
            inputs: [readFileSync(pins, "utf8"), realpathSync(PYTHON)],
            needs: [],
            async run(stage) {
                const options = ["--only-binary=:all:", "--no-deps", "--no-compile"];
                await run(PYTHON, ["-m", "pip", "install", ...options, "-t", stage.out, "-r", pins], stage);
            },
        },
    ).make();
}

/** `site`: the class server's address. It stops with the test. */
export async function startPlatform(name: Name, site: string, ...more: string[]): Promise<OutsidePlatform> {
    // -S leaves out the system's packages
    const child = spawn(PYTHON, ["-S", join(import.meta.dirname, name, "serve.py"), site, ...more], {
        env: { PYTHONPATH: await installPlatform(name) },
        stdio: ["pipe", "pipe", "inherit"],
    });
    const exited = once(child, "close");
    onTestFinished(async () => void (child.kill(), await exited));
    const lines = createInterface(child.stdout);
    const [line] = await Promise.race([once(lines, "line"), exited]);
    if (typeof line !== "string") throw new Error(`${name} exited with status ${line}`);
    const registration = JSON.parse(line) as OutsidePlatform["registration"];
    const url: OutsidePlatform["url"] = (path, query) => `${registration.issuer}/${path}?${new URLSearchParams(query)}`;
    return {
        registration,
        url,
        get: async <T>(path: string) => (await (await fetch(url(path))).json()) as T,
        async setDown(isDown) {
            child.stdin.write(isDown ? "down\n" : "up\n");
            await once(lines, "line");
        },
    };
}
