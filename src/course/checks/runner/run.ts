/** Runs the checks of a step one after the other: the guest has one processor, and later checks reuse what earlier ones asked. */
import { adviceFor } from "../../../shared/advice";
import { limited } from "../../../shared/async/abort";
import { DrydockError, messageOf, textWithAdviceOf } from "../../../shared/errors";
import { authored, msg, type Translatable } from "../../../shared/i18n/message";
import { inEnglish } from "../../../shared/i18n/translate";
import { isHost, type Host, type Place } from "../../../shared/domain/hosts";
import type { CheckContext, CheckKind, CheckResult, ExpectationResult } from "../check";
import { hindranceOf } from "../explain/blocker";
import { CHECK_LIMIT, STEP_MARGIN } from "../limits";
import { reworded, saying } from "../outcome";
import { checkKinds } from "../registry";

export interface RunningCheck {
    /** From 1. */
    number: number;
    of: number;
    description: Translatable;
}

export interface RunOptions {
    signal?: AbortSignal | undefined;
    /** Milliseconds for one check; if left out, the limit of its kind. */
    timeout?: number;
    /** The student has not pressed Check: checks that may change the guest do not run, and their result is "waiting". */
    readsOnly?: boolean;
    /** The lesson's own sentences, by failure code; each replaces the check's sentence. */
    why?: Readonly<Record<string, string>>;
    /** Called before each check runs. */
    onStart?: ((running: RunningCheck) => void) | undefined;
    /** Called with each result as it arrives. */
    onResult?: (result: ExpectationResult, index: number) => void;
}

/** What a run looks at. The runner adds memo and signal. */
export interface CheckSources extends Omit<CheckContext, "memo" | "signal"> {
    /** What a check on one of the lesson's hosts looks at in place of the VM's. */
    onHost?: (host: Host) => Pick<CheckContext, "docker" | "exec" | "http">;
}

/** The checks to run; `spec` is what the kind's own schema parsed. */
type Expectations = readonly { kind: string; spec: unknown; on?: Place }[];

const limitOf = (kind: CheckKind | undefined, spec: unknown): number => kind?.limit?.(spec) ?? CHECK_LIMIT;

/**
 * Milliseconds after which all checks of a step are given up together: more than each may take, so that each reports
 * its own reason first.
 */
export const stepLimit = (expectations: Expectations): number =>
    expectations.reduce((sum, { kind, spec }) => sum + limitOf(checkKinds.get(kind), spec), STEP_MARGIN);

/**
 * One result for each expectation, in the same order. Does not reject when a check cannot run (its result is then an
 * "error"); rejects with the signal's reason when the signal aborts.
 */
export async function runChecks(
    expectations: Expectations,
    sources: CheckSources,
    options: RunOptions = {},
): Promise<ExpectationResult[]> {
    const memo = createMemo();
    const results: ExpectationResult[] = [];
    for (const { kind: name, spec, on } of expectations) {
        options.signal?.throwIfAborted();
        const kind = checkKinds.get(name);
        const description = kind?.describe(spec) ?? name;
        const describes = inEnglish(description);
        options.onStart?.({ number: results.length + 1, of: expectations.length, description });
        const began = performance.now();
        const result = kind
            ? await runOne(kind, spec, contextOn(on, { ...sources, memo }), options)
            : ({
                  status: "error",
                  code: "checks.unknown-kind",
                  ...saying(msg('There is no check kind "{name}".', { name })),
              } as const);
        const milliseconds = Math.round(performance.now() - began);
        results.push({
            kind: name,
            describes,
            description,
            about: kind?.about && `${kind.about(spec)}${on ? ` on ${on}` : ""}`,
            result: withReason(result, options.why),
            milliseconds,
        });
        options.onResult?.(results.at(-1)!, results.length - 1);
    }
    return results;
}

type Context = CheckSources & Pick<CheckContext, "memo">;

function contextOn(on: Place | undefined, context: Context): Context {
    if (on === undefined || !isHost(on) || !context.onHost) return context;
    return { ...context, ...context.onHost(on), memo: (key, ask) => context.memo(`${on} ${key}`, ask) };
}

/** Kinds that look at nothing which a command of the terminal makes. */
const unhindered = ["answer", "file"];

async function runOne(kind: CheckKind, spec: unknown, context: Context, options: RunOptions): Promise<CheckResult> {
    if (options.readsOnly && kind.acts?.with(spec))
        return {
            status: "waiting",
            ...saying(kind.acts.waiting(spec)),
        };
    const timeout = options.timeout ?? limitOf(kind, spec);
    const late = () =>
        new DrydockError(
            "checks.timeout",
            msg("The check gave no result within {seconds} s.", { seconds: timeout / 1000 }),
            adviceFor({
                page: msg("Wait until the command in the terminal has exited, then check again."),
                commandLine: "Find out what keeps the VM busy, or make the check cheaper.",
            }),
        );
    try {
        const result = await limited(signal => kind.run(spec, { ...context, signal }), {
            milliseconds: timeout,
            late,
            signal: options.signal,
        });
        return (result.status === "fail" && !unhindered.includes(kind.name) && hindranceOf(context)) || result;
    } catch (thrown) {
        options.signal?.throwIfAborted();
        return toError(thrown);
    }
}

function toError(thrown: unknown): CheckResult {
    if (thrown instanceof DrydockError)
        return { status: "error", code: thrown.code, ...saying(textWithAdviceOf(thrown)) };
    return {
        status: "error",
        code: "checks.broken",
        ...saying(msg("The check itself failed: {reason}. Check again.", { reason: messageOf(thrown) })),
    };
}

function withReason(result: CheckResult, why: RunOptions["why"]): CheckResult {
    const reason = result.status === "fail" ? why?.[result.code] : undefined;
    return reason === undefined ? result : reworded(result, authored(reason));
}

/** A question that failed is asked again: by then the engine may answer. */
export function createMemo(): CheckContext["memo"] {
    const known = new Map<string, Promise<unknown>>();
    return <T>(key: string, ask: () => Promise<T>): Promise<T> => {
        const before = known.get(key);
        if (before) return before as Promise<T>;
        const asked = ask();
        known.set(key, asked);
        asked.catch(() => known.delete(key));
        return asked;
    };
}
