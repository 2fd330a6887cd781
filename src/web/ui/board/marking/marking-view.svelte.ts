/**
 * The marking dialog's state. One submission is open at one item, and there is one draft, which belongs to them. Only
 * `leave` opens anything else, and only once the draft is saved or staff have agreed to discard it.
 */
import pLimit from "p-limit";
import type { BoardLesson } from "../../../../classroom/api/model";
import type { HandMark, Marking, MarkingRow } from "../../../../classroom/api/projects";
import { sumPoints } from "../../../../course/runner/scoring/score";
import { DrydockError, textWithAdviceOf } from "../../../../shared/errors";
import { translate } from "../../../../shared/i18n/translate";
import type { BoardClient } from "../model/live-board";
import {
    changedIn,
    emptyDraft,
    invalid,
    isSameLine,
    removeSavedMark,
    typedMark,
    unsavedIn,
    unsavedInMark,
} from "./draft";
import { saveAdjustment, saveAnswer, saveEdit, saveSettings, type Saving } from "./save-draft";

export type Item = BoardLesson["steps"][number];
type Comment = HandMark["comments"][number];

const NO_MARK: HandMark = { points: null, reused: [], comments: [] };

export const itemsOf = ({ project, steps }: BoardLesson): Item[] => steps.filter(({ manual }) => project ?? manual);

const isSameComment = (one: Comment, other: Comment): boolean =>
    one.text === other.text && isSameLine(one.at, other.at);

export class MarkingView {
    marking = $state.raw<Marking>();
    draft = $state(emptyDraft());
    #place = $state.raw<{ lesson: BoardLesson; item: Item }>()!;
    /** The open submission: one of its students, and the work and mark that staff know of. The server refuses a save over any other. */
    #open = $state.raw<{ student: number; revision: string; version: number }>();
    /** The way out that waits for an answer about the draft. */
    #exit = $state.raw<() => void>();
    #problem = $state<string>();
    #loadProblem = $state<string>();
    /** Changes that are under way. */
    #pending = $state(0);
    /** Counts what voids the changes that still wait: another submission, a refusal or a question, which staff had not seen. */
    #epoch = 0;
    #isRefreshDue = false;
    readonly #inTurn = pLimit(1);

