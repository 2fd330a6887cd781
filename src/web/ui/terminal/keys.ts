/** What keys that a touch screen's keyboard lacks send to a terminal. */
export type TouchKey = "Esc" | "Tab" | "left" | "up" | "down" | "right";

const arrows: Partial<Record<TouchKey, string>> = { up: "A", down: "B", right: "C", left: "D" };

/** `application`: the program has asked for the other form of the arrow keys, as vi and less do. */
export function sequenceOf(
    key: TouchKey,
    { control, application }: { control: boolean; application: boolean },
): string {
    const arrow = arrows[key];
    if (arrow === undefined) return key === "Tab" ? "\t" : "\x1b";
    return control ? `\x1b[1;5${arrow}` : application ? `\x1bO${arrow}` : `\x1b[${arrow}`;
}

/** "c" -> Ctrl+C. A text that has no such character stays as it is. */
export function withControl(text: string): string {
    if (text === " ") return "\0";
    return /^[a-z@[\\\]^_]$/i.test(text) ? String.fromCharCode(text.toUpperCase().charCodeAt(0) & 0x1f) : text;
}

/** Whether the terminal sends this by itself, to a program that has asked for its type, cursor, state or focus. */
export const isTerminalReply = (data: string): boolean => /^\x1b\[(?:[?>]?[\d;]*[cnR]|[IO])$/.test(data);
