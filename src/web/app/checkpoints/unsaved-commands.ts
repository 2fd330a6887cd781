/** The commands that no checkpoint has yet. They are stored as they start, so that the next page can say what it lacks. */
import * as v from "valibot";
import { profileStorage } from "../../../shared/browser/profile";
import { DrydockError } from "../../../shared/errors";
import { list, msg } from "../../../shared/i18n/message";
import { onlyLooks } from "../../../course/runner/lost-work";

const KEY = "drydock.unsaved-commands:";

/** As much as fits in a notice. */
const MAX_COMMANDS = 5;
const MAX_CHARACTERS = 120;

const storedSchema = v.pipe(
    v.string(),
    v.parseJson(),
    v.object({ version: v.literal(1), commands: v.pipe(v.array(v.string()), v.nonEmpty()), earlier: v.number() }),
);

/** Stricter than `onlyLooks`: a redirection, a substitution or a request can change anything. */
export const mayChangeVm = (command: string): boolean => !onlyLooks(command) || /[>`]|\$\(|\bcurl\b/.test(command);

export class UnsavedCommands {
    /** Of the running VM, by lesson, oldest first. */
    readonly #commands = new Map<string, { text: string }[]>();

    add(lesson: string, command: string): void {
        const text = command.length > MAX_CHARACTERS ? `${command.slice(0, MAX_CHARACTERS)}…` : command;
        this.#set(lesson, [...this.#of(lesson), { text }]);
    }

    /** Call the result once the checkpoint is written. Commands that start meanwhile stay unsaved. */
    beginSave(lesson: string): () => void {
        const saved = new Set(this.#of(lesson));
        return () =>
            this.#set(
                lesson,
                this.#of(lesson).filter(command => !saved.has(command)),
            );
    }

    /** The student has given up the VM. */
    clear(): void {
        for (const lesson of this.#commands.keys()) this.#set(lesson, []);
        this.#commands.clear();
    }

    /** Reports, once, what an earlier page had not saved of the lesson. */
    reportLost(lesson: string, report: (error: DrydockError) => void): void {
        if (this.#of(lesson).length > 0) return; // the record is this VM's
        try {
            const stored = v.safeParse(storedSchema, profileStorage().getItem(KEY + lesson));
            profileStorage().removeItem(KEY + lesson);
            if (stored.success) report(lost(stored.output));
        } catch (thrown) {
            console.warn("Could not look up the commands that were not saved.", thrown);
        }
    }

    #of(lesson: string): { text: string }[] {
        return this.#commands.get(lesson) ?? [];
    }

    #set(lesson: string, all: { text: string }[]): void {
        this.#commands.set(lesson, all);
        const commands = all.slice(-MAX_COMMANDS).map(({ text }) => text);
        const record = { version: 1, commands, earlier: all.length - commands.length };
        try {
            if (all.length === 0) profileStorage().removeItem(KEY + lesson);
            else profileStorage().setItem(KEY + lesson, JSON.stringify(record));
        } catch (thrown) {
            console.warn("Could not record the commands that are not saved.", thrown);
        }
    }
}

const lost = ({ commands, earlier }: v.InferOutput<typeof storedSchema>): DrydockError =>
    new DrydockError(
        "point.behind",
        msg(
            "{earlier, plural, =0 {The machine stopped before your last commands were saved: {commands}.} other {The machine stopped before your last commands were saved: {commands}, and # before them.}}",
            {
                commands: list(
                    commands.map(text => `“${text}”`),
                    "commas",
                ),
                earlier,
            },
        ),
        msg("Run them again to redo their changes to containers and images. Your progress is not affected."),
    );
