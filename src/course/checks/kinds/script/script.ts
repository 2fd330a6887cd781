/**
 * The check kind `script`: shell that the lesson's author wrote. Its exit code is the verdict and its last line the
 * reason, so that an author can say what is wrong in words of their own.
 */
import * as v from "valibot";
import type { ExecOptions } from "../../../../machine/agent/agent";
import { limited } from "../../../../shared/async/abort";
import { DrydockError } from "../../../../shared/errors";
import { authored, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { flag, text } from "../../fields";
import { LONGEST_WAIT_SECONDS, SCRIPT_SECONDS, scriptLimit } from "../../limits";
import { failer, lastLines, pass } from "../../outcome";
import { runningContainer } from "../../inspect/run-in";
import { inScratch, SCRATCH_MARGIN } from "../../scratch/scratch";

const fields = v.strictObject({
    name: v.pipe(
        v.string(),
        v.trim(),
        v.nonEmpty("must not be empty"),
        v.regex(/^[^\n]*$/, "must be one line"),
        v.description('What it looks for, in the student\'s words: "a backup of the database". The student reads it.'),
    ),
    run: text(
        "The script, for `sh`. It runs in the workspace folder, or in the container's own working folder. Exit code 0 passes. With any other, the last line that it prints (of its output, or of its error output if there is no other) is the reason that the student reads, and the lines before that are shown below it.",
    ),
    helpers: v.optional(
        text(
            "A shell file in prepare/ that runs before the script, in the same shell. It is sent with the check, so the student cannot change it.",
        ),
    ),
    texts: v.optional(
        v.pipe(
            v.record(
                v.pipe(v.string(), v.regex(/^[a-z][a-z0-9_]*$/, "must be a shell variable's name in lower case")),
                text(""),
            ),
            v.description(
                "Shell variables, each holding the text of a file in prepare/: `{ original: app.py }`. They are sent with the check too.",
            ),
        ),
    ),
    in: v.optional(
        text("The container to run it in: its name, or the image of a running one. Default: the VM itself."),
    ),
    timeout: v.optional(
        v.pipe(
            v.number(),
            v.minValue(1, "must be 1 or more"),
            v.maxValue(LONGEST_WAIT_SECONDS, `must be ${LONGEST_WAIT_SECONDS} or less`),
            v.description(`Seconds after which the script is killed. Default: ${SCRIPT_SECONDS}.`),
        ),
        SCRIPT_SECONDS,
    ),
    reads: v.optional(
        flag(
            "true: the script changes nothing, so the check may also run by itself after each command. Default: only on Check.",
        ),
    ),
    scratch: v.optional(
        v.pipe(
            v.picklist(["files", "compose"]),
            v.description(
                "`files`: the script runs in a copy of the workspace, only on Check. `$SCRATCH` is a name: containers, images, volumes and networks whose names begin with it are removed afterwards, and other checks do not see them. `compose`: in addition, plain `docker compose` acts on a separate project `$SCRATCH`, resolved from the student's files before the script starts, with its own networks, volumes and built images and without published ports.",
            ),
        ),
    ),
});

const schema = v.pipe(
    fields,
    v.check(
        spec => spec.scratch === undefined || (spec.in === undefined && spec.reads !== true),
        "`scratch` cannot be combined with `in` or `reads: true`",
    ),
);

export type ScriptSpec = v.InferOutput<typeof schema>;

const failures = {
    "script.failed": "The script exited with a code other than 0; its last line is the reason.",
    "script.timeout": "The script did not finish in time.",
    "script.no-container": "The container to run it in does not exist.",
    "script.not-running": "The container to run it in is not running.",
    "script.cannot-start": "The script could not start: its container has no shell, or `sh` cannot read it.",
    "script.bad-compose-file": "With `scratch: compose`: Compose rejects the student's files, or finds none.",
};
const fail = failer(failures);
const places = { none: "script.no-container", stopped: "script.not-running" } as const;

export const script: CheckKind<ScriptSpec> = {
    name: "script",
    summary: "A shell script of yours, run in the VM or in a container; its last line is the student's reason.",
    schema,
    failures,
    describe: spec => authored(spec.name),
    acts: {
        when: "Runs only when the student presses Check, because a script may do anything. With `reads: true` it also runs by itself.",
        with: spec => spec.reads !== true,
        waiting: spec =>
            spec.scratch === undefined
                ? msg("Press Check to test this: it runs a script, so it does not run automatically.")
                : msg("Press Check to test this: it tries out a copy of your files, so it does not run automatically."),
    },
    limit: spec => scriptLimit(spec.timeout) + (spec.scratch === undefined ? 0 : SCRATCH_MARGIN),
    run,
};

async function run(spec: ScriptSpec, context: CheckContext): Promise<CheckResult> {
    // a lesson's parser has moved these files into `run`; a check that is piped into try-check has no lesson
    if ((spec.helpers ?? spec.texts) !== undefined)
        throw new DrydockError(
            "checks.no-lesson",
            "`helpers` and `texts` work only in a lesson's checks.",
            "Add the check to a step, and try that step.",
        );
    if (spec.scratch === undefined) return runScript(spec, { cwd: "/workspace" }, context);
    return inScratch(spec.scratch, context, {
        run: place => runScript(spec, place, context),
        rejected: said =>
            fail("script.bad-compose-file", {
                message: msg(
                    "Compose cannot load your project; its message is below. Fix that and save, then check again. `docker compose config` shows the same message.",
                ),
                expected: msg("a valid Compose project"),
                found: msg("an error from Compose"),
                excerpt: said,
            }),
    });
}

async function runScript(spec: ScriptSpec, options: ExecOptions, context: CheckContext): Promise<CheckResult> {
    let argv = ["sh", "-c", spec.run];
    if (spec.in !== undefined) {
        const place = await runningContainer(context, spec.in, places);
        if (typeof place !== "string") return fail(place.code, place.failure);
        argv = ["docker", "exec", place, ...argv];
    }
    const wanted = authored(spec.name);
    const container = spec.in;
    const cannotStart = (found: Translatable, excerpt: string) =>
        fail("script.cannot-start", {
            message: sentences(
                container === undefined
                    ? msg("The script that looks for {wanted} could not start.", { wanted })
                    : msg("The script that looks for {wanted} could not start in {container}.", { wanted, container }),
                msg("Send the message below to the lesson's author."),
            ),
            expected: wanted,
            found,
            excerpt,
        });
    const late = () =>
        new DrydockError("script.timeout", msg("The script did not finish in time."), msg("Check again."));
    try {
        const ended = await limited(signal => context.exec(argv, { ...options, signal }), {
            milliseconds: spec.timeout * 1_000,
            late,
            signal: context.signal,
        });
        if (ended.code === 0) return pass(msg("Found: {wanted}.", { wanted }));
        const printed = { stdout: plain(ended.stdout), stderr: plain(ended.stderr) };
        const refusal = notStarted({ ...printed, code: ended.code }, spec.in !== undefined);
        if (refusal !== undefined)
            return cannotStart(refusal, lastLines(`${printed.stdout}\n${printed.stderr}`.trim()));
        const { reason, before } = reasonOf(printed);
        return fail("script.failed", {
            message:
                reason !== undefined
                    ? authored(reason)
                    : msg(
                          "This step asks for {wanted}, but the check did not find that. Read the step's instructions again.",
                          { wanted },
                      ),
            expected: wanted,
            found: msg("not found (exit code {code})", { code: ended.code }),
            excerpt: before,
        });
    } catch (thrown) {
        if (!(thrown instanceof DrydockError)) throw thrown;
        if (thrown.code === "agent.not-found") return cannotStart(msg("no shell"), thrown.message);
        if (thrown.code !== "script.timeout") throw thrown;
        return fail("script.timeout", {
            message: sentences(
                container === undefined
                    ? msg("Looking for {wanted} took longer than {seconds} s.", { wanted, seconds: spec.timeout })
                    : msg("Looking for {wanted} in {container} took longer than {seconds} s.", {
                          wanted,
                          container,
                          seconds: spec.timeout,
                      }),
                msg("Wait until nothing else is running, then check again."),
            ),
            expected: wanted,
            found: msg("no result within {seconds} s", { seconds: spec.timeout }),
        });
    }
}

/** Why nothing of the script ran; undefined if it did run. A mistake in the syntax is found before anything runs. */
function notStarted(
    { stdout, stderr, code }: { stdout: string; stderr: string; code: number },
    inContainer: boolean,
): Translatable | undefined {
    if (code === 2 && /^(?:\S*\/)?sh: (?:-c: )?(?:line )?(?:\d+: )?syntax error/i.test(stderr))
        return msg("a mistake in the script");
    if (!inContainer) return undefined;
    // docker writes the runtime's refusal to either stream, and its own to the second
    if (/^OCI runtime exec failed/.test(stdout) || /^OCI runtime exec failed/.test(stderr)) return msg("no shell");
    return stdout === "" && /^Error response from daemon/.test(stderr)
        ? msg("no process can start there now")
        : undefined;
}

/** Characters of a reason: more is not a sentence. */
const LONGEST_REASON = 400;

/** `before`: what was printed ahead of the reason. */
function reasonOf({ stdout, stderr }: { stdout: string; stderr: string }): {
    reason: string | undefined;
    before: string | undefined;
} {
    const lines = (stdout === "" ? stderr : stdout).split("\n");
    const last = lines.pop()!.trim();
    const reason = last.length > LONGEST_REASON ? `${last.slice(0, LONGEST_REASON)}…` : last;
    return { reason: reason === "" ? undefined : reason, before: lastLines(lines.join("\n").trim()) || undefined };
}

/** Without colours and other control characters, which a page cannot show. */
const plain = (text: string) =>
    text
        .replace(/\x1b\[[0-9;?]*[A-Za-z]/g, "")
        .replace(/[^\P{Cc}\n\t]/gu, "")
        .trim();
