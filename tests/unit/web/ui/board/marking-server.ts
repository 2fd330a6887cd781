/** The marking routes for three submissions, in memory. A request waits until the test delivers it. */
import type { BoardLesson } from "../../../../../src/classroom/api/model";
import type { HandMark, Marking, MarkingRow, ProjectSettings } from "../../../../../src/classroom/api/projects";
import type { RequestOf } from "../../../../../src/classroom/api/routes";
import { DrydockError } from "../../../../../src/shared/errors";
import type { BoardClient } from "../../../../../src/web/ui/board/model/live-board";
import { lesson } from "./boards";

export const POSSIBLE = 20;
export const STUDENTS = [1, 2, 3];
export const project: BoardLesson = {
    ...lesson,
    project: true,
    steps: ["report", "design"].map(id => ({ id, title: id, points: POSSIBLE, manual: true })),
};

export type Delivery = "answered" | "unreachable" | "response-lost";

export class MarkingServer {
    /** By "STUDENT ITEM". */
    readonly marks = new Map<string, HandMark & { version: number; revision: string }>();
    /** Every mark that the page has stored. */
    readonly written: { place: string; mark: HandMark }[] = [];
    readonly comments: (Marking["comments"][number] & { step: string })[] = [];
    readonly adjustments = new Map<number, { points: number; note: string }>();
    readonly revisions = new Map(STUDENTS.map(student => [student, "first"]));
    settings: ProjectSettings = {
        latePercent: 0,
        isIndividual: false,
        lateDayBudget: 0,
        mostLateDays: null,
        regradeDays: 7,
    };
    readonly #waiting: ((delivery: Delivery) => void)[] = [];
    #version = 0;

    readonly client = {
        call: async (route: keyof MarkingServer["routes"], request: never) => {
            const sent = JSON.parse(JSON.stringify(request)) as never;
            const delivery = await new Promise<Delivery>(resolve => this.#waiting.push(resolve));
            const response = delivery !== "unreachable" && structuredClone(this.routes[route](sent));
            if (delivery !== "answered") throw new DrydockError("class.unreachable", "No connection.", "Try again.");
            return response;
        },
    } as unknown as Pick<BoardClient, "call">;

    readonly routes = {
        "board/marking": ({ step }: RequestOf<"board/marking">): Marking => ({
            rows: STUDENTS.map(student => this.#row(student, step)),
            comments: this.comments.filter(one => one.step === step),
            settings: this.settings,
        }),
        "board/mark-item": ({ student, step, revision, version, mark }: RequestOf<"board/mark-item">): void => {
            const place = `${student} ${step}`;
            if (revision !== this.revisions.get(student) || version !== (this.marks.get(place)?.version ?? 0))
                throw new DrydockError("class.outdated", "It has changed.", "Save again.");
            this.store(student, step, mark!);
            this.written.push({ place, mark: mark! });
        },
        "board/add-comment": ({ step, text, deduction }: RequestOf<"board/add-comment">) => ({
            id: this.comments.push({ id: this.comments.length + 1, step, text, deduction }),
        }),
        "board/change-comment": ({ id, comment }: RequestOf<"board/change-comment">) =>
            Object.assign(this.comments[id - 1]!, comment),
        "board/adjust-member": ({ student, adjustment }: RequestOf<"board/adjust-member">) =>
            adjustment ? this.adjustments.set(student, adjustment) : this.adjustments.delete(student),
        "board/project-settings": ({ lesson: _, ...changed }: RequestOf<"board/project-settings">) =>
            (this.settings = { ...this.settings, ...changed }),
    };

    store(student: number, step: string, { points, reused, comments }: HandMark): void {
        const revision = this.revisions.get(student)!;
        this.marks.set(`${student} ${step}`, { points, reused, comments, revision, version: ++this.#version });
    }

    /** The oldest request. Resolves to whether there was one, once the page has acted on the response. */
    async deliver(delivery: Delivery = "answered"): Promise<boolean> {
        // all of the page's work is in microtasks
        const idle = async (): Promise<void> => {
            for (let turn = 0; turn < 60; turn++) await Promise.resolve();
        };
        await idle();
        const next = this.#waiting.shift();
        next?.(delivery);
        await idle();
        return next !== undefined;
    }

    async settle(): Promise<void> {
        while (await this.deliver());
    }

    #row(student: number, step: string): MarkingRow {
        const [mark, revision] = [this.marks.get(`${student} ${step}`), this.revisions.get(student)!];
        const deducted = this.comments.reduce(
            (sum, one) => sum + (mark?.reused.includes(one.id) ? one.deduction : 0),
            0,
        );
        const adjustment = this.adjustments.get(student);
        return {
            ...{ students: [student], team: null, submission: null, hasLaterPush: false, due: null, answers: [] },
            regrade: null,
            revision,
            mark: mark ? { ...mark, by: "Tam", isOutdated: mark.revision !== revision } : null,
            points: mark?.revision === revision ? (mark.points ?? Math.max(0, POSSIBLE - deducted)) : null,
            isReleased: false,
            adjustments: adjustment ? [{ student, ...adjustment }] : [],
        };
    }
}
