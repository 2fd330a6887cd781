/** A class with one project, on which a model-based test plays actions through the routes and git. */
import { join as joinPath } from "node:path";
import { expect } from "vitest";
import { gradeClass } from "../../../../../src/classroom/grades/grades";
import { pointsOf } from "../../../../../src/classroom/grades/marks";
import { readSubmissions } from "../../../../../src/classroom/grades/submissions/submissions";
import { teamOf } from "../../../../../src/classroom/server/projects/data/teams";
import { encodeText } from "../../../../../src/shared/bytes/bytes";
import { laptopRemote } from "../../../../../src/shared/domain/class-git";
import { commit, git, PROJECT as lesson, withPassword, writeFiles } from "../../../../class/project-course";
import { clientOf, join } from "../../../../class/students";
import { openClass, START, temporaryFolder, type TestClass } from "../test-class";
import { DAY, options, ownWork } from "./project-class";

export const NAMES = ["Ada", "Ben", "Cem", "Dee", "Eli", "Fay"];
export const SECTIONS = ["Monday", "Friday"];

type Row = { section: string; group: string };

/** `days` count from now. Without `who`, an action is for the whole class. */
export type Action =
    | { kind: "roster"; rows: Row[] }
    | { kind: "rename" | "confirm-teams" | "restart" }
    | { kind: "join" | "submit" | "read"; who: string }
    | { kind: "move"; who: string; team: string | null; retroactive: boolean }
    | { kind: "section"; who: string; section: string }
    | { kind: "due"; days: number | null; section: string | null }
    | { kind: "percent"; latePercent: number }
    | { kind: "extend"; who: string; days: number | null; reopen: boolean }
    | { kind: "push"; who: string; fails: string }
    | { kind: "choose"; who: string; back: number }
    | { kind: "mark" | "adjust"; who: string; points: number }
    | { kind: "mark-all"; points: number }
    | { kind: "release" | "withdraw"; who: string | null }
    | { kind: "wait"; milliseconds: number };

/** As the board shows it. */
export interface Standing {
    commit?: string;
    at?: number;
    due: number | null;
    section: string | null;
    /** The mark, once it is released. */
    released?: number | "held";
    /** Those who share the submission. */
    team: string[];
    /** The first commit that was pushed to the repository, which tells it from the others. */
    origin?: string;
}

interface Played {
    /** The students whose work the action names. */
    named: string[];
    pushed?: string;
}

const rosterOf = (rows: Row[]) => ({
    name: "roster.csv",
    content: encodeText(
        ["Name,ID,Section,Group", ...rows.map((row, at) => `${NAMES[at]},id${at},${row.section},${row.group}`)].join(
            "\n",
        ),
    ),
});

/** A random action is often one that the server must refuse. */
const unlessRefused = <T>(request: Promise<T>): Promise<T | undefined> =>
    request.catch((error: { code?: string }) => {
        if (!["class.bad-request", "class.not-found", "class.released"].includes(error.code ?? "")) throw error;
        return undefined;
    });

export class Term {
    readonly #students = new Map<string, { id: number; token: string; password: string }>();
    /** By each commit, the first of its repository. */
    readonly #origins = new Map<string, string>();
    /** The origins of the repositories whose results a member has read. */
    readonly #read = new Set<string | undefined>();
    /** The due dates that staff have set: the class's under null, and the others by section or by student. */
    readonly #dues = new Map<string | null, number | null>([[null, START + DAY]]);

    private constructor(
        private room: TestClass,
        private rows: Row[],
    ) {}

    static async open(rows: Row[]): Promise<Term> {
        const room = await openClass({ ...options, roster: rosterOf(rows) });
        await room.instructor.call("board/assign", { lesson, due: START + DAY });
        await room.instructor.call("board/project-settings", { lesson, latePercent: 10, isIndividual: false });
        return new Term(room, rows);
    }

    get now(): number {
        return this.room.clock.now;
    }

    hasRead = (standing: Standing | undefined): boolean => this.#read.has(standing?.origin);

