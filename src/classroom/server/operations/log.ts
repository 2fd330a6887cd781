/** The server's log: a line of JSON for each event. Events name people by number, and hold no secrets and no work. */

export type LogFields = Record<string, unknown>;
export type Log = (event: string, fields?: LogFields) => void;

/** Lines a minute about refusals and about callers who are not signed in: anybody can cause those. */
export const UNTRUSTED_LINES = 600;

/** What the log keeps of a request's body. */
export const idsIn = (body: object): LogFields =>
    Object.fromEntries(
        Object.entries(body).filter(([key]) => ["student", "students", "lesson", "step", "id"].includes(key)),
    );

export function jsonLog(write: (line: string) => void, now: () => number = Date.now): Log {
    let window = { minute: 0, lines: 0 };
    const line: Log = (event, fields) => write(JSON.stringify({ time: new Date(now()), event, ...fields }));
    return (event, fields) => {
        const minute = Math.floor(now() / 60_000);
        if (minute !== window.minute) {
            if (window.lines > UNTRUSTED_LINES) line("dropped", { lines: window.lines - UNTRUSTED_LINES });
            window = { minute, lines: 0 };
        }
        const isUntrusted = event === "refused" || (event === "request" && fields?.by === undefined);
        if (!isUntrusted || ++window.lines <= UNTRUSTED_LINES) line(event, fields);
    };
}
