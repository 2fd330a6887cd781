/** A running class: its data, and what the pages are told of it. */
import { isReleased } from "./projects/data/releases";
import { isConfirmed, storedTeam, teamOf } from "./projects/data/teams";
import { feedbackFor, projectStatus } from "./projects/own-work";
import { countUndecided } from "./projects/teams/roster-teams";
import { GitStore } from "./projects/git-store";
import { isExamLesson } from "../../course/format/lesson-address";
import type { Stop } from "../../shared/async/lifetime";
import { Signal } from "../../shared/state/store";
import { formatCode } from "../api/codes";
import type { Revisions } from "../api/feed";
import { ALIVE_SECONDS } from "../api/limits";
import { PROTOCOL, type About, type BoardStudent, type Settings, type StudentView, type Verifying } from "../api/model";
import type { LessonWork } from "../api/work";
import type { GradedLesson } from "../grades/marks";
import { Feeds } from "./board/feeds";
import { Presences } from "./board/presence";
import { begunLessons, resultOf } from "./board/results";
import type { Viewer } from "./board/viewer";
import type { Catalog } from "./catalog";
import type { UploadedCourse } from "./courses/uploaded-course";
import type { ClassDatabase } from "./data/database";
import { assignmentsOf, extensionsOf, sectionDues } from "./data/due-dates";
import { listFiles } from "./data/files";
import { handOf, placeInQueue } from "./data/hands";
import { overridesOf } from "./data/overrides";
import { lessonsOf, loadProgress, type WorkKey } from "./data/progress";
import { reportById, reportsOf } from "./data/reports";
import { assignments, classRow, isInstructorSecret } from "./data/settings";
import { OPERATOR, staffBySecret, type Staff } from "./data/staff";
import { allStudents, studentById, type Student } from "./data/students";
import { loadTranscript } from "./data/transcripts";
import { dependentWork } from "./evidence";
import { inboxInView } from "./help/inbox";
import { messagesOnBoard } from "./help/messages";
import { LiveClass } from "./live/live-class";
import { courseOf } from "./lti/data/course";
import { countFailed } from "./lti/data/grades";
import type { Backups } from "./operations/backups";
import { isOnBoard, studentExams } from "./exams/access";
import type { Log, LogFields } from "./operations/log";
import type { ClassRoster } from "./roster";
import type { ClassSandboxes } from "./sandboxes";
import { revisionOf } from "./secrets";
import { FLUSH_SECONDS, StepTimes } from "./statistics/step-times";
import { watchUptime } from "./uptime";

/** What a class knows of its server; see classes.ts. */
export interface ClassServer {
    readonly main: Classroom;
    readonly backups: Backups;
    readonly verification: Verification | undefined;
    all(): Classroom[];
    byId(id: string): Classroom | undefined;
}

interface Verification {
    consider(room: Classroom, key: WorkKey): void;
    repeat(room: Classroom, key: WorkKey): void;
    onBoard(room: Classroom): Verifying | undefined;
    /** After a course has changed: queues the projects whose runs are outdated. */
    readProjects(room: Classroom): void;
}

export interface ClassroomParts {
    classes: ClassServer;
    db: ClassDatabase;
    catalog: Catalog;
    roster: ClassRoster | undefined;
    sandboxes?: ClassSandboxes | undefined;
    /** The instructor's copy of a served lesson, with what is not published. A portable folder has none. */
    sourceOf?: ((lesson: string) => Promise<GradedLesson | undefined>) | undefined;
    /** Where students reach the server now; a laptop's address changes with its network. */
    addresses(): string[];
    /** Milliseconds since 1970. */
    now(): number;
    /** For the instructor's terminal. */
    tell(text: string): void;
    log: Log;
}

export class Classroom {
    readonly id: string;
    readonly classes: ClassServer;
    readonly db: ClassDatabase;
    readonly catalog: Catalog;
    readonly roster: ClassRoster | undefined;
    readonly sandboxes: ClassSandboxes | undefined;
    /** Those that were published from its board, by id. */
    readonly courses = new Map<string, UploadedCourse>();
    readonly presences = new Presences();
    readonly feeds = new Feeds();
    readonly live = new LiveClass();
    readonly stepTimes: StepTimes;
    readonly repositories: GitStore;
    readonly #results = new Signal<WorkKey>();
    /** The settings that change without a request, as the timer last sent them; "" if a board got others since. */
    #published = "";

    constructor(private readonly parts: ClassroomParts) {
        this.id = classRow(parts.db).id;
        this.classes = parts.classes;
        this.db = parts.db;
        this.catalog = parts.catalog.withCourses(this.courses);
        this.roster = parts.roster;
        this.sandboxes = parts.sandboxes;
        this.stepTimes = new StepTimes(parts.db);
        this.repositories = new GitStore(parts.db);
    }

