import type { BundledImage } from "../../../authoring/lint/lint";
import type { Draft } from "../../../authoring/studio/drafts/draft";
import type { DraftCopies } from "../../../authoring/studio/drafts/draft-copies";
import { DraftWorkspace } from "../../../authoring/studio/drafts/draft-workspace";
import { newLesson, type NewLesson } from "../../../authoring/studio/lessons/new-lesson";
import type { SiteSource } from "../../../authoring/studio/remix/site-source";
import type { Problem } from "../../../course/format/lesson";
import { SizeLimits } from "../../../course/format/read/limits";
import { DrydockError } from "../../../shared/errors";
import type { DraftRecord, SavedDrafts } from "../../../shared/storage/saved-drafts";
import { explain } from "../common/explain";
import { Code } from "../editor/code.svelte";
import { Editor } from "../editor/editor.svelte";
import type { Bench, RecordingMachine } from "./bench";
import { CourseView } from "./course-view.svelte";
import { ProofView } from "./prove/proof-view.svelte";
import { Recording } from "./record/recording.svelte";
import { SavedTake } from "./record/saved-take";

export const MODES = ["Edit", "Remix", "Record", "Try", "Prove", "Publish"] as const;
export type Mode = (typeof MODES)[number];

interface StudioParts {
    record: DraftRecord;
    draft: Draft;
    copies?: DraftCopies;
    saved: SavedDrafts;
    bench: Bench;
    machine: RecordingMachine;
    images: readonly BundledImage[];
    source: SiteSource;
    /** As in config.json. */
    playgrounds: readonly string[] | undefined;
}

/** The state of the studio with one draft open. */
export class Studio {
    readonly course: CourseView;
    readonly editor: Editor;
    readonly code: Code;
    readonly recording: Recording;
    readonly proof: ProofView;
    #mode = $state<Mode>("Edit");

    constructor(readonly parts: StudioParts) {
        const { record, draft, saved, bench, machine, images } = parts;
        const { notices, question } = bench.workbench;
        this.course = new CourseView(draft, images, parts.source);
        const files = new DraftWorkspace(draft, parts.copies);
        this.editor = new Editor(
            files,
            notices,
            () => false,
            () => this.#followEditor(),
            question,
        );
        this.editor.start();
        this.code = new Code(() => this.editor, notices);
        this.recording = new Recording(
            this.course,
            bench,
            machine,
            new SavedTake(saved, record.id, this.report),
            files.trash,
        );
        this.proof = new ProofView(this.course, bench);
    }

    readonly report = (thrown: unknown): void => explain(this.parts.bench.workbench.notices, thrown);

    get mode(): Mode {
        return this.#mode;
    }

    /** The mode that cannot give up the machine or the lesson now. */
    get holder(): Mode | undefined {
        if (this.recording.take || this.recording.task.isBusy) return "Record";
        return this.proof.task.isBusy ? "Prove" : undefined;
    }

    get isUnsaved(): boolean {
        return this.editor.open.some(({ dirty }) => dirty);
    }

    /** `folder`: of the lesson that the address names. */
    async open(folder: string | null): Promise<void> {
        await this.recording.recover();
        if (this.course.remix.isRemix) await this.course.remix.load();
        this.select(this.recording.take?.folder ?? folder);
        if (this.course.lesson) await this.parts.bench.show(this.course.lesson, this.course.folder);
        if (this.recording.take) this.#mode = "Record";
        else if ((!this.course.heading || this.course.isBorrowed) && this.course.remix.isRemix) this.#mode = "Remix";
    }

