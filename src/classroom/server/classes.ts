/**
 * The classes of one server. The main class is in the data folder itself. Each further one has its own database below
 * it, so no query can reach another class's students.
 */
import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import pLimit from "p-limit";
import type { SandboxService } from "../../hosting/sandboxes/service";
import { Lifetime, type Stop } from "../../shared/async/lifetime";
import { DrydockError, messageOf } from "../../shared/errors";
import { Signal } from "../../shared/state/store";
import { randomToken } from "../api/codes";
import { LIMITS } from "../api/limits";
import { followCourses, loadOutline } from "./assignments/pins";
import { Classroom, type ClassroomParts, type ClassServer } from "./classroom";
import { setCountsUnverified } from "./data/counted-passes";
import { ClassDatabase } from "./data/database";
import { DATABASE_NAME, syncFolder } from "./data/database-file";
import { ensureClass } from "./data/settings";
import { studentByToken } from "./data/students";
import { diskFull, hasNoSpace } from "./data/write-error";
import { Backups } from "./operations/backups";
import { StartCommit } from "./operations/start-commit";
import { refusal } from "./refusal";
import { storedRoster } from "./roster";
import { ClassSandboxes } from "./sandboxes";
import { VerificationQueue, type Verifier } from "./verification/queue";

export interface ServerParts extends Omit<ClassroomParts, "classes" | "db" | "roster" | "sandboxes"> {
    service: SandboxService | undefined;
    verifier: Verifier | undefined;
    countsUnverified: boolean;
    /** The folder for daily backups. */
    backups: string | undefined;
}

export class Classes implements ClassServer {
    readonly main: Classroom;
    readonly backups: Backups;
    readonly verification: VerificationQueue | undefined;
    readonly #rooms = new Map<string, Classroom>();
    readonly #added = new Signal<Classroom>();
    readonly #inTurn = pLimit(1);
    readonly #running = new Lifetime();
    readonly #folder: string;
    #startCommit: StartCommit | undefined;
    #isClosed = false;

    /** `db`: of the main class, from `ClassDatabase.openDeferred`. */
    constructor(
        db: ClassDatabase,
        private readonly parts: ServerParts,
    ) {
        this.#folder = join(db.folder, "classes");
        this.main = this.#add(db);
        this.backups = new Backups(db.folder, () => this.all().map(room => room.db), parts);
        this.verification = parts.verifier && new VerificationQueue(parts.verifier, parts.now);
    }

    /** Opens the further classes. Rejects as `ClassDatabase.openDeferred` does. */
    async load(): Promise<void> {
        await this.main.db.write(() => setCountsUnverified(this.main.db, this.parts.countsUnverified));
        const folders = (existsSync(this.#folder) ? readdirSync(this.#folder) : [])
            .map(name => join(this.#folder, name))
            .filter(folder => existsSync(join(folder, DATABASE_NAME)));
        // together, since each may wait for the lock of a server that crashed
        const opened = await Promise.allSettled(
            folders.map(async folder => this.#open(await ClassDatabase.openDeferred(folder), "Untitled class")),
        );
        for (const one of opened) if (one.status === "rejected") throw one.reason;
    }

    /** Saves what the start has written, or makes the classes read-only. Before the first request. */
    commitStart(): Promise<void> {
        this.#startCommit = new StartCommit(
            this.all().map(room => room.db),
            this.backups,
            this.parts.tell,
        );
        return this.#startCommit.run();
    }

    /** Starts what happens without a request. */
    start(): void {
        const { verification } = this;
        if (this.#startCommit) this.#running.add(this.#startCommit.retry());
        this.#running.add(this.each(room => room.start()));
        this.#running.add(this.backups.start());
        this.#running.add(this.parts.catalog.onChange(() => this.#followCourses()));
        if (verification) this.#running.add(this.each(room => verification.follow(room)));
    }

    all(): Classroom[] {
        return [...this.#rooms.values()];
    }

    byId(id: string): Classroom | undefined {
        return this.#rooms.get(id);
    }

    /** The class to which a student's browser is signed in. */
    byToken(token: string): Classroom | undefined {
        return this.all().find(({ db }) => studentByToken(db, token));
    }

    /** Nobody can join the new class with a code. Rejects with "class.quota", and as `ClassDatabase.open` does. */
    create(title: string): Promise<Classroom> {
        return this.#inTurn(async () => {
            if (this.#isClosed) throw refusal("class.busy", "The class server is stopping.", "Try again later.");
            if (this.#rooms.size >= LIMITS.classes)
                throw refusal(
                    "class.quota",
                    `This server is full: it has ${LIMITS.classes} classes.`,
                    "Ask whoever runs it to remove those of earlier terms.",
                );
            // the error of `open` is for the operator, and names the folder
            if (hasNoSpace(this.main.db.folder)) throw diskFull(undefined);
            const room = await this.#open(await ClassDatabase.open(join(this.#folder, randomToken())), title);
            await loadOutline(room);
            for (const folder of [this.#folder, this.main.db.folder]) syncFolder(folder);
            room.log("class-created");
            return room;
        });
    }

    /** Calls `start` for every class, now and later. */
    each(start: (room: Classroom) => Stop): Stop {
        const lifetime = new Lifetime();
        for (const room of this.all()) lifetime.add(start(room));
        lifetime.add(this.#added.listen(room => lifetime.add(start(room))));
        return lifetime.end;
    }

    /** Ends what `start` began, and the boards' feeds. */
    async stop(): Promise<void> {
        this.#isClosed = true;
        this.#running.end();
        await Promise.all([this.verification?.close(), this.#startCommit?.idle(), this.backups.idle()]);
    }

    close(): Promise<unknown> {
        return this.#inTurn(() => Promise.all(this.all().map(({ db }) => db.close())));
    }

    #followCourses(): void {
        for (const room of this.all())
            followCourses(room).catch((thrown: unknown) =>
                this.parts.tell(`The changed lessons of ${room.id} are saved at the next start. ${messageOf(thrown)}`),
            );
    }

    async #open(db: ClassDatabase, title: string): Promise<Classroom> {
        try {
            await db.write(() => {
                ensureClass(db, title, { id: basename(db.folder), isOpen: false });
                setCountsUnverified(db, this.parts.countsUnverified);
            });
            return this.#add(db);
        } catch (thrown) {
            await db.close();
            throw thrown;
        }
    }

    #add(db: ClassDatabase): Classroom {
        const { service, tell } = this.parts;
        const sandboxes = service && new ClassSandboxes(service, db, tell);
        const room = new Classroom({ ...this.parts, classes: this, db, roster: storedRoster(db), sandboxes });
        const twin = this.byId(room.id);
        if (twin)
            throw new DrydockError(
                "class.data-folder",
                `${twin.db.folder} and ${db.folder} hold the same class.`,
                "Move the copy out of the data folder.",
            );
        this.#rooms.set(room.id, room);
        this.#added.emit(room);
        return room;
    }
}
