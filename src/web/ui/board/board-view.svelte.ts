import { createContext } from "svelte";
import type { Stop } from "../../../shared/async/lifetime";
import { randomToken } from "../../../classroom/api/codes";
import type { Board } from "../../../classroom/api/feed";
import type { BoardLesson, BoardStudent, Hand } from "../../../classroom/api/model";
import type { GroupChoice } from "../../../classroom/api/teams";
import type { KeptValues } from "../../../shared/storage/saved-values";
import { serveTickets } from "../class/live/presenter-channel";
import { anonymous } from "./model/anonymous";
import { arrange, type Filter, type Order } from "./model/arrange";
import { columnsOf, type GridColumn } from "./model/columns";
import { gridOf, type Grid, type Row } from "./model/grid";
import { withItemTitles } from "./model/items";
import type { BoardClient, Connection, LiveBoard, LiveState } from "./model/live-board";
import { withDistinctNames } from "./model/namesakes";
import { inSection, sectionsOf } from "./model/sections";

export type BoardDialog =
    | { kind: "join" | "assignments" | "courses" | "exams" | "export" | "people" }
    | { kind: "announcements" | "present" | "statistics" }
    | { kind: "marking"; at?: { student: number; lesson: string; step: string } }
    | { kind: "help"; student: number; report?: string | undefined }
    | { kind: "student"; student: number; lesson: string | undefined; step?: string | undefined };

export const [getBoardView, setBoardView] = createContext<BoardView>();

/** Milliseconds for which the feed's changes are gathered: a large class sends dozens a second. */
const REDRAW = 150;

/** Milliseconds between updates of the times, which are shown in minutes. */
const TICK = 10_000;

const PROJECTOR = "drydock.board.projector";
const LESSON = "drydock.board.lesson";
const CHANNEL = "drydock.board.presenter";

/** The state of the whole board. */
export class BoardView {
    filter = $state<Filter>("all");
    search = $state("");
    /** "" for all of them. */
    section = $state("");
    order = $state.raw<Order>({ by: "name", reversed: false });
    dialog = $state.raw<BoardDialog>();
    /** Of the last lesson whose predictions were loaded. Projector mode does not take them for names. */
    lessonWords = $state.raw<readonly string[]>([]);
    /** Unsent replies by student, and the unsent announcement. They outlast their dialog. */
    readonly drafts = $state<Partial<Record<number | "announcement", string>>>({});
    /** What was chosen for the roster's groups, by their keys, until it is confirmed. It outlasts its dialog. */
    teamChoices: Record<string, GroupChoice> = {};
    /** Names the channel to the tab from which the instructor presents. It outlasts a reload. */
    readonly presenterChannel: string;
    /** The lesson in the grid; "" for all of them. */
    #lessonId = $state("");
    #projector = $state(false);
    #latest = $state.raw<LiveState>();
    #clock = $state(Date.now());
    readonly #source: Board | undefined = $derived(this.#latest?.board);

    /** In projector mode it has no names. */
    readonly board: Board | undefined = $derived(
        this.#source &&
            (this.#projector
                ? anonymous(this.#source, this.lessonWords)
                : withItemTitles(withDistinctNames(this.#source))),
    );
    readonly sections: string[] = $derived(sectionsOf(this.board?.students ?? []));
    /** With only the chosen section's students. */
    readonly shown: Board | undefined = $derived(
        this.board && this.sections.includes(this.section) ? inSection(this.board, this.section) : this.board,
    );
    readonly lesson: BoardLesson | undefined = $derived(this.board?.lessons.find(({ id }) => id === this.#lessonId));
    /** By the server's clock. */
    readonly now: number = $derived(this.#clock + (this.#latest?.skew ?? 0));
    readonly grid: Grid = $derived(this.shown ? gridOf(this.shown, this.lesson, this.now) : { columns: [], rows: [] });
    readonly columns: GridColumn[] = $derived(columnsOf(this.grid, this.lesson));
    readonly rows: Row[] = $derived(arrange(this.grid.rows, this));
    readonly students: ReadonlyMap<number, BoardStudent> = $derived(
        new Map(this.board?.students.map(student => [student.id, student])),
    );

    /** `kept`: this tab's storage, so that a reload in front of the class does not bring the names back. */
    constructor(
        private readonly live: LiveBoard,
        private readonly kept: KeptValues,
        /** A chosen file as `board/publish-course` takes it. */
        readonly readUpload: (file: File) => Promise<{ content: string; leftOut: string[] }>,
    ) {
        this.#projector = kept.read(PROJECTOR, "projector mode", text => text) === "on";
        this.#lessonId = kept.read(LESSON, "lesson", text => text) ?? "";
        this.presenterChannel = kept.read(CHANNEL, "channel", text => text) ?? randomToken();
        kept.write(CHANNEL, this.presenterChannel);
    }

    start(): Stop {
        const following = new AbortController();
        let redraw: ReturnType<typeof setTimeout> | undefined;
        const unsubscribe = this.live.subscribe(() => {
            redraw ??= setTimeout(() => {
                redraw = undefined;
                this.#latest = this.live.state;
            }, REDRAW);
        });
        const ticking = setInterval(() => (this.#clock = Date.now()), TICK);
        void this.live.follow(following.signal);
        const stopServing = serveTickets(
            this.presenterChannel,
            async section => (await this.client.call("board/present", { section })).ticket,
        );
        return () => {
            stopServing();
            following.abort();
            unsubscribe();
            clearTimeout(redraw);
            clearInterval(ticking);
        };
    }

    get connection(): Connection {
        return this.#latest?.connection ?? { kind: "connecting" };
    }

    /** For the parts that are shown once there is a board. */
    get client(): BoardClient {
        return this.live.client!;
    }

    /** Assistants are shown nothing that the server would refuse them. */
    get isInstructor(): boolean {
        return this.board?.settings.viewer?.role !== "assistant";
    }

    /** The roster's groups or claimed names wait for this member of staff. */
    get hasTeamsToConfirm(): boolean {
        if (!this.shown || this.projector) return false;
        const { settings, students } = this.shown;
        return (this.isInstructor && settings.undecidedTeams !== undefined) || students.some(one => one.unconfirmed);
    }

    get isOperator(): boolean {
        return this.board?.settings.viewer === undefined;
    }

    isOwn({ staff }: NonNullable<Hand["claim"]>): boolean {
        return staff === (this.board?.settings.viewerId ?? null);
    }

    /** Without the number that tells namesakes apart. Not for projector mode. */
    storedName(student: number): string {
        return this.#source?.students.find(({ id }) => id === student)?.name ?? "";
    }

    get projector(): boolean {
        return this.#projector;
    }

    toggleProjector(): void {
        this.#projector = !this.#projector;
        this.search = "";
        this.dialog = undefined;
        this.drafts.announcement = ""; // it may name a student
        this.kept.write(PROJECTOR, this.#projector ? "on" : "off");
    }

    /** "" shows all lessons. */
    chooseLesson(id: string): void {
        this.#lessonId = id;
        if (typeof this.order.by === "number") this.order = { by: "name", reversed: false };
        this.kept.write(LESSON, id);
    }

    /** Choosing the same column again reverses the order. */
    sortBy(by: Order["by"]): void {
        this.order = { by, reversed: this.order.by === by && !this.order.reversed };
    }

    /** Does nothing in projector mode: a student's files and commands are not for the room. */
    openStudent(student: number, lesson?: string | null, step?: string | null): void {
        if (this.#projector) return;
        this.dialog = { kind: "student", student, lesson: lesson ?? this.lesson?.id, step: step ?? undefined };
    }
}
