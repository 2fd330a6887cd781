// @vitest-environment happy-dom
import fc from "fast-check";
import { expect, test } from "vitest";
import type { Draft } from "../../../../../src/web/ui/board/marking/draft";
import { MarkingView } from "../../../../../src/web/ui/board/marking/marking-view.svelte";
import { saveAdjustment, saveEdit, saveSettings } from "../../../../../src/web/ui/board/marking/save-draft";
import { MarkingServer, POSSIBLE, project, STUDENTS } from "./marking-server";

async function open(server = new MarkingServer()) {
    const view = new MarkingView(server.client, () => [project], project);
    await server.settle();
    return { server, view };
}

test.each<[Partial<Draft>, number | RegExp]>([
    [{}, 20],
    [{ comment: "No sizes", deduction: "6" }, 14],
    [{ points: "0" }, 0],
    [{ comment: "Good", points: "12,5" }, 12.5],
    [{ deduction: "6" }, /has no comment/],
    [{ comment: "No sizes", deduction: "6-" }, /cannot be "6-"/],
    [{ points: "21" }, /from 0 to 20/],
    [{ comment: "No sizes", deduction: "6", points: "20" }, /would still give 20/],
])("N after typing %j gives %s", async (typed, outcome) => {
    const { server, view } = await open();
    Object.assign(view.draft, typed);
    void view.finish();
    // pressed twice, it must not mark the next submission unseen
    void view.finish();
    await server.settle();
    const isSaved = typeof outcome === "number";
    expect(view.rows.map(({ points }) => points)).toEqual([isSaved ? outcome : null, null, null]);
    expect(view.index).toBe(isSaved ? 1 : 0);
    if (!isSaved) expect([view.problem, view.draft]).toMatchObject([expect.stringMatching(outcome), typed]);
});

test("a deduction is not saved behind points that were given earlier", async () => {
    const { server, view } = await open();
    view.draft.points = "20";
    void view.saveMark();
    await server.settle();
    Object.assign(view.draft, { comment: "No sizes", deduction: "6" });
    void view.finish();
    await server.settle();
    expect(view.problem).toMatch(/would still give 20/);
});

test.each(["push", "colleague"])("a %s that arrives meanwhile stops one save, even after a refresh", async kind => {
    const { server, view } = await open();
    view.draft.points = "7";
    if (kind === "push") server.revisions.set(1, "second");
    else server.store(1, "report", { points: 3, reused: [], comments: [] });
    view.refresh();
    void view.finish();
    void view.finish();
    await server.settle();
    expect([server.written, view.index, view.draft.points]).toEqual([[], 0, "7"]);
    void view.finish();
    await server.settle();
    expect(view.rows[0]!.points).toBe(7);
});

test("a field that was not typed in is saved as the server has it now", async () => {
    const { server, view } = await open();
    Object.assign(view.draft, { adjustments: { 1: { note: "Mine" } }, settings: { isIndividual: true } });
    server.adjustments.set(1, { points: -4, note: "Theirs" });
    server.settings.latePercent = 15;
    view.move(1);
    view.answer("save");
    await server.settle();
    expect(server.adjustments.get(1)).toEqual({ points: -4, note: "Mine" });
    expect([server.settings, view.index]).toMatchObject([{ latePercent: 15, isIndividual: true }, 1]);
});

/** Something typed. `isSaved` looks only where it belongs. */
interface Typed {
    place: string;
    isInDraft(): boolean;
    isSaved(): boolean;
}

