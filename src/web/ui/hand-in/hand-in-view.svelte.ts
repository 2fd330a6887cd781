import { asDrydockError } from "../../../shared/errors";
import { msg, type Translatable } from "../../../shared/i18n/message";
import { HAND_IN_ENDING, writeHandIn } from "../../../classroom/hand-in/hand-in";
import { saveBlob } from "../common/save-file";
import type { HandIns } from "./hand-ins";

export interface HandInSubject {
    /** Of the lesson or the course. */
    title: string;
    /** Goes into the file's name. */
    id: string;
    lessons: readonly string[];
}

export const lessonSubject = ({ id, title }: { id: string; title: string }): HandInSubject => ({
    title,
    id,
    lessons: [id],
});

type Status =
    | { kind: "ready" | "saving" }
    | { kind: "saved"; file: string }
    | { kind: "failed"; message: Translatable; advice: Translatable };

const fileWord = (text: string): string =>
    (text.normalize("NFC").match(/[\p{L}\p{M}\p{N}]+/gu) ?? []).join("-").toLowerCase().slice(0, 40);

export class HandInView {
    /** Neither is stored: computers in a classroom are shared. */
    name = $state("");
    id = $state("");
    #subject = $state.raw<HandInSubject>();
    #status = $state.raw<Status>({ kind: "ready" });
    #unrecorded = $state.raw<readonly string[]>([]);

    constructor(private readonly handIns: HandIns) {}

    /** undefined while the dialog is closed. */
    get subject(): HandInSubject | undefined {
        return this.#subject;
    }

    get status(): Status {
        return this.#status;
    }

    get unrecorded(): readonly string[] {
        return this.#unrecorded;
    }

    async open(subject: HandInSubject): Promise<void> {
        this.#subject = subject;
        this.#status = { kind: "ready" };
        this.#unrecorded = [];
        try {
            const { unrecorded } = await this.handIns.collect(subject.lessons);
            if (this.#subject === subject) this.#unrecorded = unrecorded;
        } catch (thrown) {
            this.#fail(thrown);
        }
    }

    close(): void {
        this.#subject = undefined;
    }

    async save(): Promise<void> {
        const subject = this.#subject;
        if (!subject || this.#status.kind === "saving") return;
        this.#status = { kind: "saving" };
        try {
            const student = { name: this.name.trim(), id: this.id.trim() };
            const { lessons } = await this.handIns.collect(subject.lessons);
            const bytes = await writeHandIn({ student, seed: this.handIns.seed, at: Date.now(), lessons });
            const file = [student.name, subject.id].map(fileWord).filter(Boolean).join("-") + HAND_IN_ENDING;
            saveBlob(file, new Blob([bytes], { type: "application/octet-stream" }));
            this.#status = { kind: "saved", file };
        } catch (thrown) {
            this.#fail(thrown);
        }
    }

    #fail(thrown: unknown): void {
        const { message, advice } = asDrydockError(
            thrown,
            "hand-in.failed",
            msg("Your work could not be read from the browser's storage."),
            msg("Reload the page, then try again."),
        ).texts;
        this.#status = { kind: "failed", message, advice };
    }
}
