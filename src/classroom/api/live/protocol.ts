/**
 * The messages on a class's WebSockets, each a JSON text. They carry only what cannot wait for a request: terminals,
 * the student's consent, and a hint that their view has changed. Nothing of it is stored.
 */
import * as v from "valibot";
import { lessonId, token } from "../fields";

/** Below the site. The query is `?ticket=`, with a ticket from one of the `liveRoutes`. */
export const LIVE_PATH = "class/live";

export const LIVE_LIMITS = {
    /** Characters of a terminal in one message, and in a second. Faster output is replaced by a snapshot each second. */
    screenText: 32_000,
    /** Characters of the open file. The rest is not shown. */
    fileText: 50_000,
    /** Characters that staff type or paste at once. */
    keys: 4_000,
    /** One message, in bytes. JSON takes up to six for a character. A larger one closes the connection. */
    messageBytes: 384 << 10,
    /** From one connection. The server reads no faster. */
    bytesPerSecond: 256 << 10,
    messagesPerSecond: 100,
    /** Unsent bytes at which a connection skips output. It gets the current screen when it has caught up. */
    backlogBytes: 128 << 10,
    /** A student's open pages. Further ones learn of messages from `presence`, and cannot be watched. */
    pages: 10,
    /** A connection from which nothing is heard for this long is closed. */
    silentSeconds: 20,
    ticketSeconds: 30,
} as const;

const text = (limit: number) => v.pipe(v.string(), v.maxLength(limit));
const cells = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1_000));

/** Replaces all that is shown. `text` has escape sequences. */
const screen = v.object({
    kind: v.literal("screen"),
    columns: cells,
    rows: cells,
    text: text(LIVE_LIMITS.screenText),
});
const output = v.object({ kind: v.literal("output"), text: text(LIVE_LIMITS.screenText) });
export type ScreenMessage = v.InferOutput<typeof screen>;
export type TerminalMessage = ScreenMessage | v.InferOutput<typeof output>;

const file = v.object({
    kind: v.literal("file"),
    /** null: none is open. */
    file: v.nullable(v.object({ path: text(400), text: text(LIVE_LIMITS.fileText), isCut: v.boolean() })),
});
export type FileMessage = v.InferOutput<typeof file>;

const keys = v.object({ kind: v.literal("keys"), text: text(LIVE_LIMITS.keys) });

export const fromStudentSchema = v.variant("kind", [
    /** The page that sends it becomes the one that is watched. `watch`: the id of the request. */
    v.object({ kind: v.literal("allow-watching"), watch: token, lesson: lessonId }),
    v.object({ kind: v.literal("allow-typing"), watch: token }),
    /** Declines the request to type, or takes the permission back. `isHidden`: the page did, as it does not show the terminal. */
    v.object({ kind: v.literal("stop-typing"), watch: token, isHidden: v.optional(v.boolean()) }),
    /** Declines the request to watch, or ends the watching. */
    v.object({ kind: v.literal("stop-watching"), watch: token }),
    /** The watched page has changed to this lesson. */
    v.object({ kind: v.literal("lesson"), lesson: lessonId }),
    screen,
    output,
    file,
]);
export type FromStudent = v.InferOutput<typeof fromStudentSchema>;

/** The watcher ends it by closing the connection. */
export const fromWatcherSchema = v.variant("kind", [v.object({ kind: v.literal("ask-to-type") }), keys]);
export type FromWatcher = v.InferOutput<typeof fromWatcherSchema>;

export const fromPresenterSchema = v.variant("kind", [screen, output]);

export type WatchStage = "asked" | "watching" | "asked-to-type" | "typing";

/** Why a watch is not further: the student has no page open, or their page does not show the terminal. */
export type WatchBlocker = "no-page" | "hidden-terminal";

export interface WatchState {
    id: string;
    /** The watcher's name. */
    staff: string;
    stage: WatchStage;
}

/** Every connection gets these. After "ended", the server closes it. */
export type Control = { kind: "alive" } | { kind: "ended"; why: string };

export type ToStudent =
    /** Time to send `presence`. */
    | { kind: "changed" }
    /** The first message of a connection, and again at each change. */
    | { kind: "watch"; watch: WatchState | null }
    | v.InferOutput<typeof keys>
    /** Whose terminal the terminal messages after this one show; null when it ends. */
    | { kind: "presenter"; name: string | null }
    | TerminalMessage;

export type ToWatcher =
    | { kind: "stage"; stage: WatchStage; mayType: boolean; blocker?: WatchBlocker | undefined }
    | TerminalMessage
    | FileMessage;

export type ToPresenter = { kind: "presenting" };