    now(): number {
        return this.parts.now();
    }

    async sourceOf(lesson: string): Promise<GradedLesson | undefined> {
        return this.parts.sourceOf?.(lesson);
    }

    get isMain(): boolean {
        return this === this.classes.main;
    }

    log(event: string, fields?: LogFields): void {
        this.parts.log(event, { class: this.id, ...fields });
    }

    /** Whose link to the board this is. */
    staffOf(secret: string): Staff | undefined {
        return isInstructorSecret(this.classes.main.db, secret) ? OPERATOR : staffBySecret(this.db, secret, this.now());
    }

    /** Called whenever a student's points in a lesson may have changed. */
    onResult(listener: (key: WorkKey) => void): Stop {
        return this.#results.listen(listener);
    }

    /** Starts what happens without a request. */
    start(): Stop {
        const timer = setInterval(() => {
            for (const student of this.presences.expire(this.now())) this.publishStudent(student);
            if (!this.feeds.isWatched) return;
            this.feeds.send(() => ({ kind: "alive", now: this.now() }));
            const latest = JSON.stringify([
                this.parts.addresses(),
                this.sandboxes?.onBoard(),
                this.classes.verification?.onBoard(this),
                this.classes.backups.problem,
            ]);
            if (latest !== this.#published) this.publishSettings();
            this.#published = latest;
            void this.refreshLessons();
        }, ALIVE_SECONDS * 1_000).unref();
        const flushing = setInterval(() => void this.stepTimes.flush(), FLUSH_SECONDS * 1_000).unref();
        const unsubscribe = this.db.problem.subscribe(problem => {
            this.parts.tell(problem ? `${problem.message} ${problem.advice}` : "The class server can save again.");
            this.publishSettings();
        });
        const stopUptime = watchUptime(this);
        const stopRepositories = this.repositories.start();
        const stopDiskWatch = this.repositories.disk.problem.subscribe(problem => {
            this.parts.tell(problem ? `${problem.message} ${problem.advice}` : "The class server takes pushes again.");
            this.publishSettings();
        });
        return () => {
            stopUptime();
            stopDiskWatch();
            stopRepositories();
            clearInterval(timer);
            clearInterval(flushing);
            void this.stepTimes.flush();
            unsubscribe();
            this.feeds.dropAll();
        };
    }

    /** A course's folder may be edited during the class. While it cannot be read, the last lessons stay. */
    async refreshLessons(): Promise<void> {
        if (await this.catalog.refresh().catch(() => false))
            for (const room of this.classes.all()) room.feeds.dropAll();
    }

    about(): About {
        const { id, title, isOpen } = classRow(this.db);
        const joining = !isOpen ? "closed" : this.roster ? "roster" : "name";
        const courses = [...this.courses.keys()];
        return { protocol: PROTOCOL, id, title, joining, ...(courses.length > 0 && { courses }) };
    }

    view({ id, name, seed }: Student): StudentView {
        const exams = studentExams(this, id);
        const hand = handOf(this.db, id);
        // a removed lesson stays assigned for its marks, but cannot be opened
        const assigned = assignmentsOf(this.db, id).filter(({ lesson }) => this.catalog.current(lesson));
        const own = [...new Set([...assigned.map(({ lesson }) => lesson), ...lessonsOf(this.db, id)])].flatMap(
            lesson => (this.catalog.current(lesson) && !isExamLesson(lesson) && this.catalog.lesson(lesson)) || [],
        );
        const projects = own.flatMap(({ id: lesson, project }) =>
            project ? projectStatus(this.db, teamOf(this.db, { student: id, lesson })) : [],
        );
        const feedback = own.flatMap(lesson => (feedbackFor(this.db, id, lesson) ? lesson.id : []));
        return {
            about: this.about(),
            student: id,
            name,
            seed,
            assignments: assigned,
            ...(projects.length > 0 && { projects }),
            ...(feedback.length > 0 && { feedback }),
            // those in an exam or a project come with its released results
            overrides: overridesOf(this.db, id).filter(
                ({ lesson }) =>
                    !isExamLesson(lesson) &&
                    (!this.catalog.lesson(lesson)?.project || isReleased(this.db, { student: id, lesson }, true)),
            ),
            ...(exams.length > 0 && { exams }),
            hand: placeInQueue(this.db, id),
            ...(hand?.message && { question: hand.message }),
            ...(hand?.claim && { helper: hand.claim.name }),
            ...inboxInView(this.db, id),
            now: this.now(),
        };
    }

    work(key: WorkKey): LessonWork {
        const { db } = this;
        return { progress: loadProgress(db, key), files: listFiles(db, key), transcript: loadTranscript(db, key) };
    }

    settings(): Settings {
        const { verification, backups } = this.classes;
        const problem =
            this.db.problem.state ??
            this.repositories.disk.problem.state ??
            (this.isMain ? backups.problem : undefined);
        const dues = sectionDues(this.db);
        const verifying = verification?.onBoard(this);
        const courseChanges = this.catalog.changedTargets.length;
        const undecidedTeams = countUndecided(this.db);
        return {
            about: this.about(),
            joinCode: formatCode(classRow(this.db).joinCode),
            addresses: this.parts.addresses(),
            assignments: assignments(this.db),
            roster: this.roster?.choices ?? [],
            problem: problem ? `${problem.message} ${problem.advice}` : null,
            ...(this.sandboxes && { sandboxes: this.sandboxes.onBoard() }),
            ...(courseOf(this.db) && { lms: { failedGrades: countFailed(this.db) } }),
            ...(verifying && { verifying }),
            ...(dues.length > 0 && { sectionDues: dues }),
            ...(courseChanges > 0 && { courseChanges }),
            ...(undecidedTeams > 0 && { undecidedTeams }),
        };
    }

    /** The feed's first message as JSON, a student at a time: a large class's has megabytes. `known`: the board's revisions. */
    *snapshot(viewer: Viewer, known: ReadonlyMap<number, string>): Generator<string> {
        this.#published = "";
        const students = allStudents(this.db).filter(({ id }) => viewer.sees(id));
        const drills = this.catalog.drills.map(({ id, title }) => ({ id, title }));
        const head = {
            settings: viewer.settings(this.settings()),
            lessons: this.catalog.lessons.filter(({ id }) => isOnBoard(this.db, id)),
            ...(drills.length > 0 && { drills }),
            students: students.map(student => this.#onBoard(student)),
        };
        yield `{"kind":"snapshot","board":${JSON.stringify(head).slice(0, -1)},"results":`;
        const revisions: Revisions = [];
        yield* jsonArray(students, ({ id }) => {
            const results = begunLessons(this.db, this.catalog, id).map(lesson => resultOf(this.db, id, lesson));
            const revision = revisionOf(JSON.stringify(results));
            revisions.push([id, revision]);
            return known.get(id) === revision ? [] : results;
        });
        yield ',"reports":';
        yield* jsonArray(students, ({ id }) => reportsOf(this.db, id));
        const unchanged = revisions.filter(([id, revision]) => known.get(id) === revision).map(([id]) => id);
        yield `},${JSON.stringify({ revisions, unchanged, now: this.now() }).slice(1)}`;
    }

    publishSettings(): void {
        this.#published = "";
        this.feeds.send(() => ({ kind: "settings", settings: this.settings() }));
    }

    publishStudent(id: number): void {
        this.feeds.send(() => {
            const student = studentById(this.db, id);
            return student ? { kind: "student", student: this.#onBoard(student) } : { kind: "deleted", student: id };
        });
    }

    publishResult({ student, lesson: id }: WorkKey): void {
        this.feeds.send(() => {
            const lesson = studentById(this.db, student) && this.catalog.lesson(id);
            return lesson && { kind: "result", result: resultOf(this.db, student, lesson) };
        });
        this.#results.emit({ student, lesson: id });
    }

    /** After the student has a new pass in `lesson`, or without it has joined: their classmates' flags may have changed. */
    publishFlags(student: Student, lesson?: string): void {
        for (const key of dependentWork(this.db, student, lesson)) this.publishResult(key);
    }

    publishReport(id: string): void {
        this.feeds.send(() => {
            const report = reportById(this.db, id);
            return report && { kind: "report", report };
        });
    }

    #onBoard({ id, name, entry, joinedAt, section, team }: Student): BoardStudent {
        const extensions = extensionsOf(this.db, id);
        return {
            id,
            name,
            entry,
            joinedAt,
            presence: this.presences.of(id),
            hand: handOf(this.db, id),
            ...messagesOnBoard(this.db, id),
            ...(section !== null && { section }),
            ...(team !== null && { team: storedTeam(this.db, team)!.name, teamId: team }),
            ...(team !== null && !isConfirmed(this.db, id) && { unconfirmed: true }),
            ...(extensions.length > 0 && { extensions }),
        };
    }
}

function* jsonArray<T>(groups: readonly T[], itemsOf: (group: T) => unknown[]): Generator<string> {
    let separator = "";
    yield "[";
    for (const group of groups) {
        const items = itemsOf(group);
        // even an empty piece lets other requests in
        yield items.length === 0 ? "" : separator + JSON.stringify(items).slice(1, -1);
        if (items.length > 0) separator = ",";
    }
    yield "]";
}
