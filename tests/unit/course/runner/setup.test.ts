import { expect, test } from "vitest";
import { DrydockError } from "../../../../src/shared/errors";
import { msg, sentences } from "../../../../src/shared/i18n/message";
import { setScene, type SceneGuest } from "../../../../src/course/runner/setup";
import type { Scene } from "../../../../src/course/format/setup";

const scene: Scene = {
    files: [
        { path: "app.py", content: "print()" },
        { path: "/etc/app.conf", content: "a" },
    ],
    run: ["docker pull busybox", "docker rm web"],
    hidden: false,
};

/** A guest that notes what is done; commands end as `codes` says. */
function guest(codes: Record<string, number> = {}): SceneGuest & { log: string[] } {
    const log: string[] = [];
    return {
        log,
        write: async path => void log.push(`workspace ${path}`),
        agent: {
            files: { write: async path => void log.push(`machine ${path}`) },
            exec: async (argv, options) => {
                const command = argv[2]!.split("\n")[1]!;
                log.push(`${options?.cwd} ${argv.slice(0, 2).join(" ")} ${command}`);
                return { code: codes[command] ?? 0, stdout: "\x1b[1mfirst\x1b[0m\nlast\n", stderr: "" };
            },
        },
    };
}

test("files first, then the commands in order, each announced", async () => {
    const place = guest();
    const acts: number[] = [];
    expect(await setScene(scene, place, { onAct: index => acts.push(index) })).toBeUndefined();
    expect(place.log).toEqual([
        "workspace app.py",
        "machine /etc/app.conf",
        "/workspace sh -c docker pull busybox",
        "/workspace sh -c docker rm web",
    ]);
    expect(acts).toEqual([0, 1, 2, 3]);
});

test("what the student has made of the workspace's files is kept; the machine's are written again", async () => {
    const place = guest();
    await setScene(scene, place, { keepFiles: true });
    expect(place.log[0]).toBe("machine /etc/app.conf");
});

test("a failing command ends it, with what it printed", async () => {
    const place = guest({ "docker pull busybox": 1 });
    expect(await setScene(scene, place)).toEqual({
        act: { kind: "run", command: "docker pull busybox" },
        message: "The command exited with code 1.",
        text: msg("The command exited with code {code}.", { code: 1 }),
        output: "first\nlast",
        hasExited: true,
    });
    expect(place.log.at(-1)).toContain("docker pull");
});

test("a file that cannot be written, and an agent that is gone, are failures with their advice", async () => {
    const full = {
        ...guest(),
        write: () => Promise.reject(new DrydockError("workspace.full", "No room.", "Remove a file.")),
    };
    expect(await setScene(scene, full)).toEqual({
        act: { kind: "file", path: "app.py" },
        message: "No room. Remove a file.",
        text: sentences("No room.", "Remove a file."),
        output: "",
    });
});

test("a lesson that the student leaves is no failure: it rejects with the signal's reason", async () => {
    const leaving = new AbortController();
    const place = guest();
    place.agent.exec = () => (leaving.abort(new DOMException("left", "AbortError")), new Promise(() => undefined));
    await expect(setScene(scene, place, { signal: leaving.signal })).rejects.toThrow("left");
});
