/**
 * The check kind `history`: what really happened in a cluster of labstore nodes. The nodes record every read and write,
 * and `labctl check` judges the record, so the verdict does not hang on what a terminal showed.
 */
import * as v from "valibot";
import { authored, list, msg, sentences, type Message, type Translatable } from "../../../../shared/i18n/message";
import type { CheckContext, CheckKind, CheckResult } from "../../check";
import { count, flag, text } from "../../fields";
import { type Deed, deedSchema, isKind, readCluster, type Judgement, type Verdict } from "./record";
import { type Fail, failer, lastLines, pass } from "../../outcome";
import { runningContainer } from "../../inspect/run-in";

const schema = v.strictObject({
    in: v.optional(
        text("A container with a node that can reach the others: its name, or the image of a running one."),
        "labstore:1",
    ),
    key: v.optional(text("Only what happened to this key. Default: all keys.")),
    stale: v.optional(
        flag("false: no read missed a write that was confirmed before it began. true: at least one did."),
    ),
    lost: v.optional(flag("false: no confirmed write is lost. true: at least one is.")),
    linearizable: v.optional(flag("true: a single copy could have given all the responses. false: none could.")),
    converged: v.optional(flag("true: all nodes that keep a key have the same versions of it. false: they differ.")),
    moved: v.optional(
        v.pipe(
            v.strictObject({
                least: v.optional(count("At least so many.")),
                most: v.optional(count("At most so many.")),
            }),
            v.description("How many copies of keys nodes got because others came or went, since the nodes started."),
        ),
    ),
    holds: v.optional(
        v.pipe(
            v.array(deedSchema),
            v.description(
                "Operations that the history must hold: `kind`, `node`, `key`, `outcome`, `missing`, `count`, and `why`, the sentence for a student who has not done it.",
            ),
        ),
    ),
});

export type HistorySpec = v.InferOutput<typeof schema>;

const failures = {
    "history.no-container": "There is no container with a node.",
    "history.not-running": "The container with the node is not running.",
    "history.no-answer": "The node does not respond, or the container has no labctl.",
    "history.stale": "A read missed a confirmed write.",
    "history.not-stale": "No read missed a confirmed write, but one should have.",
    "history.lost": "A confirmed write is lost.",
    "history.not-lost": "No confirmed write is lost, but one should be.",
    "history.not-linearizable": "No single copy could have given these responses.",
    "history.linearizable": "A single copy could have given all the responses, but should not.",
    "history.not-converged": "Nodes have different versions.",
    "history.converged": "All nodes have the same versions, but should not.",
    "history.unknown": "The result is unknown, because a node does not respond.",
    "history.moved": "More or fewer copies have moved.",
    "history.missing": "An operation that should have happened is not in the history.",
};
const fail = failer(failures);
const places = { none: "history.no-container", stopped: "history.not-running" } as const;

/** What `labctl check` answers, which of its answers is good, and how each reads in a sentence. */
const questions = {
    stale: {
        good: false,
        fine: ["history.not-stale", msg("No read missed a write that was confirmed before it.")],
        broken: ["history.stale", msg("A read missed a write that was confirmed before it.")],
    },
    lost: {
        good: false,
        fine: ["history.not-lost", msg("No confirmed write is lost.")],
        broken: ["history.lost", msg("A confirmed write is lost.")],
    },
    linearizable: {
        good: true,
        fine: ["history.linearizable", msg("A single copy could have given all the responses.")],
        broken: ["history.not-linearizable", msg("A single copy could not have given these responses.")],
    },
    converged: {
        good: true,
        fine: ["history.converged", msg("All nodes have the same versions.")],
        broken: ["history.not-converged", msg("The nodes have different versions.")],
    },
} as const;
type Question = keyof typeof questions;
const asked = (spec: HistorySpec) =>
    (Object.keys(questions) as Question[]).filter(question => spec[question] !== undefined);

