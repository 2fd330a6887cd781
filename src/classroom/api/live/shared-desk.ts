/** What a page can share of itself. */
import type { Stop } from "../../../shared/async/lifetime";
import type { FileMessage, ScreenMessage } from "./protocol";

export interface DeskListener {
    /** Of the terminal that is shown. */
    onOutput(text: string): void;
    /** Another terminal is shown, or this one was resized or cleared. */
    onRedraw(): void;
    /** These two are also called at the start. */
    onFile?(file: FileMessage["file"]): void;
    onLesson?(lesson: string): void;
}

export interface SharedDesk {
    readonly lesson: string;
    /** A challenge is open, or an exam is running. Only the student may type then. */
    readonly isGraded: boolean;
    /** Nobody else may type into a terminal that the student cannot see. */
    readonly isTerminalVisible: boolean;
    showTerminal(): void;
    snapshot(): Omit<ScreenMessage, "kind">;
    follow(listener: DeskListener): Stop;
    /** Into the terminal that is shown. The transcript names `staff`. */
    type(text: string, staff: string): void;
}
