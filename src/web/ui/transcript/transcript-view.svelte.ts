import type { ShownCheck } from "../../../course/runner/transcript";
import { saveFile } from "../common/save-file";
import type { OpenLesson } from "../open-lesson";
import { doubtMarkdown, transcriptMarkdown, transcriptResults, type Doubted } from "./texts";

export type TranscriptFormat = "markdown" | "results";

/** The lesson's transcript on its way to somebody: the student reads and shortens it first, then copies or saves it. */
export class TranscriptView {
    #shown = $state(false);
    #format = $state<TranscriptFormat>("markdown");
    #text = $state("");
    #doubted = $state.raw<Doubted>();
    #checks = $state.raw<ShownCheck[]>([]);

    constructor(
        private readonly lesson: () => Pick<OpenLesson, "engine" | "transcript">,
        /** Resolves to whether the text is on the clipboard; if not, the student has been told why. */
        private readonly copyText: (text: string) => Promise<boolean>,
    ) {}

    get shown(): boolean {
        return this.#shown;
    }

    get format(): TranscriptFormat {
        return this.#format;
    }

    get text(): string {
        return this.#text;
    }

    set text(text: string) {
        this.#text = text;
    }

    /** The check that the text is about; undefined: it is about the whole lesson. */
    get doubted(): Doubted | undefined {
        return this.#doubted;
    }

    /** The checks in the text, to be read in the student's language. */
    get checks(): readonly ShownCheck[] {
        return this.#checks;
    }

    async open(doubted?: Doubted): Promise<void> {
        this.#doubted = doubted;
        this.#checks = await this.lesson().transcript.checks();
        await this.choose("markdown");
        this.#shown = true;
    }

    close(): void {
        this.#shown = false;
    }

    /** Writes the text anew, without the student's changes. */
    async choose(format: TranscriptFormat): Promise<void> {
        const { engine, transcript } = this.lesson();
        const entries = await transcript.entries();
        this.#format = format;
        this.#text =
            format === "results"
                ? `${JSON.stringify(transcriptResults(engine.state, entries), undefined, 2)}\n`
                : this.#doubted
                  ? doubtMarkdown(engine.state, entries, this.#doubted)
                  : transcriptMarkdown(engine.state, entries);
    }

    copy(): Promise<boolean> {
        return this.copyText(this.#text);
    }

    save(): void {
        const name = this.lesson().engine.state.lesson.id.replace(/^@/, "").replaceAll("/", "-");
        if (this.#format === "results") saveFile("results.json", this.#text, "application/json");
        else saveFile(`${name}${this.#doubted ? "-check" : ""}.md`, this.#text, "text/markdown");
    }
}