    /** By what staff have set, not by the server: the latest of the members' own. */
    dueOf({ team }: Standing, standings: Map<string, Standing>): number | null {
        const dues = team.map(name => {
            const usual = this.#dues.get(standings.get(name)!.section) ?? this.#dues.get(null) ?? Infinity;
            return Math.max(usual, this.#dues.get(name) ?? 0);
        });
        return dues.includes(Infinity) ? null : Math.max(...dues);
    }

    close = (): Promise<void> => this.room.close();

    async standings(): Promise<Map<string, Standing>> {
        const [{ results, students }, rows] = [await this.room.snapshot(), await this.#rows()];
        return new Map(
            [...this.#students].map(([name, { id }]): [string, Standing] => {
                const row = rows.find(({ students }) => students.includes(id));
                const section = students.find(one => one.id === id)!.section ?? null;
                if (!row) return [name, { due: null, section, team: [name] }];
                const { held, earned } = results.find(one => one.student === id && one.lesson === lesson)!;
                const { commit, at } = row.submission!;
                const released = row.isReleased ? { released: held ? ("held" as const) : earned } : {};
                const origin = this.#origins.get(commit)!;
                const team = row.students.map(this.#nameOf);
                return [name, { commit, at, due: row.due, section, team, origin, ...released }];
            }),
        );
    }

    async play(action: Action, before: Map<string, Standing>): Promise<Played> {
        const { instructor, clock } = this.room;
        clock.now += 1_000;
        const name = "who" in action ? action.who : null;
        if (name !== null && action.kind !== "join" && !this.#students.has(name)) return { named: [] };
        const { id: student = 0, token } = this.#students.get(name ?? "") ?? {};
        const [own, key] = [{ client: clientOf(this.room, token) }, { student, lesson }];
        const due = "days" in action && action.days !== null ? this.now + action.days * DAY : null;
        const named = name === null ? NAMES : (before.get(name)?.team ?? [name]);
        switch (action.kind) {
            case "roster":
            case "restart":
                await this.#restart(action.kind === "roster" ? action.rows : this.rows);
                break;
            case "rename": {
                const { groups } = await instructor.call("board/roster-teams", {});
                const renamed = (group: string) => (["", "TBD"].includes(group) ? group : `${group} b`);
                await this.#restart(this.rows.map(row => ({ ...row, group: renamed(row.group) })));
                // with nothing else to decide, confirming the new names must move nobody's work
                if (groups.length === 0) await this.#confirmTeams();
                break;
            }
            case "confirm-teams":
                return { named: await this.#confirmTeams() };
            case "join":
                await this.#join(action.who);
                return { named: [action.who] };
            case "move":
                await unlessRefused(instructor.call("board/team", { ...action, students: [student] }));
                return { named: [action.who] };
            case "section":
                await instructor.call("board/section", { students: [student], section: action.section });
                break;
            case "due": {
                const isSet = await (action.section === null
                    ? instructor.call("board/assign", { lesson, due })
                    : unlessRefused(instructor.call("board/section-due", { lesson, section: action.section, due })));
                if (isSet) this.#dues.set(action.section, due);
                break;
            }
            case "percent":
                await instructor.call("board/project-settings", { ...action, lesson, isIndividual: false });
                break;
            case "extend": {
                const isGranted = await unlessRefused(
                    instructor.call("board/extension", { ...key, due, reopen: action.reopen }),
                );
                if (isGranted) for (const member of this.#teamOf(student)) this.#dues.set(member, due);
                if (isGranted && action.reopen && due !== null && due > this.now)
                    this.#read.delete(before.get(action.who)!.origin);
                break;
            }
            case "push":
                return this.#push(action.who, action.fails);
            case "submit": {
                // asking for the offer would also read any feedback
                const offer = before.get(action.who)!.released === undefined && (await ownWork(own)).repository!.offer;
                if (offer) await own.client.call("submit", { lesson, ...offer });
                if (offer) expect(this.hasRead(before.get(action.who))).toBe(false);
                break;
            }
            case "choose": {
                const head = (await instructor.call("board/submitted", key)).pushes.at(-1 - action.back)?.head;
                if (head) await instructor.call("board/choose-submission", { ...key, commit: head });
                await this.#test();
                break;
            }
            case "mark":
            case "mark-all":
                await this.#test();
                for (const { students, revision, mark: given, isReleased } of await this.#rows())
                    if (action.kind === "mark" ? students.includes(student) : !isReleased) {
                        const mark = { points: action.points, reused: [], comments: [] };
                        const item = {
                            student: students[0]!,
                            lesson,
                            step: "report",
                            revision,
                            version: given?.version ?? 0,
                        };
                        await instructor.call("board/mark-item", { ...item, mark });
                    }
                break;
            case "adjust":
                await instructor.call("board/adjust-member", {
                    ...key,
                    adjustment: { points: action.points, note: "Effort" },
                });
                return { named: [action.who] };
            case "release":
            case "withdraw":
                await instructor.call("board/release", {
                    lesson,
                    released: action.kind === "release",
                    students: name === null ? undefined : [student],
                });
                break;
            case "read":
                if ((await ownWork(own)).feedback) this.#read.add(before.get(action.who)!.origin);
                break;
            case "wait":
                clock.now += action.milliseconds;
        }
        return { named };
    }

    /** Each student's points, or "held", by the board and by `grades` on its export. */
    async finalMarks() {
        await this.#test();
        const { students, results } = await this.room.snapshot();
        const board = results.map(({ student, held, earned }) => [
            students.find(({ id }) => id === student)!.name,
            held ? "held" : earned,
        ]);
        const { content } = await this.room.instructor.download("board/hand-ins", {});
        const folder = writeFiles(temporaryFolder(), { "all.zip": new Uint8Array(await content.arrayBuffer()) });
        const graded = gradeClass(await readSubmissions(joinPath(folder, "all.zip")), {
            find: () => undefined,
            lessons: [],
        });
        const grades = graded.students.flatMap(({ name, marks }) =>
            [...marks.values()].map(pointsOf).map(({ held, points }) => [name, held ? "held" : points]),
        );
        return { board: Object.fromEntries(board), grades: Object.fromEntries(grades) };
    }

    #rows = async (step = "report") => (await this.room.instructor.call("board/marking", { lesson, step })).rows;

    #nameOf = (id: number): string => [...this.#students].find(([, one]) => one.id === id)![0];

    /** Also of a team that has no submission, and so no row on the board. */
    #teamOf(student: number): string[] {
        return teamOf(this.room.classes.main.db, { student, lesson }).members.map(this.#nameOf);
    }

    async #restart(rows: Row[]): Promise<void> {
        this.rows = rows;
        this.room = await this.room.restart({ ...options, roster: rosterOf(rows) });
    }

    /** Resolves to those whom the proposal showed as moved. */
    async #confirmTeams(): Promise<string[]> {
        const { revision, groups } = await this.room.instructor.call("board/roster-teams", {});
        await this.room.instructor.call("board/confirm-teams", { revision });
        return groups.flatMap(({ members }) => members.flatMap(one => (one.isMoved ? one.name : [])));
    }

    /** Lets the server's queue test what it has not. */
    async #test(): Promise<void> {
        const isTested = async () => {
            this.room.clock.now += 5 * 60_000;
            return (await this.#rows("build")).every(({ result }) => result);
        };
        await expect.poll(isTested, { interval: 250 }).toBe(true);
    }

    async #join(name: string): Promise<void> {
        if (!this.#students.has(name)) {
            const { entry } = (await this.room.snapshot()).settings.roster.find(one => one.name === name)!;
            const { view, token, client } = await join(this.room, { entry });
            this.#students.set(name, { id: view.student, token, ...(await client.call("git-password", {})) });
        }
        await this.room.instructor.call("board/confirm-students", { students: [this.#students.get(name)!.id] });
    }

    async #push(name: string, fails: string): Promise<Played> {
        const { token, password } = this.#students.get(name)!;
        const { view } = await clientOf(this.room, token).call("presence", { place: null, visible: true });
        if (view.projects![0]!.waitsFor) return { named: [] };
        const folder = temporaryFolder();
        await git(folder, ["clone", withPassword(laptopRemote(this.room.url, lesson), password), "."]);
        const parent = await git(folder, ["rev-parse", "HEAD"]);
        const pushed = await commit(folder, { FAILS: `${fails} ${this.now}` });
        await git(folder, ["push"]);
        this.#origins.set(pushed, this.#origins.get(parent) ?? pushed);
        const { students } = (await this.#rows()).find(row => row.students.includes(view.student))!;
        return { named: [...this.#students].flatMap(([one, { id }]) => (students.includes(id) ? one : [])), pushed };
    }
}
