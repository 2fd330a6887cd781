/** What the agent sees pass through a socket, and what it finds in an image's layers. */
import { fromBase64 } from "../../shared/bytes/bytes";
import { DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { msg } from "../../shared/i18n/message";
import type { CallRecord, LayerChange, RecordedMessage } from "./agent";
import { openCall, QUICK, type Call } from "./call";
import { badReply } from "./failures";
import type { YamuxSession } from "./yamux";

/** An agent that lacks the operation says so. */
const UNKNOWN = "agent.unknown-operation";

export async function recordCalls(
    session: YamuxSession,
    path: string,
    onNews: (news: CallRecord | { missed: number }) => void,
    onError: (error: unknown) => void,
): Promise<Stop> {
    const stop = new AbortController();
    const call = await openKnown(session, { op: "calls", path }, stop.signal);
    const follow = async () => {
        for await (const line of lines(call)) onNews(newsOf(line));
    };
    follow().catch((thrown: unknown) => {
        if (!stop.signal.aborted) onError(thrown);
    });
    return () => stop.abort();
}

export async function readLayer(
    session: YamuxSession,
    path: string,
    below: readonly string[],
    signal?: AbortSignal,
): Promise<LayerChange[]> {
    const call = await openKnown(session, { op: "layer", path, below }, signal);
    try {
        const changes: LayerChange[] = [];
        for await (const line of lines(call)) changes.push(changeOf(line));
        call.stream.end();
        return changes;
    } catch (thrown) {
        call.stream.reset(thrown);
        throw thrown;
    } finally {
        call.done();
    }
}

async function openKnown(
    session: YamuxSession,
    header: { op: string } & Record<string, unknown>,
    signal: AbortSignal | undefined,
): Promise<Call> {
    try {
        return await openCall(session, header, { signal, timeout: QUICK });
    } catch (thrown) {
        if (!(thrown instanceof DrydockError) || thrown.code !== UNKNOWN) throw thrown;
        throw new DrydockError(
            "agent.too-old",
            msg("This machine was built before Drydock could show this."),
            msg("Build its image again: npm run drydock -- image build."),
            { cause: thrown },
        );
    }
}

/** The data frames as lines of JSON; a line may go over several frames. */
async function* lines({ input }: Call): AsyncGenerator<Record<string, unknown>> {
    let rest = "";
    // the agent writes non-ASCII characters of a path or a header as they are, and a frame may cut one in two
    const decoder = new TextDecoder();
    for (let part = await input.data(); part; part = await input.data()) {
        const whole = (rest + decoder.decode(part, { stream: true })).split("\n");
        rest = whole.pop()!;
        for (const line of whole) yield JSON.parse(line) as Record<string, unknown>;
    }
}

function newsOf(line: Record<string, unknown>): CallRecord | { missed: number } {
    if (typeof line.missed === "number") return { missed: line.missed };
    const { id, began, ended, caller, method, path, status, raw } = line;
    const by = caller as CallRecord["caller"] | undefined;
    if (
        typeof id !== "number" ||
        typeof began !== "number" ||
        typeof method !== "string" ||
        typeof path !== "string" ||
        !Array.isArray(by?.argv)
    )
        throw badReply("a recorded call without its fields");
    return {
        id,
        began,
        ended: typeof ended === "number" ? ended : undefined,
        caller: by,
        method,
        path,
        status: typeof status === "number" ? status : undefined,
        raw: raw === true,
        request: messageOf(line.request),
        answer: messageOf(line.answer),
    };
}

function messageOf(value: unknown): RecordedMessage {
    const { headers, body, bytes } = (value ?? {}) as { headers?: unknown; body?: unknown; bytes?: unknown };
    return {
        headers: Array.isArray(headers) ? (headers as [string, string][]) : [],
        body: typeof body === "string" ? fromBase64(body) : new Uint8Array(),
        bytes: typeof bytes === "number" ? bytes : 0,
    };
}

function changeOf(line: Record<string, unknown>): LayerChange {
    const change = line as unknown as LayerChange;
    if (
        typeof change.path !== "string" ||
        !["added", "changed", "removed"].includes(change.change) ||
        typeof change.bytes !== "number" ||
        typeof change.hidden !== "number"
    )
        throw badReply("a change of a layer without its fields");
    return change;
}
