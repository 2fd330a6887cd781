/** The check kind `exec`: runs a program to look at something, in the guest or in a container. Only the author knows whether the program changes something. */
import * as v from "valibot";
import { authored, msg, sentences, type Translatable } from "../../../../shared/i18n/message";
import { DrydockError } from "../../../../shared/errors";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { flag, pattern, text, wanted as looksFor, words } from "../../fields";
import { failer, firstLines, lastLines, pass, shellWords } from "../../outcome";
import { toPattern } from "../../patterns/patterns";
import { runningContainer } from "../../inspect/run-in";

const schema = v.strictObject({
    in: v.optional(
        text("The container to run it in: its name, or the image of a running one. Default: the VM itself."),
    ),
    argv: v.pipe(words("The program and its arguments."), v.minLength(1, "must name a program")),
    code: v.optional(v.pipe(v.number(), v.integer(), v.description("The code it must exit with. Default: 0."))),
    reads: v.optional(
        flag(
            "true: the program changes nothing, so the check may also run by itself after each command. Default: only on Check.",
        ),
    ),
    stdout: v.optional(pattern("A regular expression that its output must match.")),
    stderr: v.optional(pattern("A regular expression that its error output must match.")),
    wanted: looksFor("a number of visitors above 100"),
});

export type ExecSpec = v.InferOutput<typeof schema>;

const failures = {
    "exec.no-container": "The container to run it in does not exist.",
    "exec.not-running": "The container to run it in is not running.",
    "exec.not-found": "There is no such program.",
    "exec.wrong-code": "It exited with a different code.",
    "exec.wrong-output": "Its output is different.",
};
const fail = failer(failures);
const places = { none: "exec.no-container", stopped: "exec.not-running" } as const;

export const exec: CheckKind<ExecSpec> = {
    name: "exec",
    summary: "The exit code and output of a program, run in the VM or in a container.",
    schema,
    failures,
    describe: spec => {
        if (spec.wanted !== undefined) return authored(spec.wanted);
        const program = shellWords(spec.argv);
        return spec.in
            ? msg("the result of `{program}` in {container}", { program, container: spec.in })
            : msg("the result of `{program}`", { program });
    },
    acts: {
        when: "Runs only when the student presses Check, because a program may do anything. With `reads: true` it also runs by itself.",
        with: spec => spec.reads !== true,
        waiting: () => msg("Press Check to test this: it runs a program, so it does not run automatically."),
    },
    run,
};

/** The agent rejects a missing program with an error; a shell and `docker exec` end with a status. */
function asNotFound(thrown: unknown): { stdout: string; stderr: string; code: number } {
    if (thrown instanceof DrydockError && thrown.code === "agent.not-found")
        return { stdout: "", stderr: thrown.message, code: 127 };
    throw thrown;
}

/** With these `docker exec` and shells report that a program does not exist or cannot be run. */
const notFound = [126, 127];

/** Characters of a command that a student can read and type. */
const LONGEST_LINE = 90;

async function run(spec: ExecSpec, context: CheckContext): Promise<CheckResult> {
    const program = shellWords(spec.argv);
    let argv = spec.argv;
    if (spec.in !== undefined) {
        const place = await runningContainer(context, spec.in, places);
        if (typeof place !== "string") return fail(place.code, place.failure);
        argv = ["docker", "exec", place, ...spec.argv];
    }
    const { stdout, stderr, code } = await context
        .exec(argv, { cwd: "/workspace", signal: context.signal })
        .catch(asNotFound);
    const wanted = spec.wanted === undefined ? undefined : authored(spec.wanted);
    const wantedCode = spec.code ?? 0;
    // The student did not run this program: they are told how to see what the check saw.
    const line = spec.in ? `docker exec ${spec.in} ${program}` : program;
    const see = line.length <= LONGEST_LINE && msg("See for yourself with `{command}`.", { command: line });
    const lacking = (...what: Translatable[]): Translatable =>
        sentences(
            ...(wanted ? [msg("This step asks for {wanted}, but the check did not find that.", { wanted })] : what),
            see,
        );
    if (code !== wantedCode) {
        if (notFound.includes(code))
            return fail("exec.not-found", {
                message: spec.in
                    ? msg(
                          "The check tried to run `{program}` in {container}, but there is no such program. Is {container} made from the image that this step asks for?",
                          { program: spec.argv[0]!, container: spec.in },
                      )
                    : msg(
                          "The check tried to run `{program}`, but there is no such program. If you removed it, restarting the VM brings it back.",
                          { program: spec.argv[0]! },
                      ),
                expected: program,
                found: msg("no such program"),
                excerpt: lastLines(stderr || stdout),
            });
        return fail("exec.wrong-code", {
            message: lacking(
                spec.in
                    ? msg("This step checks what `{program}` in {container} does.", { program, container: spec.in })
                    : msg("This step checks what `{program}` does.", { program }),
                wantedCode === 0
                    ? msg("It fails (exit code {code}).", { code })
                    : msg("It exits with code {code}, not {wantedCode}.", { code, wantedCode }),
            ),
            expected: wanted ?? msg("exit code {code}", { code: wantedCode }),
            found: msg("exit code {code}", { code }),
            excerpt: lastLines(stderr || stdout),
        });
    }
    for (const [stream, found] of [
        ["stdout", stdout],
        ["stderr", stderr],
    ] as const) {
        const wantedText = spec[stream];
        if (wantedText !== undefined && !(await toPattern(wantedText)).test(found))
            return fail("exec.wrong-output", {
                message: lacking(wrongOutput(stream, program, spec.in)),
                expected: wanted ?? msg("what the step describes"),
                found: found.trim() === "" ? msg("nothing") : found.trim().split("\n")[0]!,
                excerpt: firstLines(found),
            });
    }
    return pass(wanted ? msg("Found: {wanted}.", { wanted }) : success(spec, program));
}

function wrongOutput(stream: "stdout" | "stderr", program: string, container: string | undefined): Translatable {
    if (stream === "stdout")
        return container
            ? msg("The output of `{program}` in {container} is not what this step asks for. It is shown below.", {
                  program,
                  container,
              })
            : msg("The output of `{program}` is not what this step asks for. It is shown below.", { program });
    return container
        ? msg("The error output of `{program}` in {container} is not what this step asks for. It is shown below.", {
              program,
              container,
          })
        : msg("The error output of `{program}` is not what this step asks for. It is shown below.", { program });
}

function success({ in: container, code = 0, stdout, stderr }: ExecSpec, program: string): Translatable {
    if (stdout !== undefined || stderr !== undefined)
        return container
            ? msg("`{program}` in {container} gives the expected output.", { program, container })
            : msg("`{program}` gives the expected output.", { program });
    if (code === 0)
        return container
            ? msg("`{program}` in {container} succeeds.", { program, container })
            : msg("`{program}` succeeds.", { program });
    return container
        ? msg("`{program}` in {container} exits with code {code}.", { program, container, code })
        : msg("`{program}` exits with code {code}.", { program, code });
}
