/** What labctl in a container says about its cluster. The forms are those of vm-images/hub/labstore/README.md. */
import * as v from "valibot";
import type { CheckContext } from "../../check";
import { count, text } from "../../fields";
import { containerDetails } from "../../inspect/look";

export const deedSchema = v.strictObject({
    kind: v.pipe(
        v.picklist(["put", "get", "delete", "append"]),
        v.description("What a client asked for. `append` is `labctl append`, which reads before it writes."),
    ),
    node: v.optional(text("The node that the client asked.")),
    key: v.optional(text("The key.")),
    outcome: v.optional(
        v.pipe(v.picklist(["done", "refused", "unknown"]), v.description("Its outcome. Default: any.")),
    ),
    missing: v.optional(text("A node that had no part in the response.")),
    count: v.optional(count("How many times at least. Default: 1.")),
    why: v.optional(
        text("What a student reads while this one is missing. A `why` of the step for `history.missing` replaces it."),
    ),
});
export type Deed = v.InferOutput<typeof deedSchema>;

const verdict = v.object({
    question: v.string(),
    answer: v.picklist(["fine", "broken", "unknown"]),
    findings: v.array(v.object({ key: v.string(), operations: v.optional(v.array(v.string()), []), text: v.string() })),
});
export type Verdict = v.InferOutput<typeof verdict>;

const judgement = v.object({ verdicts: v.array(verdict), silent: v.array(v.string()) });
export type Judgement = v.InferOutput<typeof judgement>;

const record = v.object({
    events: v.array(
        v.object({
            node: v.string(),
            kind: v.string(),
            operation: v.optional(v.string()),
            value: v.optional(v.string()),
            key: v.optional(v.string()),
            outcome: v.optional(v.string()),
            answered: v.optional(v.array(v.string())),
        }),
    ),
});
type Event = v.InferOutput<typeof record>["events"][number];

/** A refused `append` is on record as a read: it did not come to its write. */
export const isKind = (event: Event, kind: Deed["kind"]): boolean =>
    kind === "append"
        ? event.kind === "put" || (event.kind === "get" && event.outcome === "refused")
        : event.kind === kind;

/** Characters of a value that a sentence has room for. */
const QUOTED = 60;

/** labctl quotes the beginning of a lost text. What was lost is at its end, where lines are added. */
function quotingTheEnd(text: string, value: string): string {
    const line = value.trimEnd().split("\n").at(-1)!;
    const end = line.slice(-QUOTED);
    return text.replace(/"(?:[^"\\]|\\.)*"/, () => `"${end === value.trimEnd() ? "" : "… "}${end}"`);
}

const status = v.object({ nodes: v.array(v.object({ moved: v.object({ in: v.number() }) })) });

const isLost = ({ question }: Verdict): boolean => question === "lost";

/** Runs with the container's files and network. `docker exec` would cost several times as much as labctl itself. */
async function labctl(context: CheckContext, container: string, command: string) {
    const details = await containerDetails(context, container);
    if (details?.state !== "running") return { stdout: "", stderr: "The container has just stopped." };
    const enter = ["nsenter", "--target", String(details.pid), "--mount", "--net"];
    const env = { LABCTL_NODE: details.env["LABCTL_NODE"] ?? "" };
    return context.exec([...enter, "labctl", command, "--json"], { env, signal: context.signal });
}

/** Asks the node in this container about all nodes. Each resolves to a string, what labctl printed, if it cannot tell. */
export function readCluster(context: CheckContext, container: string) {
    async function ask<T>(command: string, schema: v.GenericSchema<unknown, T>): Promise<T | string> {
        // checks of one attempt share the answer
        return context.memo(`labctl ${command} ${container}`, async () => {
            const { stdout, stderr } = await labctl(context, container, command);
            try {
                return v.parse(schema, JSON.parse(stdout));
            } catch {
                return stderr || stdout || "It printed nothing."; // its exit status also says what it found, so only the output tells
            }
        });
    }
    const events = async () => {
        const answer = await ask("history", record);
        return typeof answer === "string" ? answer : answer.events;
    };
    return {
        events,
        judgement: async () => {
            const answer = await ask("check", judgement);
            const lost = typeof answer === "string" ? undefined : answer.verdicts.find(isLost);
            if (typeof answer === "string" || !lost || lost.findings.length === 0) return answer;
            const known = await events();
            if (typeof known === "string") return answer;
            const findings = lost.findings.map(finding => {
                const write = known.find(({ operation }) => operation === finding.operations[0]);
                return write?.value ? { ...finding, text: quotingTheEnd(finding.text, write.value) } : finding;
            });
            return { ...answer, verdicts: answer.verdicts.map(one => (one === lost ? { ...lost, findings } : one)) };
        },
        moved: async () => {
            const answer = await ask("status", status);
            return typeof answer === "string" ? answer : answer.nodes.reduce((sum, node) => sum + node.moved.in, 0);
        },
    };
}
