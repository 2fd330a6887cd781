/** A recorded call as the lab shows it. */
import type { CallRecord, RecordedMessage } from "../../machine/agent/agent";
import { shellWord } from "../../shared/text/shell-word";
import { readLog } from "../../machine/docker/logs";
import type { CallMessage, EngineCall } from "./calls";
import { maskHeader, maskJson, maskPath, maskWords } from "./secrets";

/** The student's own: typed in a terminal, or made by a program in a container. The page asks the engine, too. */
export const isStudents = ({ caller }: CallRecord): boolean => caller.terminal || isContained(caller.cgroup);

const isContained = (cgroup: string): boolean => cgroup.startsWith("/docker/");

export function toEngineCall(record: CallRecord, id: number, run: number): EngineCall {
    const { caller, began, ended, method, status, raw, request, answer } = record;
    return {
        id,
        run,
        began,
        ended,
        state: ended === undefined ? "open" : "ended",
        command: commandOf(caller.argv),
        fromContainer: isContained(caller.cgroup),
        method,
        path: maskPath(record.path),
        status,
        raw,
        request: toMessage(request),
        answer: toMessage(answer),
    };
}

/** The command as typed. `docker` leaves some of its commands to programs such as docker-compose, and repeats the words. */
export function commandOf(argv: readonly string[]): string {
    const [program = "", ...words] = argv;
    const name = program.slice(program.lastIndexOf("/") + 1);
    const plugin = /^docker-(\w+)$/.exec(name)?.[1];
    const typed =
        plugin === undefined ? [name, ...words] : ["docker", ...(words[0] === plugin ? [] : [plugin]), ...words];
    return maskWords(typed).map(shellWord).join(" ");
}

function toMessage({ headers, body, bytes }: RecordedMessage): CallMessage {
    const type = headers.find(([name]) => name.toLowerCase() === "content-type")?.[1] ?? "";
    const cut = body.byteLength < bytes;
    const text = bytes === 0 ? "" : textOf(body, type, cut);
    return {
        headers: headers.map(maskHeader),
        text: maskJson(text ?? ""),
        bytes,
        kind: bytes === 0 ? "none" : text === undefined ? "binary" : cut ? "cut" : "text",
    };
}

/** undefined if it is no text. */
function textOf(body: Uint8Array, type: string, cut: boolean): string | undefined {
    let text: string;
    try {
        text = readLog(body, type, { cut });
    } catch {
        return undefined;
    }
    // a character that was cut in two at the end is no sign of another kind
    return /[\0-\x08]/.test(text) || text.slice(0, -1).includes("\ufffd") ? undefined : text;
}
