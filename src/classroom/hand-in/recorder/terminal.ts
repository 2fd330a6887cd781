/** Turns what happens in one terminal into events. */
import type { Shell } from "../../../machine/agent/shell";
import { decodeText } from "../../../shared/bytes/bytes";
import { overriding } from "../../../shared/overriding";
import type { RecordedEvent } from "../recording";

export type RecordedShell = Pick<Shell, "write" | "resize" | "state" | "events" | "exit">;

export type TerminalEvent = Extract<RecordedEvent, { terminal: number }>;

/** `exact` is false if the event may lack part of the command. */
export type OnTerminalEvent = (event: TerminalEvent, exact?: boolean) => void;

/** Returns the shell to use in its place. */
export function recordedShell<S extends RecordedShell>(
    shell: S,
    place: { terminal: number; columns: number; rows: number },
    onEvent: OnTerminalEvent,
): S {
    const { terminal } = place;
    let size = { columns: place.columns, rows: place.rows };
    shell.events.listen(event => {
        const at = Date.now();
        if (event.kind === "commandStarted")
            onEvent({ kind: "command", at, terminal, text: event.command, size }, !event.partial);
        else if (event.kind === "commandEnded") onEvent({ kind: "exit", at, terminal, code: event.code });
    });
    const onClose = () => onEvent({ kind: "close", at: Date.now(), terminal });
    shell.exit.then(onClose, onClose);
    return overriding<RecordedShell>(shell, {
        write(data) {
            const text = typeof data === "string" ? data : decodeText(data);
            if (shell.state.state.kind === "running") onEvent({ kind: "input", at: Date.now(), terminal, text });
            return shell.write(data);
        },
        resize(columns, rows) {
            size = { columns, rows };
            shell.resize(columns, rows);
        },
    }) as S;
}
