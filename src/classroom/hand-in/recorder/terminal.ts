/** Turns what happens in one terminal into events. */
import type { Shell } from "../../../machine/agent/shell";
import { decodeText } from "../../../shared/bytes/bytes";
import { overriding } from "../../../shared/overriding";
import type { RecordedEvent } from "../recording";

export type RecordedShell = Pick<Shell, "write" | "resize" | "state" | "events" | "exit">;

export type TerminalEvent = Extract<RecordedEvent, { terminal: number }>;

/** `exact` is false if the event may lack part of the command. */
export type OnTerminalEvent = (event: TerminalEvent, exact?: boolean) => void;

const PASTED = /\x1b\[200~(.*?)\x1b\[201~/gs;
const ENDS_LINE = /[\r\x03]$/;
const EDITING_KEY = /[\x00-\x08\x0b\x0c\x0e-\x1f\x7f]/;

/** Returns the shell to use in its place. */
export function recordedShell<S extends RecordedShell>(
    shell: S,
    place: { terminal: number; columns: number; rows: number },
    onEvent: OnTerminalEvent,
): S {
    const { terminal } = place;
    let size = { columns: place.columns, rows: place.rows };
    /** Of the line that is being typed, and of the last one that was entered or cancelled. */
    let [keys, entered] = ["", ""];
    shell.events.listen(event => {
        const at = Date.now();
        // Readline also redraws the prompt within a line, and between Enter and the start of pasted commands.
        if (event.kind === "prompt") {
            if (ENDS_LINE.test(keys)) [keys, entered] = ["", keys];
            return;
        }
        if (event.kind === "commandStarted") {
            const text = wholeCommand(event.command, keys.replace(PASTED, "").includes("\r") ? keys : entered);
            onEvent({ kind: "command", at, terminal, text: text ?? event.command, size }, text !== undefined);
        } else onEvent({ kind: "exit", at, terminal, code: event.code });
        [keys, entered] = ["", ""];
    });
    const onClose = () => onEvent({ kind: "close", at: Date.now(), terminal });
    shell.exit.then(onClose, onClose);
    return overriding<RecordedShell>(shell, {
        write(data) {
            const text = typeof data === "string" ? data : decodeText(data);
            if (shell.state.state.kind === "running") onEvent({ kind: "input", at: Date.now(), terminal, text });
            else keys += text;
            return shell.write(data);
        },
        resize(columns, rows) {
            size = { columns, rows };
            shell.resize(columns, rows);
        },
    }) as S;
}

/** Bash runs all pasted lines, but reports only the first command. undefined if they were edited after the paste. */
function wholeCommand(reported: string, keys: string): string | undefined {
    const lines = (text: string) => text.trim().split(/\r\n?|\n/).length;
    const pasted = [...keys.matchAll(PASTED)].map(([, text]) => text).join("");
    if (lines(pasted) <= lines(reported)) return reported;
    const typed = keys.replace(PASTED, "$1");
    if (!EDITING_KEY.test(typed)) return typed.replace(/\r\n?/g, "\n").trim();
    // one command whose lines end in backslashes
    return lines(pasted.replace(/\\\r?\n?/g, "")) <= lines(reported) ? reported : undefined;
}