export const history: CheckKind<HistorySpec> = {
    name: "history",
    summary:
        "The recorded history of a `labstore` cluster: stale reads, lost writes, copies that differ, keys that moved.",
    schema,
    failures,
    describe,
    run,
};

const wishes = (spec: HistorySpec): Translatable =>
    list([
        ...asked(spec).map(question => wish(question, spec)),
        ...(spec.moved ? [movedWords(spec.moved)] : []),
        ...(spec.holds ?? []).map(deedWords),
    ]);

function describe(spec: HistorySpec): Translatable {
    const wanted = wishes(spec);
    return spec.key === undefined
        ? msg("{wanted} in the history", { wanted })
        : msg("{wanted} in the history of {key}", { wanted, key: spec.key });
}

const wish = (question: Question, spec: HistorySpec): Message =>
    ({
        stale: spec.stale ? msg("a stale read") : msg("no stale read"),
        lost: spec.lost ? msg("a lost write") : msg("no lost write"),
        linearizable: spec.linearizable
            ? msg("responses that a single copy could give")
            : msg("responses that no single copy could give"),
        converged: spec.converged ? msg("the same copies on all nodes") : msg("copies that differ"),
    })[question];

function movedWords({ least, most }: NonNullable<HistorySpec["moved"]>): Message {
    if (most === undefined)
        return msg("{least, plural, one {at least # moved copy} other {at least # moved copies}}", {
            least: least ?? 0,
        });
    if (least === undefined)
        return msg("{most, plural, one {at most # moved copy} other {at most # moved copies}}", { most });
    return msg("at least {least} and at most {most} moved copies", { least, most });
}

const operations = (count: number): Record<Deed["kind"], Record<NonNullable<Deed["outcome"]>, Message>> => ({
    put: {
        done: msg("{count, plural, one {a confirmed write} other {# confirmed writes}}", { count }),
        refused: msg("{count, plural, one {a refused write} other {# refused writes}}", { count }),
        unknown: msg("{count, plural, one {a write} other {# writes}}", { count }),
    },
    get: {
        done: msg("{count, plural, one {a confirmed read} other {# confirmed reads}}", { count }),
        refused: msg("{count, plural, one {a refused read} other {# refused reads}}", { count }),
        unknown: msg("{count, plural, one {a read} other {# reads}}", { count }),
    },
    delete: {
        done: msg("{count, plural, one {a confirmed deletion} other {# confirmed deletions}}", { count }),
        refused: msg("{count, plural, one {a refused deletion} other {# refused deletions}}", { count }),
        unknown: msg("{count, plural, one {a deletion} other {# deletions}}", { count }),
    },
    append: {
        done: msg("{count, plural, one {a confirmed append} other {# confirmed appends}}", { count }),
        refused: msg("{count, plural, one {a refused append} other {# refused appends}}", { count }),
        unknown: msg("{count, plural, one {an append} other {# appends}}", { count }),
    },
});

/** "a confirmed write of `price` at a", "2 refused reads" */
function deedWords({ kind, key, node, outcome = "unknown", missing, count = 1 }: Deed): Message {
    let operation = operations(count)[kind][outcome];
    if (key)
        operation =
            kind === "append"
                ? msg("{operation} to `{key}`", { operation, key })
                : msg("{operation} of `{key}`", { operation, key });
    if (node) operation = msg("{operation} at {node}", { operation, node });
    return missing ? msg("{operation} without {node}", { operation, node: missing }) : operation;
}