    /** The first lesson, if there is none in that folder. */
    select(folder: string | null): void {
        const { all } = this.course;
        const heading = all.find(one => one.folder === folder) ?? all[0];
        this.course.folder = heading?.folder ?? "";
        if (this.course.isBorrowed && !["Record", "Try"].includes(this.#mode)) return;
        this.#mode = "Edit";
        if (heading && !this.course.isBorrowed) void this.editor.show(heading.path, { quiet: true });
    }

    /** `id`: within the page. */
    openLesson(id: string): void {
        const heading = this.course.all.find(one => id.endsWith(`/${one.id}`));
        if (heading) void this.changeLesson(heading.folder);
    }

    /** Resolves to false if the machine cannot be given up. */
    async changeLesson(folder: string): Promise<boolean> {
        const isSame = folder === this.course.folder && this.course.isBorrowed;
        if (!isSame && !(await this.#mayTakeMachine())) return false;
        this.select(folder);
        return true;
    }

    async addLesson(lesson: NewLesson): Promise<void> {
        const { folder, edits } = newLesson(this.course.files, lesson);
        await this.course.draft.edit(edits);
        void this.changeLesson(folder);
    }

    /** `folder`: "" for the course's own. */
    async addFiles(files: readonly File[], folder: string): Promise<void> {
        const limits = new SizeLimits();
        const added: [string, Uint8Array][] = [];
        for (const file of files) {
            const path = folder === "" ? file.name : `${folder}/${file.name}`;
            limits.add(path, file.size);
            if (this.course.files.has(path))
                throw new DrydockError(
                    "draft.exists",
                    `${path} already exists.`,
                    "Rename or delete it first. Nothing was added.",
                );
            added.push([path, new Uint8Array(await file.arrayBuffer())]);
        }
        await this.course.draft.edit(new Map(added));
    }

    async showProblem({ file, line }: Pick<Problem, "file" | "line">): Promise<void> {
        this.#mode = "Edit";
        if (this.course.files.has(file)) await this.editor.show(file, { line });
    }

    /** Never rejects. */
    async enter(mode: Mode): Promise<void> {
        const { bench } = this.parts;
        await this.editor.saveAll();
        if (mode === "Try" && bench.user.state !== "student")
            return bench.triedFiles.length > 0 ? this.#resumeTry() : this.tryAsStudent();
        if (mode === "Record" && this.course.isBorrowed)
            return bench.workbench.notices.say("You can record only in your own lessons. Change this one under Remix.");
        if (mode === "Record" && this.course.lesson?.project)
            return bench.workbench.notices.say("A project has no steps to record. Write its items under Edit.");
        if (mode === "Record" && this.holder === "Prove") return this.#sayHeld();
        const takesMachine = mode === "Record" && bench.user.state !== "author" && !this.recording.take;
        if (takesMachine && !(await this.recording.mayDiscardFiles())) return;
        this.#mode = mode;
        if (takesMachine) await this.recording.goToEnd();
    }

    /** From the start files, in a fresh machine. Never rejects. */
    async tryAsStudent(): Promise<void> {
        try {
            const lesson = this.course.requireLesson();
            if (!(await this.#mayTakeMachine())) return;
            this.#mode = "Try";
            await this.parts.bench.startAsStudent(lesson);
        } catch (thrown) {
            this.report(thrown);
        }
    }

    async prove(): Promise<void> {
        // a proof has machines of its own, so the files of Try wait for it
        const losesNothing = !this.holder && this.parts.bench.user.state !== "author";
        if (losesNothing || (await this.#mayTakeMachine())) await this.proof.run();
    }

    async #resumeTry(): Promise<void> {
        if (this.holder) return this.#sayHeld();
        const { bench } = this.parts;
        this.#mode = "Try";
        bench.workbench.notices.say(
            "Your files and progress are kept, but containers and images are not: this is a fresh machine.",
        );
        await bench.resumeAsStudent().catch(this.report);
    }

    async #mayTakeMachine(): Promise<boolean> {
        if (!this.holder) return this.recording.mayDiscardFiles();
        this.#sayHeld();
        return false;
    }

    #sayHeld(): void {
        const what = this.holder === "Prove" ? "A proof" : "A recording";
        this.parts.bench.workbench.notices.say(`${what} is using the machine. Finish or cancel it first.`);
    }

    /** A file of another lesson brings that lesson along, unless work would be lost. */
    #followEditor(): void {
        const heading = this.course.lessons.find(({ folder }) => this.editor.active?.path.startsWith(`${folder}/`));
        if (heading && !this.holder && this.recording.unrecordedFiles.length === 0) this.course.folder = heading.folder;
    }
}