/** Staff, a colleague and students at work on one class. Every text and number that is typed is unique. */
function actionsOn(server: MarkingServer, view: MarkingView, typed: Set<Typed>, closed: { is: boolean }) {
    let count = 0;
    const placeNow = (): string => `${view.row?.students[0]} ${view.item.id}`;
    const marksAt = (place: string) => server.written.flatMap(one => (one.place === place ? one.mark : []));
    /** `fill` returns nothing if its field is taken. */
    const typing = (fill: (text: string, number: number, place: string) => Omit<Typed, "place"> | undefined) => () => {
        const place = placeNow();
        const one = view.row && !view.isAsking && fill(`<${place}#${++count}>`, count / 100, place);
        if (one) typed.add({ place, ...one });
    };
    const hasComment = (place: string, text: string, line?: number): boolean =>
        server.marks.get(place)?.comments.some(one => one.text === text && one.at?.line === line) ?? false;
    const colleagues: Omit<Typed, "isInDraft">[] = [];
    const actions = {
        comment: typing((text, _, place) => {
            if (view.draft.comment) return;
            view.draft.comment = text;
            return { isInDraft: () => view.draft.comment === text, isSaved: () => hasComment(place, text) };
        }),
        deduction: typing((text, number, place) => {
            if (view.draft.comment) return;
            Object.assign(view.draft, { comment: text, deduction: String(number) });
            const id = () => server.comments.find(one => one.deduction === number)?.id ?? 0;
            return {
                isInDraft: () => view.draft.comment === text && view.draft.deduction === String(number),
                isSaved: () =>
                    marksAt(place).some(({ reused, points }) => reused.includes(id()) && points !== POSSIBLE),
            };
        }),
        points: typing((_, number, place) => {
            if (view.draft.points !== undefined) return;
            view.draft.points = String(number);
            return {
                isInDraft: () => view.draft.points === String(number),
                isSaved: () => marksAt(place).some(({ points }) => points === number),
            };
        }),
        line: typing((text, _, place) => {
            const line = count;
            view.draft.lines.push({ path: "REPORT.md", line, text });
            return {
                isInDraft: () => view.draft.lines.some(one => one.text === text),
                isSaved: () => hasComment(place, text, line),
            };
        }),
        edit: typing(text => {
            const id = view.marking!.comments[0]?.id;
            if (id === undefined || view.draft.edits[id]) return;
            view.draft.edits[id] = { text };
            return {
                isInDraft: () => view.draft.edits[id]?.text === text,
                isSaved: () => server.comments[id - 1]!.text === text,
            };
        }),
        adjustment: typing((note, number) => {
            const student = view.row!.students[0]!;
            if (view.draft.adjustments[student]) return;
            view.draft.adjustments[student] = { points: String(-number), note };
            return {
                isInDraft: () => view.draft.adjustments[student]?.note === note,
                isSaved: () => server.adjustments.get(student)?.points === -number,
            };
        }),
        settings: typing((_, number) => {
            if (view.draft.settings.latePercent) return;
            view.draft.settings.latePercent = String(number);
            return {
                isInDraft: () => view.draft.settings.latePercent === String(number),
                isSaved: () => server.settings.latePercent === number,
            };
        }),
        n: () => view.finish(),
        enter: () => view.saveMark(),
        toggle: () => view.marking?.comments[0] && view.toggle(view.marking.comments[0].id),
        saveEdit: (id = view.marking?.comments[0]?.id ?? 0) =>
            view.draft.edits[id] && view.savePart(saving => saveEdit(saving, id)),
        adjust: (id = view.row?.students[0] ?? 0) =>
            view.draft.adjustments[id] && view.savePart(saving => saveAdjustment(saving, id)),
        saveSettings: () => view.savePart(saveSettings),
        j: () => view.move(1),
        k: () => view.move(-1),
        row: () => view.rows[2] && view.openRow(view.rows[2]),
        item: () =>
            view.openItem(
                project,
                project.steps.find(({ id }) => id !== view.item.id),
            ),
        close: () => view.leave(() => (closed.is = true)),
        save: () => view.answer("save"),
        stay: () => view.answer("stay"),
        discard() {
            if (view.isAsking) typed.clear();
            view.answer("discard");
        },
        push: () => server.revisions.set(view.row?.students[0] ?? 1, `push ${++count}`),
        colleague() {
            const [student, step] = [view.row?.students[0] ?? 1, view.item.id];
            const [place, text] = [`${student} ${step}`, `Theirs ${++count}`];
            const before = server.marks.get(place) ?? { points: null, reused: [], comments: [] };
            server.store(student, step, { ...before, comments: [...before.comments, { text }] });
            colleagues.push({ place, isSaved: () => hasComment(place, text) });
        },
        feed: () => view.refresh(),
    };
    return { actions, colleagues, placeNow };
}

const names = fc.constantFrom(
    ...(["comment", "deduction", "points", "line", "edit", "adjustment", "settings"] as const),
    ...(["n", "n", "enter", "toggle", "saveEdit", "adjust", "saveSettings", "j", "k", "row", "item", "close"] as const),
    ...(["save", "save", "save", "stay", "discard", "push", "colleague", "feed"] as const),
);
const network = fc.constantFrom("all", "all", "none", "answered", "answered", "unreachable", "response-lost");

test("in any order of events, what is typed stays with its submission until it is saved there or discarded", async () => {
    const walk = fc.asyncProperty(fc.array(fc.tuple(names, network), { maxLength: 60, size: "max" }), async steps => {
        const { server, view } = await open();
        const [typed, closed] = [new Set<Typed>(), { is: false }];
        const { actions, colleagues, placeNow } = actionsOn(server, view, typed, closed);
        for (const [name, delivery] of steps) {
            void actions[name]();
            if (delivery === "all") await server.settle();
            else if (delivery !== "none") await server.deliver(delivery);
            for (const one of typed) {
                if (one.isInDraft())
                    expect([placeNow(), view.isUnsettled, closed.is]).toEqual([one.place, true, false]);
                else expect(one.isSaved() && typed.delete(one)).toBe(true);
            }
            closed.is = false;
        }
        await server.settle();
        expect(colleagues.filter(one => !one.isSaved())).toEqual([]);
        for (const student of STUDENTS)
            for (const { id } of project.steps) {
                const texts = server.marks.get(`${student} ${id}`)?.comments.map(({ text }) => text) ?? [];
                expect(texts).toEqual(
                    [...new Set(texts)].filter(text => !text.startsWith("<") || text.startsWith(`<${student} ${id}#`)),
                );
            }
    });
    await fc.assert(walk, { seed: 105, numRuns: 100 * Number(import.meta.env.DRYDOCK_SEEDS ?? 1) });
});
