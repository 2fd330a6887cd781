/** What the student did in a lesson, and what the checks said: kept by the browser, for the student to pass on. */
import * as v from "valibot";
import { adviceFor } from "../../shared/advice";
import { isNewerDatabase } from "../../shared/browser/brief-database";
import { DrydockError } from "../../shared/errors";
import type { Stop } from "../../shared/async/lifetime";
import { Signal, type Readable } from "../../shared/state/store";
import { storedText } from "../../shared/i18n/stored-text";
import type { CommandRecord, ExpectationResult } from "../checks/check";
import { withoutTexts } from "../checks/runner/results";
import type { KeptTranscripts } from "../../shared/storage/saved-transcripts";
import { msg } from "../../shared/i18n/message";
import type { LessonState } from "./runner";

const resultSchema = v.variant("status", [
    v.object({ status: v.literal("pass"), message: v.string() }),
    v.object({
        status: v.literal("fail"),
        code: v.string(),
        message: v.string(),
        expected: v.string(),
        found: v.string(),
        excerpt: v.exactOptional(v.string()),
    }),
    v.object({ status: v.literal("error"), code: v.string(), message: v.string() }),
    v.object({ status: v.literal("waiting"), message: v.string() }),
]);

const staffTypingSchema = v.object({
    name: v.string(),
    /** How much of the command line was theirs; left out if none. */
    command: v.exactOptional(v.picklist(["all", "part"])),
    /** What they typed while the command ran. */
    input: v.exactOptional(v.string()),
});

/** A member of a class's staff, whom the student let type in their terminal. */
export type StaffTyping = v.InferOutput<typeof staffTypingSchema>;

/** `at`: milliseconds since 1970. */
const entrySchema = v.variant("kind", [
    v.object({
        kind: v.literal("command"),
        at: v.number(),
        terminal: v.number(),
        command: v.string(),
        code: v.number(),
        /** Left out if only the student typed. */
        staff: v.exactOptional(v.array(staffTypingSchema)),
    }),
    v.object({ kind: v.literal("answer"), at: v.number(), question: v.string(), text: v.string() }),
    v.object({
        kind: v.literal("check"),
        at: v.number(),
        step: v.string(),
        passed: v.boolean(),
        results: v.array(
            v.object({
                kind: v.string(),
                describes: v.string(),
                result: resultSchema,
                milliseconds: v.exactOptional(v.number()),
            }),
        ),
    }),
]);

export type TranscriptEntry = v.InferOutput<typeof entrySchema>;

const isEntry = (entry: unknown): entry is TranscriptEntry => v.is(entrySchema, entry);

export type CheckEntry = Extract<TranscriptEntry, { kind: "check" }>;

/** A stored result may have `description` and `texts` too. Whatever they hold, its English can be read. */
type StoredResult = CheckEntry["results"][number] & {
    description?: unknown;
    result: { texts?: { message?: unknown; expected?: unknown; found?: unknown } | null };
};

function withTexts({ description, ...one }: StoredResult): ExpectationResult {
    const { result } = one;
    const texts = {
        message: storedText(result.texts?.message, result.message),
        ...(result.status === "fail" && {
            expected: storedText(result.texts?.expected, result.expected),
            found: storedText(result.texts?.found, result.found),
        }),
    };
    return { ...one, description: storedText(description, one.describes), result: { ...result, texts } };
}

/** A check as the student reads it again. */
export type ShownCheck = Omit<CheckEntry, "results"> & { results: ExpectationResult[] };

export class Transcript {
    /** Of this visit, for where the browser keeps nothing. */
    readonly #here: TranscriptEntry[] = [];
    #saving: Promise<void> = Promise.resolve();
    #refused = false;
    /** A command has ended in a terminal. */
    readonly commands = new Signal<CommandRecord>();
    /** Stored entries cannot be read: "transcript.damaged", "transcript.newer". */
    readonly problems = new Signal<DrydockError>();
    /** Set in a class. It is called once for each command that ends. */
    staffTyping: ((terminal: number) => StaffTyping[]) | undefined;

    constructor(
        private readonly lesson: string,
        private readonly kept: KeptTranscripts,
        private readonly now: () => number = Date.now,
    ) {}

    command(record: CommandRecord): void {
        const { at, terminal, command, code } = record;
        const staff = this.staffTyping?.(terminal);
        this.#add({ kind: "command", at, terminal, command, code, ...(staff?.[0] && { staff }) });
        this.commands.emit(record);
    }

    /** Writes down answers and checks from now on. */
    follow(engine: Readable<Pick<LessonState, "answers" | "steps">>): Stop {
        let before = engine.state;
        return engine.subscribe(state => {
            const last = before;
            before = state;
            for (const [question, text] of Object.entries(state.answers))
                if (last.answers[question] !== text) this.#add({ kind: "answer", at: this.now(), question, text });
            for (const [step, now] of Object.entries(state.steps)) {
                const then = last.steps[step];
                if (now.kind === "locked" || now.kind === "checking" || now.results.length === 0) continue;
                const passed = now.kind === "passed";
                const asked = then !== undefined && "attempts" in then && now.attempts > then.attempts;
                const wasPassed = then !== undefined && then.kind === "passed";
                if (asked || (passed && !wasPassed && then?.kind !== "checking"))
                    this.#add({ kind: "check", at: this.now(), step, passed, results: now.results });
            }
        });
    }

    /** Everything that happened, oldest first, also in earlier visits; in English, for staff. Never rejects. */
    async entries(): Promise<TranscriptEntry[]> {
        return (await this.#stored()).map(entry =>
            entry.kind === "check" ? { ...entry, results: entry.results.map(withoutTexts<StoredResult>) } : entry,
        );
    }

    /** The checks among `entries`, with messages that can be translated. Never rejects. */
    async checks(): Promise<ShownCheck[]> {
        return (await this.#stored()).flatMap(entry =>
            entry.kind === "check" ? { ...entry, results: entry.results.map(withTexts) } : [],
        );
    }

    async #stored(): Promise<TranscriptEntry[]> {
        await this.#saving;
        if (this.#refused) return [...this.#here];
        try {
            const stored = await this.kept.load(this.lesson);
            const entries = stored.filter(isEntry);
            if (entries.length < stored.length) this.problems.emit(damaged());
            return entries;
        } catch (thrown) {
            console.warn("Could not load the transcript of earlier visits.", thrown);
            if (isNewerDatabase(thrown)) this.problems.emit(newer(thrown));
            return [...this.#here];
        }
    }

    #add(entry: TranscriptEntry): void {
        this.#here.push(entry);
        this.#saving = this.#saving.then(async () => {
            if (this.#refused) return;
            try {
                await this.kept.add(this.lesson, entry, isEntry);
            } catch (thrown) {
                console.warn("Could not save the lesson's transcript.", thrown);
                this.#refused = true;
                if (isNewerDatabase(thrown)) this.problems.emit(newer(thrown));
            }
        });
    }
}

const damaged = () =>
    new DrydockError(
        "transcript.damaged",
        msg("Some entries of this lesson's transcript cannot be read."),
        msg("The transcript leaves them out. They stay in this browser."),
    );

const newer = (cause: unknown) =>
    new DrydockError(
        "transcript.newer",
        msg("A newer version of Drydock saved your transcripts, and this version cannot read them."),
        adviceFor({
            page: msg(
                "Reload the page to get the newer version. They stay as they are; until then, the transcript shows only this visit.",
            ),
            commandLine: "Update Drydock. They stay as they are.",
        }),
        { cause },
    );
