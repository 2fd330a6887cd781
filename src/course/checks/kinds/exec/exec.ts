/** The check kind `exec`: runs a program to look at something, in the guest or in a container. Only the author knows whether the program changes something. */
import * as v from "valibot";
import { msg } from "../../../../shared/i18n/message";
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
    describe: spec => spec.wanted ?? `the result of \`${shellWords(spec.argv)}\`${spec.in ? ` in ${spec.in}` : ""}`,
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
    const where = spec.in ? ` in ${spec.in}` : "";
    const wantedCode = spec.code ?? 0;
    // The student did not run this program: they are told how to see what the check saw.
    const line = spec.in ? `docker exec ${spec.in} ${program}` : program;
    const see = line.length > LONGEST_LINE ? "" : ` See for yourself with \`${line}\`.`;
    const lacking = (what: string) =>
        `${spec.wanted ? `This step asks for ${spec.wanted}, but the check did not find that.` : what}${see}`;
    if (code !== wantedCode) {
        if (notFound.includes(code))
            return fail("exec.not-found", {
                message: `The check tried to run \`${spec.argv[0]}\`${where}, but there is no such program. ${spec.in ? `Is ${spec.in} made from the image that this step asks for?` : "If you removed it, restarting the VM brings it back."}`,
                expected: program,
                found: "no such program",
                excerpt: lastLines(stderr || stdout),
            });
        return fail("exec.wrong-code", {
            message: lacking(
                `This step checks what \`${program}\`${where} does. ${wantedCode === 0 ? `It fails (exit code ${code}).` : `It exits with code ${code}, not ${wantedCode}.`}`,
            ),
            expected: spec.wanted ?? `exit code ${wantedCode}`,
            found: `exit code ${code}`,
            excerpt: lastLines(stderr || stdout),
        });
    }
    for (const [name, wantedText, found] of [
        ["output", spec.stdout, stdout],
        ["error output", spec.stderr, stderr],
    ] as const)
        if (wantedText !== undefined && !(await toPattern(wantedText)).test(found))
            return fail("exec.wrong-output", {
                message: lacking(
                    `The ${name} of \`${program}\`${where} is not what this step asks for. It is shown below.`,
                ),
                expected: spec.wanted ?? "what the step describes",
                found: found.trim() === "" ? "nothing" : found.trim().split("\n")[0]!,
                excerpt: firstLines(found),
            });
    if (spec.wanted) return pass(`Found: ${spec.wanted}.`);
    return pass(
        spec.stdout === undefined && spec.stderr === undefined
            ? `\`${program}\`${where} ${wantedCode === 0 ? "succeeds" : `exits with code ${wantedCode}`}.`
            : `\`${program}\`${where} gives the expected output.`,
    );
}
