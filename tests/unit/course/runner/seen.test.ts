import { expect, test } from "vitest";
import type { CheckSources } from "../../../../src/course/checks/runner/run";
import { noted, type Seen } from "../../../../src/course/runner/seen";

const sources = {
    docker: {
        containers: {
            inspect: (name: string) => Promise.resolve(name === "web" ? { name, state: "exited" } : undefined),
        },
    },
    workspace: { read: () => Promise.reject(new Error("no such file")) },
    exec: () => Promise.resolve({ code: 3, stdout: new TextEncoder().encode("out"), stderr: "" }),
    http: () => Promise.resolve(new Response("hello", { status: 200 })),
    commands: [{ command: "docker ps", code: 0, at: 1, terminal: 1 }],
    running: [],
    events: [],
    missedImages: [],
    answers: new Map([["code", "0"]]),
} as unknown as CheckSources;

test("what a check asks is noted with its answer; what it does not ask is not", async () => {
    const seen: Seen[] = [];
    const { docker, workspace, exec, http, commands, answers } = noted(sources, seen);
    await docker.containers.inspect("web", new AbortController().signal);
    expect(await docker.containers.inspect("other")).toBeUndefined();
    await expect(workspace.read("app.py")).rejects.toThrow("no such file");
    await exec(["sh", "-c", "echo 'hi'"]);
    const response = await http({ network: "tcp", host: "127.0.0.1", port: 8000 }, new Request("http://localhost/x"));
    expect(await response.text()).toBe("hello");
    expect(commands.some(({ command }) => command === "docker ps")).toBe(true);
    expect(answers.get("code")).toBe("0");
    expect(seen.map(({ asked }) => asked)).toEqual([
        'docker.containers.inspect("web")',
        'docker.containers.inspect("other")',
        'workspace.read("app.py")',
        `run sh -c 'echo '\\''hi'\\'''`,
        "GET /x (port 8000)",
        "commands in the terminals",
        "answers to questions",
    ]);
    expect(seen[0]!.answer).toContain('"state": "exited"');
    expect(seen[1]!.answer).toBe("(there is none)");
    expect(seen[2]!.answer).toBe("failed: no such file");
    expect(seen[3]!.answer).toContain('"stdout": "out"');
    expect(seen[4]!.answer).toMatch(/^200 .*hello$/s);
});