    /** `lessons`: as the board has them now. `start`: the submission and item that open first. */
    constructor(
        private readonly client: Pick<BoardClient, "call">,
        private readonly lessons: () => readonly BoardLesson[],
        first: BoardLesson,
        private start?: { student: number; step: string } | undefined,
    ) {
        this.#show(
            first,
            first.steps.find(({ id }) => id === start?.step),
        );
    }

    get lesson(): BoardLesson {
        return this.lessons().find(({ id }) => id === this.#place.lesson.id) ?? this.#place.lesson;
    }

    get item(): Item {
        return this.lesson.steps.find(({ id }) => id === this.#place.item.id) ?? this.#place.item;
    }

    get rows(): MarkingRow[] {
        return this.marking?.rows ?? [];
    }

    /** -1 if the open submission is no longer listed. */
    get index(): number {
        return this.rows.findIndex(({ students }) => students.some(student => student === this.#open?.student));
    }

    get row(): MarkingRow | undefined {
        return this.rows[this.index];
    }

    get problem(): string | undefined {
        return this.#problem ?? this.#loadProblem;
    }

    /** In words. */
    get unsaved(): string[] {
        return unsavedIn(this.draft);
    }

    /** Closing the page now would lose something. */
    get isUnsettled(): boolean {
        return this.#pending > 0 || this.unsaved.length > 0;
    }

    get isAsking(): boolean {
        return this.#exit !== undefined;
    }

    /** The one way out. It asks first if anything is unsaved. */
    leave(exit: () => void): void {
        if (this.#pending === 0) this.#leaveNow(exit);
        else void this.#change(() => this.#leaveNow(exit));
    }

    answer(choice: "save" | "discard" | "stay"): void {
        const exit = this.#exit;
        this.#exit = undefined;
        if (!exit || choice === "stay") return;
        if (choice === "discard") [this.draft, this.#problem] = [emptyDraft(), undefined];
        else void this.#change(() => this.#saveAll());
        this.leave(exit);
    }

    /** Without `item`, at the first that is marked by hand. */
    openItem(lesson: BoardLesson, item?: Item): void {
        this.leave(() => this.#show(lesson, item));
    }

    openRow({ students }: MarkingRow): void {
        this.leave(() => this.#choose(this.rows.find(row => row.students.includes(students[0]!))));
    }

    /** Wraps around. */
    move(by: 1 | -1): void {
        this.leave(() => this.#choose(this.rows.at((this.index + by) % this.rows.length)));
    }

    /** Loads the marks again. The draft stays as it is. */
    refresh(): void {
        if (this.#isRefreshDue) return;
        this.#isRefreshDue = true;
        void this.#inTurn(() => {
            this.#isRefreshDue = false;
            return this.#load();
        });
    }

    /** Resolves to whether it succeeded, as do the methods below. */
    run(work: () => Promise<unknown>): Promise<boolean> {
        return this.#change(async () => {
            await work();
            await this.#load();
        });
    }

    /** The comments, deduction and points together. */
    saveMark(): Promise<boolean> {
        return this.#change(() => unsavedInMark(this.draft).length > 0 && this.#saveMark());
    }

    /** Saves the mark, and opens the next that is missing. A test's result gets no mark for merely being read: a new run could not change it then. */
    finish(): Promise<boolean> {
        return this.#change(async () => {
            const { row } = this;
            if (unsavedInMark(this.draft).length > 0 || row?.points === null || row?.mark?.isOutdated)
                await this.#saveMark();
            this.#leaveNow(() => {
                const { rows, index } = this;
                const next = [...rows.slice(index + 1), ...rows.slice(0, index)].find(({ points }) => points === null);
                if (next) this.#choose(next);
            });
        });
    }

    toggle(comment: number): Promise<boolean> {
        return this.#change(() => {
            const { reused, ...mark } = this.#mark;
            const toggled = reused.includes(comment) ? reused.filter(id => id !== comment) : [...reused, comment];
            return this.#write({ ...mark, reused: toggled });
        });
    }

    removeComment(comment: Comment): Promise<boolean> {
        return this.#change(() =>
            this.#write({ ...this.#mark, comments: this.#mark.comments.filter(one => !isSameComment(one, comment)) }),
        );
    }

    /** After the mark, so that the student gets the two together. */
    sendAnswer(): Promise<boolean> {
        return this.#change(async () => {
            if (unsavedInMark(this.draft).length > 0) await this.#saveMark();
            await this.#sendAnswer();
        });
    }

    removeMark(): Promise<boolean> {
        return this.#change(() => this.#write(null));
    }

    /** `save`: one of save-draft.ts. */
    savePart(save: (saving: Saving) => Promise<void>): Promise<boolean> {
        return this.#change(() => this.#savePart(save));
    }

    get #mark(): HandMark {
        return this.row?.mark ?? NO_MARK;
    }

    #leaveNow(exit: () => void): void {
        if (this.unsaved.length === 0) return exit();
        this.#exit = exit;
        this.#epoch++;
    }

    #show(lesson: BoardLesson, item = itemsOf(lesson).find(({ manual }) => manual) ?? itemsOf(lesson)[0]!): void {
        this.#place = { lesson, item };
        this.marking = undefined;
        this.#choose(undefined);
        this.refresh();
    }

    #choose(row: MarkingRow | undefined): void {
        [this.draft, this.#problem] = [emptyDraft(), undefined];
        this.#epoch++;
        this.#know(row);
    }

    #know(row: MarkingRow | undefined): void {
        this.#open = row && { student: row.students[0]!, revision: row.revision, version: row.mark?.version ?? 0 };
    }

    /** Never rejects. */
    async #load(): Promise<void> {
        const place = this.#place;
        try {
            const marking = await this.client.call("board/marking", { lesson: place.lesson.id, step: place.item.id });
            if (place !== this.#place) return;
            [this.marking, this.#loadProblem] = [marking, undefined];
            const wanted = this.rows.find(({ students }) => students.some(student => student === this.start?.student));
            this.start = undefined;
            if (!this.#open) this.#know(wanted ?? this.rows.find(({ points }) => points === null) ?? this.rows[0]);
        } catch (thrown) {
            this.#loadProblem = translate(textWithAdviceOf(thrown));
        }
    }

    async #change(work: () => unknown): Promise<boolean> {
        if (this.isAsking) return false;
        const epoch = this.#epoch;
        this.#pending++;
        return this.#inTurn(async () => {
            try {
                if (epoch !== this.#epoch) return false;
                this.#problem = undefined;
                await work();
                return true;
            } catch (thrown) {
                this.#problem = translate(textWithAdviceOf(thrown));
                this.#epoch++;
                return false;
            } finally {
                this.#pending--;
            }
        });
    }

    async #write(mark: HandMark | null, onsaved?: () => void): Promise<void> {
        const open = this.#open;
        if (!open || !this.row) throw invalid("This submission is no longer listed.", "Choose another one.");
        try {
            await this.client.call("board/mark-item", { ...open, lesson: this.lesson.id, step: this.item.id, mark });
        } catch (thrown) {
            await this.#load();
            // the refusal says what has changed, so staff may now save over it
            if (thrown instanceof DrydockError && thrown.code === "class.outdated" && this.row) this.#know(this.row);
            throw thrown;
        }
        onsaved?.();
        await this.#load();
        if (this.row?.revision === open.revision) this.#know(this.row);
    }

    /** Saving again after a failure adds nothing twice. */
    async #saveMark(): Promise<void> {
        const [saved, before] = [$state.snapshot(this.draft), this.#mark];
        const { points, comments, reusable } = typedMark(saved, before.points, this.item.points);
        const reused = reusable ? [await this.#idOf(reusable)] : [];
        const added = comments.filter(one => !before.comments.some(other => isSameComment(one, other)));
        await this.#write(
            { points, reused: [...new Set([...before.reused, ...reused])], comments: [...before.comments, ...added] },
            () => removeSavedMark(this.draft, saved),
        );
    }

    async #idOf(comment: { text: string; deduction: number }): Promise<number> {
        const known = this.marking?.comments.find(
            one => one.text === comment.text && one.deduction === comment.deduction,
        );
        const request = { lesson: this.lesson.id, step: this.item.id, ...comment };
        return (known ?? (await this.client.call("board/add-comment", request))).id;
    }

    async #savePart(save: (saving: Saving) => Promise<void>): Promise<void> {
        const { client, lesson, item, draft } = this;
        const latest = await client.call("board/marking", { lesson: lesson.id, step: item.id });
        const possible = { item: item.points, lesson: sumPoints(lesson.steps.map(({ points }) => points)) };
        await save({ client, lesson: lesson.id, possible, latest, draft });
        await this.#load();
    }

    #sendAnswer(): Promise<void> {
        return this.#savePart(saving => saveAnswer(saving, { student: this.#open!.student, step: this.item.id }));
    }

    async #saveAll(): Promise<void> {
        const { draft } = this;
        if (unsavedInMark(draft).length > 0) await this.#saveMark();
        if (draft.answer !== undefined) await this.#sendAnswer();
        for (const id of changedIn(draft.edits)) await this.#savePart(saving => saveEdit(saving, id));
        for (const student of changedIn(draft.adjustments))
            await this.#savePart(saving => saveAdjustment(saving, student));
        if (Object.keys(draft.settings).length > 0) await this.#savePart(saveSettings);
    }
}
