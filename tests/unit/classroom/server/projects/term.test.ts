/** A term in any order. No submission or released mark changes without an action that names it, and `grades` agrees with the board. */
import fc from "fast-check";
import { expect, test } from "vitest";
import { DAY } from "./project-class";
import { NAMES, SECTIONS, Term, type Action, type Standing } from "./term";

/** Each run is a whole term, and the first is scripted. DRYDOCK_SEEDS multiplies the others. */
const numRuns = 1 + 3 * Number(process.env.DRYDOCK_SEEDS ?? 1);

const who = fc.constantFrom(...NAMES);
const group = fc.constantFrom("1", "1", "Team 1", "2", "Red", "red", "TBD", "");
const section = fc.constantFrom(...SECTIONS);
const days = fc.constantFrom(null, -1, 0.5, 3);
const rows = fc.array(fc.record({ section, group }), { minLength: NAMES.length, maxLength: NAMES.length });

const kinds: Record<Action["kind"], [weight: number, fields: Record<string, fc.Arbitrary<unknown>>]> = {
    roster: [2, { rows }],
    rename: [1, {}],
    "confirm-teams": [2, {}],
    join: [3, { who }],
    move: [2, { who, team: fc.constantFrom("1", "Blue", null), retroactive: fc.boolean() }],
    section: [2, { who, section }],
    due: [2, { days, section: fc.option(section, { freq: 2 }) }],
    percent: [1, { latePercent: fc.constantFrom(0, 10, 25) }],
    extend: [2, { who, days, reopen: fc.boolean() }],
    push: [8, { who, fails: fc.constantFrom("", "hidden", "build serve") }],
    submit: [2, { who }],
    choose: [1, { who, back: fc.nat(2) }],
    mark: [3, { who, points: fc.nat(20) }],
    "mark-all": [4, { points: fc.nat(20) }],
    adjust: [1, { who, points: fc.integer({ min: -5, max: 5 }) }],
    release: [5, { who: fc.option(who, { freq: 2 }) }],
    withdraw: [1, { who: fc.option(who) }],
    read: [2, { who }],
    wait: [4, { milliseconds: fc.constantFrom(DAY / 2, DAY, 2 * DAY) }],
    restart: [1, {}],
};
const action = fc.oneof(
    ...Object.entries(kinds).map(([kind, [weight, fields]]) => ({
        weight,
        arbitrary: fc.record({ kind: fc.constant(kind), ...fields }) as fc.Arbitrary<Action>,
    })),
);

/** Most orders would otherwise never get as far as a release. */
const OPENING: Action[] = [
    { kind: "confirm-teams" },
    ...NAMES.slice(0, -1).map((who): Action => ({ kind: "join", who })),
    ...NAMES.slice(1, 4).map((who): Action => ({ kind: "push", who, fails: "hidden" })),
];

/** What a few random terms seldom reach: a rename, a release while another section has time, and a withdrawal after feedback. */
const SCRIPTED: [{ section: string; group: string }[], Action[]] = [
    NAMES.map((_, at) => ({ section: SECTIONS[at < 2 ? 0 : 1]!, group: "1" })),
    [
        { kind: "rename" },
        { kind: "due", section: "Friday", days: 3 },
        { kind: "wait", milliseconds: 2 * DAY },
        { kind: "push", who: "Ada", fails: "" },
        { kind: "submit", who: "Ada" },
        { kind: "mark-all", points: 10 },
        { kind: "release", who: null },
        { kind: "percent", latePercent: 25 },
        { kind: "read", who: "Ben" },
        { kind: "push", who: "Ben", fails: "" },
        { kind: "withdraw", who: null },
        { kind: "push", who: "Ben", fails: "" },
    ],
];

const MEMBERSHIP = ["move", "join", "confirm-teams"];
const MAY_CHANGE = {
    commit: ["push", "submit", "choose", ...MEMBERSHIP],
    released: ["choose", "mark", "adjust", "extend", "withdraw", ...MEMBERSHIP],
};

const lateDays = (at: number, { due }: Standing) => (due === null ? 0 : Math.max(0, Math.ceil((at - due) / DAY)));

test("no submission or released mark changes unless an action names it, and the board and grades agree", async () => {
    const seen = new Set<string>();
    await fc.assert(
        fc.asyncProperty(rows, fc.array(action, { minLength: 30, maxLength: 45 }), async (first, actions) => {
            const term = await Term.open(first);
            let before = await term.standings();
            for (const one of [...OPENING, ...actions]) {
                const { named, pushed } = await term.play(one, before);
                const after = await term.standings();
                for (const [name, now] of after) {
                    const was = before.get(name);
                    const mayChange = (what: keyof typeof MAY_CHANGE) =>
                        named.includes(name) &&
                        MAY_CHANGE[what].includes(one.kind) &&
                        // only a retroactive move takes a student away from a released mark
                        !(
                            was?.released !== undefined &&
                            MEMBERSHIP.includes(one.kind) &&
                            !("retroactive" in one && one.retroactive)
                        );
                    const where = `${name} after ${JSON.stringify(one)}`;
                    if (!mayChange("commit")) expect(now.commit, where).toBe(was?.commit);
                    if (was?.released !== undefined && !mayChange("released"))
                        expect(now.released, where).toBe(was.released);
                    const due = term.dueOf(now, after);
                    if (now.commit && now.released === undefined) expect(now.due, where).toBe(due);
                    if (was?.released === undefined && now.released !== undefined && !MEMBERSHIP.includes(one.kind)) {
                        expect([one.kind, named.includes(name), (due ?? 0) < term.now], where).toEqual([
                            "release",
                            true,
                            true,
                        ]);
                        seen.add("release");
                    }
                    if (pushed && named.includes(name)) {
                        const isLocked = was?.released !== undefined || term.hasRead(was);
                        const counts = !was?.commit || (!isLocked && lateDays(term.now, was) <= lateDays(was.at!, was));
                        expect(now.commit, where).toBe(counts ? pushed : was.commit);
                        seen.add(counts ? "counted" : "not counted");
                    }
                }
                before = after;
            }
            const { board, grades } = await term.finalMarks();
            expect(grades).toEqual(board);
            await term.close();
        }),
        { numRuns, examples: [SCRIPTED], seed: Number(process.env.DRYDOCK_SEEDS ?? 1), endOnFailure: true },
    );
    expect([...seen].sort()).toEqual(["counted", "not counted", "release"]);
}, 1_800_000);
