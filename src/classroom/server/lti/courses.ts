/** The classes that are courses of an LMS, each with its grade queue and its roster. */
import { oneAtATime } from "../../../shared/async/exclusively";
import type { Launch } from "../../lti/launch";
import { readMembers } from "../../lti/members";
import type { Classes } from "../classes";
import type { Classroom } from "../classroom";
import { setTitle } from "../data/settings";
import { notFound } from "../refusal";
import { courseOf, isCourse, setCourse, setRosterProblem, setRosterRead, setRosterUrl } from "./data/course";
import { applyRole, dropEveryone, enrol, staffIdOf } from "./data/people";
import { GradeQueue } from "./grades/queue";
import type { Platforms } from "./platforms";
import { problemText } from "./problems";

/** Milliseconds after which an instructor's launch reads the roster again. */
const ROSTER_AGE = 600_000;

export class Courses {
    readonly #queues = new Map<Classroom, GradeQueue>();
    readonly #running: Promise<void>[] = [];
    readonly #reading = new Map<Classroom, Promise<void>>();
    readonly #creating = oneAtATime();

    constructor(
        private readonly classes: Classes,
        private readonly platforms: Platforms,
        private readonly tell: (text: string) => void,
    ) {}

    start(): void {
        for (const room of this.classes.all()) if (courseOf(room.db)) this.#startQueue(room);
    }

    /** Call it once the platforms' signal has aborted. */
    async stopped(): Promise<void> {
        for (const queue of this.#queues.values()) queue.wake();
        await Promise.all([...this.#running, ...this.#reading.values()]);
    }

    /** Throws "class.not-found". */
    queueOf(room: Classroom): GradeQueue {
        const queue = this.#queues.get(room);
        if (!queue) throw notFound("course in an LMS");
        return queue;
    }

    /** After a registration was corrected. */
    async retryWaiting(): Promise<void> {
        for (const queue of this.#queues.values()) await queue.resend(["waiting"]);
    }

    /** The launch's class, created if it is the course's first, and updated with what the launch says. */
    async enter(launch: Launch): Promise<Classroom> {
        const { person, courseTitle, rosterUrl } = launch;
        const room = await this.#creating(
            async () => this.classes.all().find(({ db }) => isCourse(db, launch)) ?? this.#create(launch),
        );
        const { db } = room;
        const isRenamed = courseTitle !== undefined && courseTitle !== room.about().title;
        await db.write(() => {
            if (isRenamed) setTitle(db, courseTitle);
            if (rosterUrl !== null) setRosterUrl(db, rosterUrl);
            applyRole(db, person);
        });
        if (isRenamed) room.publishSettings();
        if (person.role === "instructor" && room.now() - (courseOf(db)!.rosterReadAt ?? 0) > ROSTER_AGE)
            void this.readRoster(room);
        return room;
    }

    /** Never rejects: the course's row has the outcome. */
    readRoster(room: Classroom): Promise<void> {
        const reading =
            this.#reading.get(room) ??
            this.#importRoster(room)
                .catch((thrown: unknown) => room.db.write(() => setRosterProblem(room.db, problemText(thrown))))
                .catch((thrown: unknown) => this.tell(`An LMS's roster could not be saved. ${problemText(thrown)}`))
                .finally(() => this.#reading.delete(room));
        this.#reading.set(room, reading);
        return reading;
    }

    async #importRoster(room: Classroom): Promise<void> {
        const { db } = room;
        const course = courseOf(db);
        if (!course?.rosterUrl) return;
        const members = await readMembers(this.platforms.client(course), course.rosterUrl);
        const students = await db.write(() => {
            setRosterRead(db, room.now());
            dropEveryone(db);
            // A roster may leave out sub-roles, and so list an assistant as an instructor. Only a launch adds rights.
            for (const one of members)
                if (one.role !== "instructor" && staffIdOf(db, one.user) !== undefined) applyRole(db, one);
            return members.filter(one => one.role === "student").map(one => enrol(db, one, room.now()));
        });
        for (const student of students) room.publishStudent(student);
    }

    async #create(launch: Launch): Promise<Classroom> {
        const room = await this.classes.create(launch.courseTitle ?? "Untitled course");
        await room.db.write(() => setCourse(room.db, launch));
        this.#startQueue(room);
        return room;
    }

    #startQueue(room: Classroom): void {
        const queue = new GradeQueue(room, this.platforms, this.tell);
        this.#queues.set(room, queue);
        this.#running.push(queue.run());
    }
}
