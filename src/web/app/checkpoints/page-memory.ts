/** What the page adds to a kept machine, so that another page can go on from there: progress, files, terminals. */
import * as v from "valibot";
import type { ShellMemory, ShellState } from "../../../machine/agent/shell";
import { encodeText } from "../../../shared/bytes/bytes";
import { DrydockError } from "../../../shared/errors";
import { msg } from "../../../shared/i18n/message";
import type { CommandRecord } from "../../../course/checks/check";
import type { EngineMemory, Gap } from "../../../course/runner/runner";
import type { FileContent } from "../../../course/format/file-tree";
import { readBack, written } from "../../../course/format/packaging/written-content";
import { PARTLY_RESTORED } from "../../ui/checkpoints/checkpoints";
import type { TerminalMemory } from "../../ui/terminal/terminal-tab.svelte";
import type { KeptPoint, KeptPoints, Unreadable } from "../../../machine/checkpoints";
import type { MachineLife } from "../session/machine-life";
import type { LessonInHand } from "../lesson/open-lesson";
import { setAside } from "./set-aside";

export interface PageMemory {
    /** Proves to the machine's agent that it is the same page, whose terminals wait. */
    key: string;
    /** When the machine began, in milliseconds since 1970, and what it has forgotten since. */
    since: number;
    gaps: readonly Gap[];
    imported?: MachineLife["imported"];
    /** When it stood still to be kept: its point is dated later, when it is written. Missing in older texts. */
    at?: number | undefined;
    engine: EngineMemory;
    /** By path; undefined if they are too many to be kept twice. */
    files: ReadonlyMap<string, Uint8Array> | undefined;
    terminals: readonly TerminalMemory[];
    /** Of the challenges in this VM; the recorder reads and writes it. */
    recordings?: unknown;
}

/** The machine stands still while this text is written: a larger workspace is kept only by the machine itself. Bytes. */
const FILES_LIMIT = 4 << 20;

const VERSION = 1;

const newer = v.object({ version: v.pipe(v.number(), v.gtValue(VERSION)) });

const number = v.number();
const shellState = v.variant("kind", [
    v.object({ kind: v.literal("starting") }),
    v.object({ kind: v.literal("prompt") }),
    v.object({ kind: v.literal("running"), command: v.string() }),
    v.object({ kind: v.literal("ended"), code: v.optional(number) }),
]) as v.GenericSchema<unknown, ShellState>;

const shell = v.object({
    nonce: v.string(),
    seen: number,
    state: shellState,
    started: v.boolean(),
    endsAreSigned: v.boolean(),
}) satisfies v.GenericSchema<unknown, ShellMemory>;

const command = v.looseObject({
    command: v.string(),
    code: number,
    at: number,
    terminal: number,
    printed: v.exactOptional(v.string()),
}) as v.GenericSchema<unknown, CommandRecord>;

const file = v.union([v.string(), v.object({ base64: v.string() })]);

const schema = v.object({
    version: v.literal(VERSION),
    key: v.string(),
    since: number,
    gaps: v.array(v.object({ from: number, to: number })),
    imported: v.optional(v.array(v.string())),
    at: v.optional(number),
    // the engine reads it with the same care as what it has stored itself
    progress: v.looseObject({ lesson: v.string() }),
    commands: v.array(command),
    files: v.optional(v.record(v.string(), file)),
    terminals: v.array(v.object({ number, active: v.boolean(), screen: v.string(), shell: v.optional(shell) })),
    recordings: v.optional(v.unknown()),
});

/** The memory of this moment. */
export const currentMemory = (
    life: MachineLife,
    { engine, workspace }: Pick<LessonInHand, "engine" | "workspace">,
    terminals: readonly TerminalMemory[],
): PageMemory => ({ ...life, at: Date.now(), engine: engine.memory, files: workspace.contents(), terminals });

export function writePageMemory({ engine, files, ...rest }: PageMemory): string {
    const { progress, commands } = engine;
    const bytes = [...(files?.values() ?? [])].reduce((sum, { byteLength }) => sum + byteLength, 0);
    const kept =
        files && bytes <= FILES_LIMIT
            ? Object.fromEntries([...files].map(([path, content]) => [path, written(content)]))
            : undefined;
    return JSON.stringify({ version: VERSION, ...rest, progress, commands, files: kept });
}

/**
 * What the page added to a point. If that cannot be read, the point is set aside and `report` is called. Never rejects:
 * the machine itself is worth more.
 */
export async function pageMemoryOf(
    point: KeptPoint,
    open: () => Promise<KeptPoints>,
    report: (error: DrydockError) => void,
): Promise<PageMemory | undefined> {
    let memory: PageMemory | Unreadable;
    try {
        const text = await (await open()).page(point.id);
        if (text === "") return undefined; // saved without a page
        memory = parse(text);
    } catch (thrown) {
        console.warn("Could not load the page's state from the checkpoint.", thrown);
        if (!(thrown instanceof DrydockError && thrown.code === "point.damaged")) return undefined;
        memory = "damaged";
    }
    if (typeof memory === "object") return memory;
    await setAside(point, PARTLY_RESTORED, open);
    report(unreadable(memory));
    return undefined;
}

const unreadable = (why: Unreadable): DrydockError =>
    new DrydockError(
        `point.page-${why}`,
        why === "newer"
            ? msg(
                  "The terminals and progress in your checkpoint cannot be restored: a newer version of Drydock saved them.",
              )
            : msg("The terminals and progress in your checkpoint cannot be restored: that part is damaged."),
        msg("You continue with new terminals and your latest progress. The checkpoint has not been deleted."),
    );

/** undefined: another version of this page has written it, or it is damaged. */
export function readPageMemory(text: string): PageMemory | undefined {
    const memory = parse(text);
    return typeof memory === "object" ? memory : undefined;
}

function parse(text: string): PageMemory | Unreadable {
    let value: unknown;
    try {
        value = JSON.parse(text);
    } catch {
        return "damaged";
    }
    if (v.is(newer, value)) return "newer";
    const read = v.safeParse(schema, value);
    if (!read.success) return "damaged";
    const { key, since, gaps, imported, at, progress, commands, files, terminals, recordings } = read.output;
    return {
        key,
        since,
        gaps,
        ...(imported && { imported }),
        at,
        engine: { progress: progress as unknown as EngineMemory["progress"], commands },
        files: files && new Map(Object.entries(files).map(([path, content]) => [path, bytesOf(readBack(content))])),
        terminals,
        ...(recordings !== undefined && { recordings }),
    };
}

const bytesOf = (content: FileContent): Uint8Array => (typeof content === "string" ? encodeText(content) : content);
