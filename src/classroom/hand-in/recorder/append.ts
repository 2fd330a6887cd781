/** Adds an event to a recording, merged with the last one where a replay would not tell the difference. */
import { EVENT_LIMIT, type RecordedEvent, type Recording } from "../recording";

/** Characters of commands, input and files in one recording. Every checkpoint holds a copy, made while the VM is paused. */
export const TEXT_LIMIT = 4 << 20;

/** Events that are left for passes when a recording is full. */
const RESERVE = 200;

/** A program may act on these keys, so a replay pauses after them: Enter, Tab, Escape, and Ctrl with a letter. */
const ACTS = /[\x00-\x1b]$/;

const sizeOf = (event: RecordedEvent | undefined): number => {
    if (event?.kind === "write")
        return (typeof event.content === "string" ? event.content : event.content.base64).length;
    return event && "text" in event ? event.text.length : 0;
};

export function append(recording: Recording, event: RecordedEvent): void {
    const { events } = recording;
    const last = events.at(-1);
    const merged = mergedWith(last, event);
    const size = events.reduce((sum, one) => sum + sizeOf(one), sizeOf(event));
    const fits = size <= TEXT_LIMIT && ("text" in event ? sizeOf(merged ?? event) <= 1 << 20 : true);
    if (event.kind === "passed" ? events.length >= EVENT_LIMIT : !fits || events.length >= EVENT_LIMIT - RESERVE)
        recording.incomplete = true;
    else if (merged) events[events.length - 1] = merged;
    else events.push(event);
}

function mergedWith(last: RecordedEvent | undefined, event: RecordedEvent): RecordedEvent | undefined {
    if (last?.kind === "write" && event.kind === "write" && last.path === event.path) return event;
    if (last?.kind !== "input" || event.kind !== "input" || last.terminal !== event.terminal) return undefined;
    // Ctrl-C keeps its own time: what a program had done by then matters
    return ACTS.test(last.text) || event.text === "\x03" ? undefined : { ...last, text: last.text + event.text };
}
