/** One item across the class: which submission is open, and the changes to its mark. Each change is saved at once. */
import pLimit from "p-limit";
import type { HandMark, Marking, MarkingRow } from "../../../../classroom/api/projects";
import { DrydockError, messageOf } from "../../../../shared/errors";
import type { BoardClient } from "../model/live-board";

const NO_MARK: HandMark = { points: null, reused: [], comments: [] };

export class MarkingView {
    marking = $state.raw<Marking>();
    problem = $state<string>();
    /** The first student of the open row. */
    #chosen = $state<number>();
    readonly #inTurn = pLimit(1);

    constructor(
        private readonly client: BoardClient,
        readonly lesson: string,
        readonly step: string,
    ) {}

    get rows(): MarkingRow[] {
        return this.marking?.rows ?? [];
    }

    get index(): number {
        return Math.max(
            0,
            this.rows.findIndex(({ students }) => students[0] === this.#chosen),
        );
    }

    get row(): MarkingRow | undefined {
        return this.rows[this.index];
    }

    /** Opens the first submission that is not marked. */
    async open(): Promise<void> {
        await this.run();
        this.choose(
            Math.max(
                0,
                this.rows.findIndex(({ points }) => points === null),
            ),
        );
    }

    /** Does the work, if any, and loads the marks again. Resolves to whether it succeeded. */
    run(work?: () => Promise<unknown>): Promise<boolean> {
        return this.#inTurn(async () => {
            const [done] = await Promise.allSettled([work?.()]);
            const [loaded] = await Promise.allSettled([
                this.client.call("board/marking", { lesson: this.lesson, step: this.step }),
            ]);
            if (loaded.status === "fulfilled") this.marking = loaded.value;
            const thrown: unknown = [done, loaded].find(one => one.status === "rejected")?.reason;
            this.problem =
                thrown instanceof DrydockError
                    ? `${thrown.message} ${thrown.advice}`
                    : thrown === undefined
                      ? undefined
                      : messageOf(thrown);
            return done.status === "fulfilled";
        });
    }

    /** Wraps around. */
    choose(index: number): void {
        this.#chosen = this.rows.at(index % this.rows.length)?.students[0];
    }

    /** Stays if all others are marked. */
    #nextUnmarked(): void {
        const { rows, index } = this;
        const ahead = rows.findIndex((_, step) => step > 0 && rows[(index + step) % rows.length]!.points === null);
        if (ahead > 0) this.choose(index + ahead);
    }

    /** For the submission that is open now, even if another is by the time it is saved. null removes the mark. */
    change(edit: (mark: HandMark) => HandMark | null | Promise<HandMark>): Promise<boolean> {
        const { students, revision } = this.row!;
        const student = students[0]!;
        return this.run(async () => {
            const before = this.rows.find(row => row.students.includes(student))?.mark;
            const mark = await edit(before ?? NO_MARK);
            await this.client.call("board/mark-item", {
                student,
                lesson: this.lesson,
                step: this.step,
                revision,
                version: before?.version ?? 0,
                mark,
            });
        });
    }

    /** Saves the mark, and opens the next submission. A test's result gets no mark for merely being read: a new run could not change it then. */
    async finish(points: number | null): Promise<void> {
        const { row } = this;
        const isUnchanged = row?.points !== null && !row?.mark?.isOutdated && points === (row?.mark?.points ?? null);
        if (isUnchanged || (await this.change(mark => ({ ...mark, points })))) this.#nextUnmarked();
    }

    toggle(comment: number): Promise<boolean> {
        return this.change(mark => ({
            ...mark,
            reused: mark.reused.includes(comment)
                ? mark.reused.filter(id => id !== comment)
                : [...mark.reused, comment],
        }));
    }

    /** With a deduction, even one of 0, it can be reused. */
    comment(text: string, deduction: number | null, at?: { path: string; line: number }): Promise<boolean> {
        return this.change(async mark => {
            if (deduction === null) return { ...mark, comments: [...mark.comments, { text, at }] };
            const { id } = await this.client.call("board/add-comment", {
                lesson: this.lesson,
                step: this.step,
                text,
                deduction,
            });
            return { ...mark, reused: [...mark.reused, id] };
        });
    }
}
