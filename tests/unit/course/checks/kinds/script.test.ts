import * as v from "valibot";
import { describe, expect, test } from "vitest";
import { DrydockError } from "../../../../../src/shared/errors";
import { authored, msg } from "../../../../../src/shared/i18n/message";
import { runChecks, stepLimit } from "../../../../../src/course/checks/runner/run";
import { script } from "../../../../../src/course/checks/kinds/script/script";
import { sourcesOf, type World } from "../fakes";

const name = "a backup of the database";
const spec = (fields: Record<string, unknown> = {}) =>
    v.parse(script.schema, { name, run: "test -f dump.sql", ...fields });
const look = async (world: World, fields: Record<string, unknown> = {}) =>
    (await runChecks([{ kind: "script", spec: spec(fields) }], sourcesOf(world)))[0]!.result;

const ends = (code: number, stdout = "", stderr = ""): World => ({
    containers: [{ name: "web" }, { name: "old", state: "exited" }],
    exec: () => ({ code, stdout, stderr }),
});

test("runs with sh in the machine, or in the container that has the name", async () => {
    const ran: string[][] = [];
    const world: World = { containers: [{ name: "web" }], exec: argv => (ran.push(argv), {}) };
    expect(await look(world)).toEqual({
        status: "pass",
        message: `Found: ${name}.`,
        texts: { message: msg("Found: {wanted}.", { wanted: authored(name) }) },
    });
    await look(world, { in: "web" });
    expect(ran).toEqual([
        ["sh", "-c", "test -f dump.sql"],
        ["docker", "exec", "id-web", "sh", "-c", "test -f dump.sql"],
    ]);
});

test.each<[string, World, Record<string, unknown>]>([
    [
        "its last line is the reason",
        ends(1, "a\nb\nThe dump is empty.\n"),
        { message: "The dump is empty.", excerpt: "a\nb" },
    ],
    [
        "error output counts if there is no other",
        ends(3, "\n", "dump.sql: no such file\n"),
        { message: "dump.sql: no such file", found: "not found (exit code 3)" },
    ],
    ["and only then", ends(1, "Make a dump.\n", "+ noise\n"), { message: "Make a dump." }],
    [
        "without a word the check says what it looked for",
        ends(1),
        {
            message: `This step asks for ${name}, but the check did not find that. Read the step's instructions again.`,
            expected: name,
        },
    ],
    ["colours and control characters are taken out", ends(1, "\x1b[31mNo dump\x07\x1b[0m\r\n"), { message: "No dump" }],
])("%s", async (_, world, result) => {
    expect(await look(world)).toMatchObject({ status: "fail", code: "script.failed", ...result });
});

test("a reason is cut where it is no sentence any more", async () => {
    const result = await look(ends(1, "x".repeat(5_000)));
    expect(result).toMatchObject({ message: `${"x".repeat(400)}…` });
});

const refused =
    'OCI runtime exec failed: exec failed: unable to start container process: exec: "sh": executable file not found in $PATH: unknown';
test.each<[string, World, string, string | undefined]>([
    ["no such container", ends(0), "script.no-container", "db"],
    ["a container that has ended", ends(0), "script.not-running", "old"],
    ["no shell in the container, said on either stream", ends(127, refused), "script.cannot-start", "web"],
    ["no shell in the container", ends(126, "", refused), "script.cannot-start", "web"],
    [
        "the engine refuses",
        ends(1, "", "Error response from daemon: Container web is paused"),
        "script.cannot-start",
        "web",
    ],
    [
        "a mistake, in dash's words",
        ends(2, "", 'sh: 3: Syntax error: "fi" unexpected'),
        "script.cannot-start",
        undefined,
    ],
    [
        "a mistake, in busybox' words",
        ends(2, "", "sh: syntax error: unterminated quoted string"),
        "script.cannot-start",
        "web",
    ],
    [
        "a mistake, in bash's words",
        ends(2, "", "sh: -c: line 2: syntax error: unexpected end of file"),
        "script.cannot-start",
        "web",
    ],
    // the script ran, and what it started was missing or refused
    ["a program that is not there", ends(127, "", "sh: 1: jq: not found"), "script.failed", undefined],
    [
        "docker's own words in the machine",
        ends(1, "", "Error response from daemon: No such container: db"),
        "script.failed",
        undefined,
    ],
])("%s: %s", async (_, world, code, container) => {
    expect(await look(world, container === undefined ? {} : { in: container })).toMatchObject({ status: "fail", code });
});

test("a shell that cannot be started at all", async () => {
    const world = {
        exec: () => {
            throw new DrydockError("agent.not-found", "There is no sh.", "");
        },
    };
    expect(await look(world)).toMatchObject({ code: "script.cannot-start", excerpt: "There is no sh." });
});

describe("time", () => {
    const never = { ...sourcesOf({}), exec: () => new Promise<never>(() => undefined) };

    test("a script that does not end is given up, with a code of its own", async () => {
        const [{ result } = {}] = await runChecks([{ kind: "script", spec: { ...spec(), timeout: 0.01 } }], never);
        expect(result).toMatchObject({ status: "fail", code: "script.timeout" });
    });

    test("the program in the guest is ended with it", async () => {
        let signal: AbortSignal | undefined;
        const sources = {
            ...never,
            exec: (_: string[], options?: { signal?: AbortSignal }) => {
                signal = options?.signal;
                return new Promise<never>(() => undefined);
            },
        };
        await runChecks([{ kind: "script", spec: { ...spec(), timeout: 0.01 } }], sources);
        expect(signal?.aborted).toBe(true);
    });

    test("the step waits longer than the script may take, so that the reason arrives", () => {
        expect(stepLimit([{ kind: "script", spec: spec({ timeout: 300 }) }])).toBeGreaterThan(300_000);
    });

    test("a student who leaves ends it without a verdict", async () => {
        const leaving = new AbortController();
        const running = runChecks([{ kind: "script", spec: spec() }], never, { signal: leaving.signal });
        leaving.abort(new DOMException("gone", "AbortError"));
        await expect(running).rejects.toThrow("gone");
    });
});

test("runs by itself only if it says that it reads", async () => {
    const [{ result: acting } = {}] = await runChecks([{ kind: "script", spec: spec() }], sourcesOf({}), {
        readsOnly: true,
    });
    expect(acting).toMatchObject({ status: "waiting" });
    const reading = [{ kind: "script", spec: spec({ reads: true }) }];
    expect((await runChecks(reading, sourcesOf({}), { readsOnly: true }))[0]!.result.status).toBe("pass");
});

test.each([
    ["no name", { name: undefined }],
    ["an empty name", { name: " " }],
    ["a name of two lines", { name: "a\nb" }],
    ["an empty script", { run: "" }],
    ["a timeout that is too long", { timeout: 301 }],
    ["a scratch run in a container", { scratch: "files", in: "web" }],
    ["a scratch run that says it only reads", { scratch: "compose", reads: true }],
    ["a field that does not exist", { argv: ["sh"] }],
])("%s is a mistake", (_, fields) => {
    expect(v.safeParse(script.schema, { name, run: "true", ...fields }).success).toBe(false);
});