async function run(spec: HistorySpec, context: CheckContext): Promise<CheckResult> {
    const place = await runningContainer(context, spec.in, places);
    if (typeof place !== "string") return fail(place.code, place.failure);
    const cluster = readCluster(context, place);
    const silence = (problem: string) =>
        fail("history.no-answer", {
            message: msg("The node did not return its history. If it has just started, wait a moment and check again."),
            expected: describe(spec),
            found: msg("no response"),
            excerpt: lastLines(problem),
        });

    if (spec.holds) {
        const events = await cluster.events();
        if (typeof events === "string") return silence(events);
        for (const deed of spec.holds) {
            const key = deed.key ?? spec.key;
            const found = events.filter(
                event =>
                    isKind(event, deed.kind) &&
                    (key === undefined || event.key === key) &&
                    (deed.node === undefined || event.node === deed.node) &&
                    (deed.outcome === undefined || event.outcome === deed.outcome) &&
                    (deed.missing === undefined || !(event.answered ?? []).includes(deed.missing)),
            ).length;
            if (found < (deed.count ?? 1))
                return fail("history.missing", {
                    message:
                        deed.why === undefined
                            ? msg("The nodes have no record of {operation}.", {
                                  operation: deedWords({ ...deed, key }),
                              })
                            : authored(deed.why),
                    expected: deedWords({ ...deed, key }),
                    found: found === 0 ? msg("none") : msg("{found} of {wanted}", { found, wanted: deed.count ?? 1 }),
                });
        }
    }
    if (asked(spec).length > 0) {
        const judgement = await cluster.judgement();
        if (typeof judgement === "string") return silence(judgement);
        for (const question of asked(spec)) {
            const failure = disagreement(question, spec, judgement);
            if (failure) return failure;
        }
    }
    if (spec.moved) {
        const moved = await cluster.moved();
        if (typeof moved === "string") return silence(moved);
        const { least = 0, most = Infinity } = spec.moved;
        if (moved < least || moved > most)
            return fail("history.moved", {
                message: msg(
                    "{moved, plural, =0 {The nodes have moved no copies.} one {The nodes have moved one copy.} other {The nodes have moved # copies.}} This step asks for {wanted}.",
                    { moved, wanted: movedWords(spec.moved) },
                ),
                expected: movedWords(spec.moved),
                found: `${moved}`,
            });
    }
    return pass(msg("The history shows {wanted}.", { wanted: wishes(spec) }));
}

/** Why the nodes' answer to a question is not the wanted one. */
function disagreement(question: Question, spec: HistorySpec, { verdicts, silent }: Judgement): Fail | undefined {
    const { good, fine, broken } = questions[question];
    const verdict = verdicts.find(one => one.question === question);
    const answer = answerFor(verdict, spec.key);
    const wanted = spec[question] === good ? "fine" : "broken";
    if (answer === wanted) return undefined;
    const failure = { expected: describe(spec), excerpt: findingsOf(verdict, spec.key).join("\n") };
    if (answer === "unknown")
        return fail("history.unknown", {
            ...failure,
            message: sentences(
                silent.length > 0
                    ? msg(
                          "{count, plural, one {{nodes} cannot be reached} other {{nodes} cannot be reached}}, so the history cannot be checked.",
                          { count: silent.length, nodes: list(silent) },
                      )
                    : msg("Too much happened at once, so the history cannot be checked."),
                msg("Make sure that all nodes are running and connected, then check again."),
            ),
            found: msg("unknown"),
        });
    const [code, sentence] = answer === "fine" ? fine : broken;
    const [first] = findingsOf(verdict, spec.key);
    return fail(code, {
        ...failure,
        message: sentences(
            sentence,
            first ?? msg("This step asks for {wanted}.", { wanted: wish(question, spec) }),
            answer === "fine"
                ? msg("The step's instructions explain how to make that happen.")
                : msg("The step's instructions explain how to avoid that."),
        ),
        found: sentence,
    });
}

const findingsOf = (verdict: Verdict | undefined, key: string | undefined): string[] =>
    (verdict?.findings ?? []).filter(finding => key === undefined || finding.key === key).map(finding => finding.text);

function answerFor(verdict: Verdict | undefined, key: string | undefined): Verdict["answer"] {
    if (!verdict) return "unknown";
    if (findingsOf(verdict, key).length > 0) return "broken";
    return verdict.answer === "broken" ? "fine" : verdict.answer; // broken, but for other keys
}
